package parse

import "testing"

func TestParenthesisBehindAMention(t *testing.T) {
	for _, tc := range []struct{ name, text, want string }{
		{"behind a code span", "This derives from `C1 Correctness` (a full heap\nends in loss).", "a full heap ends in loss"},
		{"nested", "It derives from `C1 Correctness` (loss (of data) is silent) and more.", "loss (of data) is silent"},
		{"none", "It derives from `C1 Correctness`, as all do (here).", ""},
		{"left open", "It derives from `C1 Correctness` (a full heap.", ""},
	} {
		t.Run(tc.name, func(t *testing.T) {
			d := parseText("# D\n\n" + tc.text + "\n")
			for _, b := range d.Blocks {
				for _, m := range b.Mentions {
					if m.Kind != CoreMention {
						continue
					}
					start, end := m.Parenthesis()
					if got := b.Prose.Text[start:end]; got != tc.want {
						t.Errorf("parenthesis %q, want %q", got, tc.want)
					}
					return
				}
			}
			t.Fatal("no mention of a core")
		})
	}
}

func TestEndsInDenial(t *testing.T) {
	for text, want := range map[string]bool{
		"not ":                  true,
		"P1 (Not ":              true,
		"but rather than from ": true,
		"P1, no longer ":        true,
		"P1 (was ":              true,
		"P1 — was from ":        true,
		"":                      false,
		"not":                   false,
		"a knot ":               false,
		"is_not ":               false,
		"not only ":             false,
		"was ":                  false,
		"The cause was ":        false,
	} {
		if got := endsInDenial(text); got != want {
			t.Errorf("%q ends in a denial: %v", text, got)
		}
	}
}
