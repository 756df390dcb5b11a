package agentfiles

import (
	"strings"
	"testing"
)

func TestRemovedBlockKeepsNeighborsApart(t *testing.T) {
	const block = BeginMarker + "\nRules.\n" + endMarker
	for before, want := range map[string]string{
		"- Test.\n\n%\n":            "- Test.\n",
		"- Test.\n\n%\nPush.\n":     "- Test.\n\nPush.\n",
		"- Test.\n\n%\n\nPush.\n":   "- Test.\n\nPush.\n",
		"- Test.\n\n%\n\n- Push.\n": "- Test.\n\n<!-- -->\n\n- Push.\n",
		"Test.\n\n%\n\n- Push.\n":   "Test.\n\n- Push.\n",
		"%\n    push\n":             "\n    push\n",
	} {
		change, err := file{path: agentsFile}.change(agentsFile, []byte(strings.Replace(before, "%", block, 1)))
		if got := string(change.New); err != nil || got != want {
			t.Errorf("%q: got %q and %v, want %q", before, got, err, want)
		}
	}
}
