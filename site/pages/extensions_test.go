package pages_test

import "testing"

func TestReadmeFragmentIsTheTopOfThePage(t *testing.T) {
	wantInPage(t, [][2]string{{"[b](b.md#readme)", `<a href="b.html">b</a>`}})
}

func TestEmojiCodes(t *testing.T) {
	wantInPage(t, [][2]string{
		{":+1::white_check_mark: `:x:` user:id:7 a::b:: :unknown:", "👍✅ <code>:x:</code> user:id:7 a::b:: :unknown:"},
		{"## :rocket: Launch :x:", `<h2 id="rocket-launch-x">🚀 Launch ❌`},
	})
}

func TestTextDirection(t *testing.T) {
	wantInPage(t, [][2]string{
		{"<div dir=RTL lang=he>\n\na\n\n</div>", `<div dir="rtl" lang="he">`},
		{"<p dir=up lang='a b'>a</p>", `<p>a</p>`},
	})
}
