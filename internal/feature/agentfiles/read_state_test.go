package agentfiles

import (
	"strings"
	"testing"

	"atelier/internal/corpus/corpustest"
)

func TestStateAfterAMerge(t *testing.T) {
	conflict := func(ours, theirs string) string {
		return "\n<<<<<<< ours\n" + ours + "\n=======\n" + theirs + "\n>>>>>>> theirs\n"
	}
	// want has the tools and the checksums, or is empty for an error.
	for name, test := range map[string]struct{ content, want string }{
		"no conflict":       {`{"tools": ["a"], "checksums": [{"sha256": "1"}]}`, "a 1"},
		"two conflicts":     {`{"tools": [` + conflict(`"a"`, `"b"`) + `], "checksums": [{"sha256":` + conflict(`"1"`, `"2"`) + `}]}`, "a b 1 2"},
		"with the base":     {`{"tools": [` + conflict("\"a\"\n||||||| base\n\"c\"", `"b"`) + `]}`, "a b"},
		"leftover marker":   {"{\"tools\": [\"a\",\n=======\n\"b\"]}", "a b"},
		"invalid checksums": {`{"tools": ["a"], "checksums": [{"path": "x" "path": "y"}]}`, "a"},
		"invalid tools":     {`{"tools": ["a" "b"], "checksums": []}`, ""},
		"wrong type":        {`{"tools": ["a"], "external": 1}`, ""},
		"ours is invalid":   {`{"tools": [` + conflict(`a`, `"b"`) + `]}`, ""},
		"theirs is invalid": {`{"tools": [` + conflict(`"a"`, `b`) + `]}`, ""},
		"cut off":           {`{"tools": ["a"],`, ""},
	} {
		for _, newline := range []string{"\n", "\r\n"} {
			written := strings.ReplaceAll(test.content, "\n", newline)
			state, content, err := readState(corpustest.FS(map[string]string{StateFile: written}))
			got := strings.Join(state.Tools, " ")
			for _, c := range state.Checksums {
				got += " " + c.SHA256
			}
			if got != test.want || (err != nil) != (test.want == "") || string(content) != written {
				t.Errorf("%s: got %q and the error %v from %q, want %q", name, got, err, content, test.want)
			}
		}
	}
}
