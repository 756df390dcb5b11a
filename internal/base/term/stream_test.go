package term

import (
	"bytes"
	"encoding/json"
	"io"
	"slices"
	"strings"
	"testing"

	"atelier/internal/base/plaintext"
)

// TestStream checks what of a text reaches a terminal and a log, in one write and in
// many.
func TestStream(t *testing.T) {
	for name, c := range map[string]struct {
		text, want, onRunner string // onRunner is "" if it is the same
		color                bool
	}{
		"text":                {text: "a\tb “c” 🎉\r\nd\n", want: "a\tb “c” 🎉\r\nd\n"},
		"escape sequence":     {text: "a\x1b[2Jb\x1b]0;x\x07", want: "a\uFFFD[2Jb\uFFFD]0;x\uFFFD"},
		"C1 control":          {text: "a\u009b2Jb\x7f", want: "a\uFFFD2Jb\uFFFD"},
		"carriage return":     {text: "abc\rd", want: "abc\uFFFDd"},
		"reordered text":      {text: "a\u202eb\u2066c", want: "a\uFFFDb\uFFFDc"},
		"tag character":       {text: "a\U000E0041b", want: "a\uFFFDb"},
		"no text":             {text: "a\xff\x9bb", want: "a\uFFFD\uFFFDb"},
		"color":               {text: "\x1b[1;31ma\x1b[0m", want: "\x1b[1;31ma\x1b[0m", color: true},
		"color that is off":   {text: "\x1b[1;31ma", want: "\uFFFD[1;31ma"},
		"hidden text":         {text: "\x1b[8ma\x1b[0mb", want: "\uFFFD[8ma\x1b[0mb", color: true},
		"progress of another": {text: "\r\x1b[Ka", want: "\uFFFD\uFFFD[Ka"},
		"old command":         {text: "a ##[add-mask]b ###[c", want: "a ##[add-mask]b ###[c", onRunner: "a ## [add-mask]b ### [c"},
		"parted old command":  {text: "#\u200b#\u00ad[error]", want: "#\u200b#\u00ad[error]", onRunner: "#\u200b#\u00ad [error]"},
		"command":             {text: "::stop-commands::x\n", want: "::stop-commands::x\n", onRunner: ": :stop-commands::x\n"},
		"indented command":    {text: "a\n \u00a0\t::error::x", want: "a\n \u00a0\t::error::x", onRunner: "a\n \u00a0\t: :error::x"},
		"command in text":     {text: "a ::error::x: :y", want: "a ::error::x: :y"},
	} {
		for _, runner := range []bool{false, true} {
			want := c.want
			if runner && c.onRunner != "" {
				want = c.onRunner
			}
			var whole, parts bytes.Buffer
			one := &Stream{Out: &whole, GitHubRunner: runner, Color: c.color}
			if n, err := one.Write([]byte(c.text)); n != len(c.text) || err != nil {
				t.Errorf("%s: wrote %d of %d: %v", name, n, len(c.text), err)
			}
			if whole.String() != want {
				t.Errorf("%s, runner %v: got %q, want %q", name, runner, whole.String(), want)
			}
			many := &Stream{Out: &parts, GitHubRunner: runner}
			for i := range len(c.text) {
				if _, err := many.Write([]byte{c.text[i]}); err != nil {
					t.Fatal(err)
				}
			}
			if !c.color && parts.String() != want {
				t.Errorf("%s, runner %v, in parts: got %q, want %q", name, runner, parts.String(), want)
			}
		}
	}
}

// TestMachineFormats checks that what programs read keeps its meaning, and that the
// GitHub runner never reads a command in it.
func TestMachineFormats(t *testing.T) {
	const text = "a\x1b[2J\u009b\u202e\U000E0041 ##[add-mask]b\r\n::stop-commands::c"
	print := func(format string, s *Stream) (string, error) {
		var out bytes.Buffer
		s.Out = &out
		err := s.Encode(format, func(w io.Writer) error {
			if format == "json" {
				return json.NewEncoder(w).Encode(text)
			}
			_, err := w.Write([]byte(text))
			return err
		})
		return out.String(), err
	}
	out, err := print("json", &Stream{GitHubRunner: true})
	var back string
	if err != nil || json.Unmarshal([]byte(out), &back) != nil || back != text || strings.Contains(out, "##[") || strings.ContainsFunc(strings.TrimSpace(out), plaintext.IsUnsafe) {
		t.Errorf("json: %q, %v", out, err)
	}
	if out, err := print("patch", &Stream{}); out != text || err != nil {
		t.Errorf("a patch is not exact: %q, %v", out, err)
	}
	if out, _ := print("patch", &Stream{TTY: true}); strings.Contains(out, "\x1b") {
		t.Errorf("a patch reaches a terminal as it is: %q", out)
	}
	if out, err := print("patch", &Stream{GitHubRunner: true}); out != "" || err == nil || !strings.Contains(err.Error(), "write the output to a file") {
		t.Errorf("a patch reaches the runner: %q, %v", out, err)
	}
}

// TestJSONInParts checks that escaping doesn't depend on where an encoder splits its output.
func TestJSONInParts(t *testing.T) {
	const text = "[\n  \"\u202e ##[add-mask]\",\n  \"\U000E0041\"\n]"
	const want = "[\n  \"\\u202e ##\\u005badd-mask]\",\n  \"\\udb40\\udc41\"\n]"
	for size := 1; size <= len(text); size++ {
		var out strings.Builder
		err := (&Stream{Out: &out, GitHubRunner: true}).Encode("json", func(w io.Writer) error {
			for part := range slices.Chunk([]byte(text), size) {
				if _, err := w.Write(part); err != nil {
					return err
				}
			}
			return nil
		})
		if out.String() != want || err != nil {
			t.Errorf("in parts of %d bytes: got %q and %v, want %q", size, out.String(), err, want)
		}
	}
}
