package browser

import (
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

// clipboard is held from a copy to its paste, because all tabs share the browser's one clipboard.
var clipboard sync.Mutex

// copied clicks a copy button, given as a JavaScript expression, and returns the pasted text.
func (b *tab) copied(button string) string {
	b.t.Helper()
	clipboard.Lock()
	defer clipboard.Unlock()
	// The button shows its result only for a moment, which polling could miss on a busy machine.
	eval[bool](b, `(() => {
		const button = `+button+`;
		window.copyResult = new Promise((resolve) => {
			const report = () => resolve([button, document.querySelector("body > [role=status]")].map((e) => e.textContent.trim()).join(", "));
			new MutationObserver(report).observe(button, { childList: true, subtree: true });
		});
		button.scrollIntoView({ block: "center" });
		button.focus();
		return true;
	})()`)
	b.check("the button can be seen when it has the focus", `getComputedStyle(document.activeElement).opacity === "1"`)
	b.press(enter)
	if labels := eval[string](b, `copyResult`); labels != "Copied, Copied" {
		b.t.Fatalf("the button and the status for screen readers say %q, want Copied in both", labels)
	}
	b.check("that status is above the footer, so it adds no page to a print", `!!document.querySelector("body > [role=status] ~ footer")`)
	b.check("the button keeps the focus", `document.activeElement.matches("[data-copy]")`)
	eval[bool](b, `(() => {
		const area = document.createElement("textarea");
		area.id = "pasted";
		document.getElementById("pasted")?.remove();
		document.querySelector("main").append(area);
		area.focus();
		return true;
	})()`)
	call(b, input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: input.DispatchKeyEventTypeKeyDown, Key: "v", Code: "KeyV", Modifiers: int64(chromedp.ModifierCtrl), Commands: []string{"paste"}})
	b.await(`document.getElementById("pasted").value`)
	return eval[string](b, `document.getElementById("pasted").value`)
}

// buttonOf returns the copy button of the code block that contains a text.
func buttonOf(text string) string {
	return `[...document.querySelectorAll(".code pre")].find((e) => e.textContent.includes(` + quoted(text) + `)).closest("figure").querySelector("[data-copy]")`
}

// TestCopy checks that sessions are copied without prompts and output, and other code unchanged. It tests both
// the Clipboard API and the fallback.
//
// It must not run in parallel. Chromium allows the fallback only for five seconds after the key press, and the page
// first waits for the Clipboard API to refuse. All tabs share one thread, which another test can block for longer.
func TestCopy(t *testing.T) {
	b := open(t, host(t, odd(t)), narrow)
	// The last setting stays, also for a later test that gets the same port.
	for _, setting := range []browser.PermissionSetting{browser.PermissionSettingDenied, browser.PermissionSettingGranted} {
		for _, name := range []string{"clipboard-read", "clipboard-write"} {
			if _, err := chromedp.CallBrowser(b.ctx, browser.SetPermission, browser.SetPermissionParams{
				Permission: &browser.PermissionDescriptor{Name: name}, Setting: setting, Origin: strings.TrimSuffix(b.site.root, base),
			}); err != nil {
				t.Fatal(err)
			}
		}
		b.visit("domains/tide/gauges.html")
		b.check("a button without an icon shows its label", `document.querySelector("[data-copy=code] span").offsetWidth > 16`)
		for text, want := range map[string]string{
			"above LAT":    "gauge --read harbour\ngauge --read harbour --with-an-option-that-makes-the-line-longer-than-any-screen-is-wide --and=another_one_that_goes_on_and_on_and_on",
			"print(heigh":  "for height in [4.31]:\n    print(height)",
			"func height":  "// A long line of code stays one line: it scrolls in a box of its own, and the page does not scroll with it, at whatever width.\nfunc height(raw, datum float64) float64 { return raw - datum }",
			"broken: fals": `gauge: {name: "harbour", heights: [4.1, 4.2], broken: false}`,
		} {
			if got := b.copied(buttonOf(text)); got != want {
				t.Errorf("clipboard %s: copied\n%s\nwant\n%s", setting, got, want)
			}
		}
		if got, want := b.copied(`document.querySelector("[data-copy=link]")`), b.site.url("domains/tide/gauges.html"); got != want {
			t.Errorf("clipboard %s: copied the link %s, want %s", setting, got, want)
		}
	}
}
