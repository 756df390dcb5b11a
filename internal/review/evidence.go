package review

import (
	"fmt"
	"strings"

	"atelier/internal/corpus"
	"atelier/internal/source"
)

// Evidence is the place in a change that an item is about, and what decides whether the
// change breaches the principle.
type Evidence struct {
	// Path, Line, and Text are those of the first line that shows it; Places is the number of them.
	Path   string `json:"path"`
	Line   int    `json:"line"`
	Text   string `json:"text"`
	Places int    `json:"places"`
	// Look says where to look outside the diff, and Breach and Fine describe the two outcomes.
	Look   string `json:"look"`
	Breach string `json:"breach"`
	Fine   string `json:"fine"`
	// Same are the ids of items that say the same in other domains.
	Same []string `json:"same,omitempty"`
	// Score is the weight of the evidence: items with more come first.
	Score float64 `json:"score"`
}

// changeList writes the items for a change, with their evidence and advice.
func (l *List) changeList(b *strings.Builder, m markup) {
	for _, i := range l.Items {
		e := i.Evidence
		fmt.Fprintf(b, "%s**%s**\n", task, m.text(i.Text))
		fmt.Fprintf(b, "  - %s: %s\n", codeSpan(fmt.Sprintf("%s:%d", e.Path, e.Line)), codeSpan(e.Text))
		fmt.Fprintf(b, "  - Look at %s.\n", m.text(e.Look))
		fmt.Fprintf(b, "  - Breach: %s. Fine: %s.\n", m.text(e.Breach), m.text(e.Fine))
		for _, p := range i.Principles[:min(1, len(i.Principles))] {
			fmt.Fprintf(b, "  - [%s](%s)%s\n", m.text(p.Name()+" "+p.Title), m.principleAddress(p), m.text(reason(p)))
		}
		fmt.Fprintf(b, "  - %s", codeSpan(i.ID))
		if l.Explain {
			fmt.Fprintf(b, " score %.2f, found in %s", e.Score, source.Count(e.Places, "place"))
		}
		b.WriteByte('\n')
	}
	if l.Omitted > 0 {
		fmt.Fprintf(b, "\nand %d more\n", l.Omitted)
	}
}

// reason returns the reason for a principle after a colon, or "".
func reason(p *corpus.Principle) string {
	if why := (group{principle: p}).why(); why != "" {
		return ": " + why
	}
	return ""
}
