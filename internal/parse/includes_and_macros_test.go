package parse

import "testing"

func TestHasDirectives(t *testing.T) {
	for text, want := range map[string]bool{
		"```rust\n{{#include a.rs}}\n```":                       true,
		`--8<-- "a.md"`:                                         true,
		"Version {{ site.version }}":                            true,
		"<Card title=\"a\" />":                                  true,
		"A <Badge>b</Badge>.":                                   true,
		"`{{ a }}` and ${{ b }}":                                false,
		"```yaml\n{{ a }}\n```":                                 false,
		"::: tip\na\n:::":                                       false,
		"<Tabs>\n<TabItem value=\"a\">\nb\n</TabItem>\n</Tabs>": false,
	} {
		for _, name := range []string{"a.md", "a.mdx"} {
			if Bytes(name, []byte(text)).HasDirectives() != want {
				t.Errorf("%s with %q: want %v", name, text, want)
			}
		}
	}
}
