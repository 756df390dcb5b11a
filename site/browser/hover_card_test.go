package browser

import (
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"atelier/internal/base/longtest"
)

const (
	card      = `document.querySelector(".card")`
	reference = `main a.ref[href="../tide/p1.html"]`
)

// point moves the mouse to the center of the first element that matches a selector.
func (b *tab) point(selector string) {
	b.t.Helper()
	at := eval[struct{ X, Y float64 }](b, `(() => {
		const e = document.querySelector(`+quoted(selector)+`);
		e.scrollIntoView({ block: "center" });
		const r = e.getClientRects()[0];
		return { X: r.left + r.width / 2, Y: r.top + r.height / 2 };
	})()`)
	b.do(chromedp.MouseEvent(input.DispatchMouseEventTypeMouseMoved, at.X, at.Y))
}

// TestCardOnHover checks that a rule's card appears on hover, stays while the mouse is over it, and then
// closes.
func TestCardOnHover(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := open(t, host(t, odd(t)), wide)
	b.visit("domains/quay/p1.html")
	b.point(reference)
	b.await(card + `?.textContent.includes("Heights are Measured from One Datum")`)
	b.check("it states the rule", card+`.textContent.includes("A height without its datum is a number.")`)
	b.check("it is on the screen", `(() => { const r = `+card+`.getBoundingClientRect(); return r.left >= 0 && r.right <= innerWidth && r.top >= 0 && r.bottom <= innerHeight; })()`)
	b.point(".card b")
	// Without the mouse over it, the card would close after 200 ms.
	eval[bool](b, `new Promise((r) => setTimeout(() => r(true), 400))`)
	b.check("it stays while it is pointed at", card)
	b.point("h1")
	b.await(`!` + card)

	b.point(reference)
	b.await(card)
	b.press(escape)
	b.await(`!` + card)
}

// TestCardOnFocus checks that a card follows the keyboard focus, even on a narrow screen.
func TestCardOnFocus(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := open(t, host(t, odd(t)), narrow)
	b.visit("domains/quay/p1.html")
	b.focusByTab(reference)
	b.await(card + `?.textContent.includes("Heights are Measured from One Datum")`)
	b.notSideways("the page with a card")
	b.press(escape)
	b.await(`!` + card)
	b.check("the focus stays", `document.activeElement === document.querySelector(`+quoted(reference)+`)`)
	b.press(tabKey)
	b.focusByTab(reference)
	b.await(card)
	eval[bool](b, `document.activeElement.blur(), true`)
	b.await(`!` + card)
}
