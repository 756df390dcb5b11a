package review

import (
	"strings"
	"testing"
)

func TestSuggestNamesNoOtherRule(t *testing.T) {
	known := []string{"decisions/1", "decisions/3"}
	for name, suggests := range map[string]bool{"decisons/1": true, "decisions/2": false} {
		message := Suggest(&UnknownError{"principle", name, known}).Error()
		if strings.Contains(message, "did you mean") != suggests {
			t.Errorf("got %q", message)
		}
	}
}
