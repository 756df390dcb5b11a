package config

import (
	"strings"
	"testing"
)

func TestAddErrorSeverity(t *testing.T) {
	const entry = WeakenedCheck + ": error"
	for _, test := range []struct{ before, after string }{
		{"", "COMMENT severity:\n  ENTRY\n"},
		{"exclude: [a]", "exclude: [a]\nCOMMENT severity:\n  ENTRY\n"},
		{"severity:\nexclude: [a]\n", "COMMENT severity:\n  ENTRY\nexclude: [a]\n"},
		{"severity: # ours\n\n# Why\n    link: off\n", "COMMENT severity: # ours\n    ENTRY\n\n# Why\n    link: off\n"},
		{"severity: {link: off} # ours\n", "COMMENT severity: {ENTRY, link: off} # ours\n"},
		{"severity: {}\n", "COMMENT severity: {ENTRY, }\n"},
	} {
		for _, newline := range []string{"\n", "\r\n"} {
			if !strings.Contains(test.before, "\n") && newline != "\n" {
				continue
			}
			want := strings.NewReplacer("COMMENT ", strictComment, "ENTRY", entry).Replace(test.after)
			got := AddErrorSeverity([]byte(strings.ReplaceAll(test.before, "\n", newline)), WeakenedCheck)
			if want = strings.ReplaceAll(want, "\n", newline); string(got) != want {
				t.Errorf("for %q, got %q, want %q", test.before, got, want)
			}
			cfg, err := Parse(FileName, got, Known{Rules: []string{WeakenedCheck, "link"}})
			if err != nil || cfg.WeakeningNote() == "" {
				t.Errorf("the rule isn't an error in %q: %v", got, err)
			}
		}
	}
}

func TestOtherSeveritiesGetNoComment(t *testing.T) {
	if got := string(AddErrorSeverity(nil, "link")); got != "severity:\n  link: error\n" {
		t.Errorf("got %q", got)
	}
}
