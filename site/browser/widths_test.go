package browser

import (
	_ "embed"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/page"

	"atelier/internal/base/longtest"
	"atelier/internal/corpus"
	"atelier/site"
	"atelier/site/sitetest"
)

var (
	//go:embed testdata/text_faults.js
	textScript string
	//go:embed testdata/core_table_faults.js
	coreTableScript string
	//go:embed testdata/crowded.txtar
	crowdedCorpus string

	crowdedOnce = sync.OnceValues(func() (*built, error) {
		return build(sitetest.Archive(crowdedCorpus), func(*corpus.Corpus) site.Options {
			return site.Options{URL: "https://example.org" + base}
		})
	})
)

// crowded is the site of a small corpus whose words and tables need a lot of room.
func crowded(t testing.TB) *built { return ready(t, crowdedOnce) }

const (
	matrixPage   = "matrix/principles-matrix.html"
	coveragePage = "matrix/domain-coverage.html"
	radiosPage   = "domains/telecommunications/radios.html"
)

// A breakpoint is a query for a width in a style sheet.
type breakpoint struct {
	container string // the name of the container, or "" for the window
	first     int64  // the first width above the breakpoint, in CSS pixels
}

var (
	atRule     = regexp.MustCompile(`@(?:media|container ([\w-]*))([^{]*)`)
	widthQuery = regexp.MustCompile(`\((min-width:|max-width:|width [<>]=?) ([\d.]+)rem\)`)
)

// breakpoints reads the breakpoints of a site's style sheets, for a default font of 16 px.
func breakpoints(t testing.TB, b *built) (out []breakpoint) {
	t.Helper()
	for name, content := range b.files {
		if !strings.HasSuffix(name, ".css") {
			continue
		}
		for _, rule := range atRule.FindAllStringSubmatch(string(content), -1) {
			queries := widthQuery.FindAllStringSubmatch(rule[2], -1)
			isUnnamed := strings.HasPrefix(rule[0], "@container") && rule[1] == ""
			if isUnnamed || len(queries) != strings.Count(rule[2], "width") {
				t.Fatalf("can't read %q in %s: use one width in rem per query, and name the container", rule[0], name)
			}
			for _, query := range queries {
				rem, _ := strconv.ParseFloat(query[2], 64) // the pattern matches only numbers
				first := int64(rem * 16)
				if slices.Contains([]string{"max-width:", "width <=", "width >"}, query[1]) {
					first++
				}
				out = append(out, breakpoint{rule[1], first})
			}
		}
	}
	return out
}

// resize sets the width of the window. As on a phone, the scroll bar of a narrow window takes no room.
func (b *tab) resize(width int64) {
	b.t.Helper()
	call(b, emulation.SetScrollbarsHidden, emulation.SetScrollbarsHiddenParams{Hidden: width < 500})
	size := emulation.SetDeviceMetricsOverrideParams{Width: width, Height: 900, DeviceScaleFactor: 1}
	call(b, emulation.SetDeviceMetricsOverride, size)
}

func (b *tab) setDefaultFont(pixels int64) {
	b.t.Helper()
	call(b, page.SetFontSizes, page.SetFontSizesParams{FontSizes: &page.FontSizes{Standard: pixels}})
	b.await(fmt.Sprintf(`getComputedStyle(document.documentElement).fontSize === "%dpx"`, pixels))
}

// criticalWidths returns the window widths on both sides of each breakpoint, and those of a small phone and a large
// screen. It searches for the widths at which a container on the current page passes a breakpoint.
func (b *tab) criticalWidths(points []breakpoint) []int64 {
	b.t.Helper()
	const containers = `[...document.querySelectorAll("main *")]
		.filter((e) => getComputedStyle(e).containerName !== "none")`
	widths := []int64{320, 1920}
	var queries []string
	for _, p := range points {
		if p.container == "" {
			widths = append(widths, p.first-1, p.first)
			continue
		}
		const query = `.find((e) => getComputedStyle(e).containerName === %q)?.getBoundingClientRect().width >= %d`
		queries = append(queries, containers+fmt.Sprintf(query, p.container, p.first))
	}
	slices.Sort(widths)
	widths = slices.Compact(widths)
	if eval[int](b, containers+".length") == 0 {
		return widths
	}

	formAt := func(width int64) string {
		b.resize(width)
		return eval[string](b, "["+strings.Join(queries, ",")+"].join()")
	}
	var search func(low, high int64, lowForm, highForm string)
	search = func(low, high int64, lowForm, highForm string) {
		switch {
		case lowForm == highForm:
		case high-low == 1:
			widths = append(widths, low, high)
		default:
			middle := (low + high) / 2
			form := formAt(middle)
			search(low, middle, lowForm, form)
			search(middle, high, form, highForm)
		}
	}
	for i := range len(widths) - 1 {
		search(widths[i], widths[i+1], formAt(widths[i]), formAt(widths[i+1]))
	}
	slices.Sort(widths)
	return slices.Compact(widths)
}

