package corpus

import (
	"fmt"
	"strings"

	"atelier/internal/parse"
)

// phaseName returns the full name of a phase. It uses the milestone next to the mention, or else the
// document's.
func (d *Document) phaseName(m *parse.Mention) string {
	number := fmt.Sprintf("P%d", m.Number)
	before := strings.Fields(m.Before())
	if len(before) > 0 {
		if _, ok := ParseSince(before[len(before)-1]); ok {
			return before[len(before)-1] + " " + number
		}
	}
	if rest, ok := strings.CutPrefix(m.After(), " of the "); ok {
		version, _, _ := strings.Cut(rest, " ")
		if _, ok := ParseSince(strings.TrimRight(version, ".,;:")); ok {
			return strings.TrimRight(version, ".,;:") + " " + number
		}
	}
	if date := d.corpus.DateOf(d.Path); date.IsStated() {
		milestone, _, _ := strings.Cut(date.CellText(), " ")
		return milestone + " " + number
	}
	return ""
}
