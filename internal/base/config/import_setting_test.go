package config

import "testing"

func TestSetImport(t *testing.T) {
	const block = "import:\n  from: ../a\n  domains: [api, \"null\"]\n"
	for old, want := range map[string]string{
		"":             block,
		"maxMegabytes: 5": "maxMegabytes: 5\n" + block,
		"import: {domains: x}\n\n# Why\nmaxMegabytes: 5\n":                block + "\n# Why\nmaxMegabytes: 5\n",
		"import: # ours\r\n  domains:\r\n\r\n# old\r\n  - x # too\r\n": "import:\r\n  # ours\r\n  # old\r\n  # too\r\n  from: ../a\r\n  domains: [api, \"null\"]\r\n",
	} {
		if got := string(SetImport([]byte(old), Import{"../a", []string{"api", "null"}})); got != want {
			t.Errorf("%q becomes %q, want %q", old, got, want)
		}
	}
}
