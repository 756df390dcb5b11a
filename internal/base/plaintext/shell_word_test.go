package plaintext

import "testing"

func TestShellWord(t *testing.T) {
	for text, want := range map[string]string{
		"origin/main": "origin/main",
		"":            "''",
		"$(reboot)":   "'$(reboot)'",
		"it's":        `'it'\''s'`,
	} {
		if got := ShellWord(text); got != want {
			t.Errorf("ShellWord(%q) = %s, want %s", text, got, want)
		}
	}
}