// roomFaults returns the faults of the current page that depend on its width.
func (b *tab) roomFaults() []string {
	b.t.Helper()
	return slices.Concat(b.layoutFaults(), eval[[]string](b, textScript), eval[[]string](b, coreTableScript))
}

// TestWidths checks every kind of page on both sides of each breakpoint, and with a large default font. No ordinary
// word is split, no text overlaps, and the matrix and the coverage table show all core principles.
func TestWidths(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	points := breakpoints(t, crowded(t))
	b := open(t, host(t, crowded(t)), wide)
	for _, path := range append(crowded(t).sample(), checklistPage+"?domain=telecommunications") {
		b.visit(path)
		eval[bool](b, `document.fonts.ready.then(() => true)`)
		seen := map[string][]string{} // the views that have each fault
		look := func(width int64, font string) {
			b.resize(width)
			for _, fault := range b.roomFaults() {
				seen[fault] = append(seen[fault], fmt.Sprintf("%d px%s", width, font))
			}
		}
		for _, width := range b.criticalWidths(points) {
			look(width, "")
		}
		b.setDefaultFont(20)
		for _, v := range []view{narrow, wide} {
			look(v.width, " with a large font")
		}
		b.setDefaultFont(16)
		for fault, views := range seen {
			t.Errorf("%s (%s): %s", path, strings.Join(views, ", "), fault)
		}
	}
}

// TestWidthsFindsFaults breaks a page in each way that TestWidths adds to the checks of TestLayout.
func TestWidthsFindsFaults(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := open(t, host(t, crowded(t)), view{width: 900, theme: "light"})
	for _, c := range []struct{ page, selector, style, want string }{
		{radiosPage, "main h1", "width: 2em", "split word: Radios"},
		{radiosPage, "main td", "max-width: 2em; overflow-wrap: normal", "leaves its cell"},
		{matrixPage, ".matrix thead", "top: var(--bar)", "sticks behind .toc"},
		{matrixPage, ".matrix thead", "position: static", "from the end of the bars"},
		{matrixPage, ".matrix thead th", "min-width: 0", "less than 40%"},
		{matrixPage, ".matrix [scope=row]", "padding: 0", "too close"},
		{matrixPage, ".matrix thead span", "max-height: 2em", "cut off"},
		{matrixPage, ".matrix td", "translate: 9px", "isn't below"},
		{coveragePage, ".heat", "width: 1000px", "out of view"},
	} {
		b.visit(c.page)
		b.check("the style is set", `document.querySelector(`+quoted(c.selector)+`).style.cssText = `+quoted(c.style))
		if faults := strings.Join(b.roomFaults(), "\n"); !strings.Contains(faults, c.want) {
			t.Errorf("%s { %s } gives %q, want %q", c.selector, c.style, faults, c.want)
		}
	}
}

// TestCriticalWidths checks that the two sides of a container's breakpoint show the two forms of the matrix.
func TestCriticalWidths(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := open(t, host(t, crowded(t)), wide)
	b.visit(matrixPage)
	widths := b.criticalWidths(breakpoints(t, crowded(t)))
	firstWide := slices.IndexFunc(widths, func(width int64) bool {
		b.resize(width)
		return eval[bool](b, `getComputedStyle(document.querySelector(".matrix")).display === "table"`)
	})
	if firstWide < 1 || widths[firstWide-1] != widths[firstWide]-1 {
		t.Errorf("the matrix doesn't change its form between two neighbors in %v", widths)
	}
}

// sheet matches a page in a PDF. Chromium doesn't compress these objects.
var sheet = regexp.MustCompile(`/Type /Page\b`)

// TestPrintedMatrix counts the sheets of a real PDF. Emulated print styles aren't enough, because media queries on
// paper see another width than the text has.
func TestPrintedMatrix(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := open(t, host(t, crowded(t)), wide)
	b.visit(matrixPage)
	for name, inches := range map[string][2]float64{"A4": {8.27, 11.69}, "Letter": {8.5, 11}} {
		pdf := call(b, page.PrintToPDF, page.PrintToPDFParams{PaperWidth: inches[0], PaperHeight: inches[1]})
		if sheets := len(sheet.FindAll(pdf.Data, -1)); sheets < 1 || sheets > 2 {
			t.Errorf("a matrix of ten rows takes %d sheets of %s, want 1 or 2", sheets, name)
		}
	}
}
