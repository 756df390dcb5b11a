package browser

import (
	"testing"

	"github.com/chromedp/cdproto/emulation"

	"atelier/internal/base/longtest"
)

// TestShortWindow checks how much of a zoomed window the sticky bars cover, and that they don't hide the focus.
func TestShortWindow(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	const covered = `Math.max(...[...document.querySelectorAll(".bar, .toc, .filter, .matrix thead")]
		.map((bar) => bar.getBoundingClientRect().bottom))`
	b := open(t, host(t, own(t)), wide)
	for _, size := range [][2]int64{{320, 180}, {320, 256}, {640, 360}, {844, 390}} {
		call(b, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: size[0], Height: size[1], DeviceScaleFactor: 1})
		for _, page := range []string{matrixPage, "review/anti-patterns.html"} {
			b.visit(page)
			fault := eval[string](b, `(() => {
				for (const link of [...document.querySelectorAll("main tbody a")].slice(20, 50).reverse()) {
					link.focus();
					if (`+covered+` > 0.55 * innerHeight) return "the bars cover too much";
					if (`+covered+` >= link.getBoundingClientRect().bottom) return "the bars hide " + link.textContent;
					const cell = link.closest("td, th"), first = cell.parentNode.firstElementChild;
					if (cell !== first && first.getBoundingClientRect().right >= link.getBoundingClientRect().right) {
						return "the first column hides " + link.textContent;
					}
				}
				return "";
			})()`)
			if fault != "" {
				t.Errorf("%s at %v: %s", page, size, fault)
			}
		}
	}
}
