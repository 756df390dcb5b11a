package review

import (
	"bufio"
	"fmt"
	"strings"

	"atelier/internal/base/plaintext"
	"atelier/internal/base/xslices"
	"atelier/internal/codematch"
	"atelier/internal/corpus"
)

// otherPlaces lists the places after the first, in Markdown.
func otherPlaces(e *codematch.Match) string {
	list := xslices.Map(e.Others, func(place string) string {
		if colon := strings.LastIndex(place, ":"); place[:colon] == e.Path {
			return "line " + place[colon+1:]
		}
		return codeSpan(place)
	})
	if more := e.Places - 1 - len(list); more > 0 {
		list = append(list, fmt.Sprintf("and %d more", more))
	}
	return strings.Join(list, ", ")
}

// changeList writes the items for a change, with their evidence and advice.
func (l *List) changeList(b *bufio.Writer, m markup) {
	for _, i := range l.Items {
		e := i.Evidence
		fmt.Fprintf(b, "%s**%s**\n", task, m.text(i.Text))
		fmt.Fprintf(b, "  - %s: %s\n", codeSpan(e.Location()), codeSpan(e.Text))
		if e.Places > 1 {
			fmt.Fprintf(b, "  - Also at %s\n", otherPlaces(e))
		}
		fmt.Fprintf(b, "  - Look at %s.\n", m.text(e.Look))
		fmt.Fprintf(b, "  - Breach: %s. Fine: %s.\n", m.text(e.Breach), m.text(e.Fine))
		for _, p := range i.Principles[:min(1, len(i.Principles))] {
			fmt.Fprintf(b, "  - [%s](%s)%s\n", m.text(p.Name()+" "+briefTitle(p)), m.principleURL(p), m.text(reason(p)))
		}
		fmt.Fprintf(b, "  - %s", codeSpan(i.ID))
		if l.Explain {
			fmt.Fprintf(b, " score %.2f, found in %s", e.Score, plaintext.Count(e.Places, "place"))
		}
		b.WriteByte('\n')
	}
	if l.Omitted > 0 {
		fmt.Fprintf(b, "\nand %d more\n", l.Omitted)
	}
	l.domainList(b, m)
}

// reason returns the reason for a principle after a colon, or "".
func reason(p *corpus.Principle) string {
	if why := (group{principle: p}).why(); why != "" {
		return ": " + why
	}
	return ""
}
