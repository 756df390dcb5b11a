package corpus

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"atelier/internal/base/xslices"
	"atelier/internal/parse"
)

// A CoreName is the number and the title of a core principle. The title may be "".
type CoreName struct {
	Number int
	Title  string
}

// String returns the id with the title, such as "C1 Correctness".
func (c CoreName) String() string {
	return strings.TrimSpace(fmt.Sprintf("C%d %s", c.Number, c.Title))
}

// maxUntouched is the highest number that is a core principle without a trace. Higher ones are names, as in
// "C99 Standard".
const maxUntouched = 32

// CoreNames returns the core principles of a corpus, sorted by number.
//
// Without a core document, they come from the overviews of the domains: each number in a trace, and each number that
// the text names with a title. For example, "C3 (Simplicity) doesn't apply here" adds C3.
func (c *Corpus) CoreNames() []CoreName {
	if len(c.Cores) > 0 {
		return xslices.Map(c.Cores, func(core *Core) CoreName { return CoreName{core.Number, core.Title} })
	}
	titles := map[int]string{}
	for _, d := range c.Domains {
		for _, p := range d.Principles {
			for _, n := range p.CoreNumbers() {
				titles[n] = cmp.Or(titles[n], tracedTitle(p, n))
			}
		}
	}
	for _, d := range c.Domains {
		for _, ref := range d.First.References {
			m := ref.Mention
			if ref.Kind != ToCore || m == nil || ref.Generated || m.Number > maxUntouched {
				continue
			}
			if title := titleAfter(m); title != "" {
				titles[m.Number] = cmp.Or(titles[m.Number], title)
			}
		}
	}
	return xslices.Map(slices.Sorted(maps.Keys(titles)), func(n int) CoreName { return CoreName{n, titles[n]} })
}

// tracedTitle returns the title with which a principle says that it derives from a core principle, or "".
func tracedTitle(p *Principle, number int) string {
	for _, m := range p.Section.DerivesFrom {
		if m.Number == number {
			return titleAfter(m)
		}
	}
	return ""
}

// capitalizedWord matches " Simplicity" and " (Simplicity)".
var capitalizedWord = regexp.MustCompile(`^ (?:[A-Z][a-z]+|\([A-Z][a-z]+\))`)

// titleAfter returns the rest of a code span that starts with a mention, or else a capitalized word after it, or "".
func titleAfter(m *parse.Mention) string {
	prose := m.Block.Prose
	code, inCode := prose.InCode(m.Start)
	if inCode && code.Start == m.Start && strings.HasPrefix(prose.Text[m.End:code.End], " ") {
		return strings.Trim(prose.Text[m.End:code.End], " .:")
	}
	return strings.Trim(capitalizedWord.FindString(m.After()), " ()")
}
