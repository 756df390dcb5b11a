package corpus

import (
	"strings"

	"atelier/internal/parse"
)

// defaultPrefixes are recognized even without a register.
var defaultPrefixes = map[string]bool{"D": true, "IDEATE": true, "ATELIER": true, "NFR": true}

var requirementPrefixes = map[string]bool{"ATELIER": true, "NFR": true}

// readRegisters reads the tables that define ids.
func (c *Corpus) readRegisters() {
	for _, d := range c.Documents {
		for _, t := range d.SchemaTables {
			if t.Schema.Role != InRegister {
				continue
			}
			if kind := RegisterKind(t.Schema.Name); kind == antiPatterns {
				c.readAntiPatterns(t)
			} else {
				c.readRegister(t, kind)
			}
			if d.Kind == KindPage {
				d.Kind = KindRegister
			}
		}
	}
}

func (c *Corpus) readRegister(t *Table, kind RegisterKind) {
	r := &Register{Kind: kind, Document: t.Document, Table: t}
	for _, row := range t.Rows {
		if len(row.Cells[0].Mentions) == 0 {
			continue
		}
		m := row.Cells[0].Mentions[0]
		if m.Kind != parse.IDMention || m.Start != 0 {
			continue
		}
		e := &Entry{
			Register: r,
			ID:       m.Text,
			Title:    t.Text(row, "Title"),
			Status:   t.Text(row, "Status"),
			Since:    t.Text(row, "Since"),
			Requires: strings.ToLower(t.Text(row, "Requires")),
			Mention:  m,
			Row:      row,
		}
		r.Entries = append(r.Entries, e)
		c.defining[m] = e
		for _, id := range append(IDs(m), e.ID) {
			if c.idByName[id] == nil {
				c.idByName[id] = e
			}
		}
		c.prefixes[m.Prefix] = kind
		if strings.Contains(e.ID, "-0") && m.RangeEnd == 0 {
			c.paddedID[m.Prefix] = len(e.ID)
		}
	}
	if len(r.Entries) > 0 {
		c.Registers = append(c.Registers, r)
	}
}

func (c *Corpus) readAntiPatterns(t *Table) {
	for _, row := range t.Rows {
		id := row.Cells[0].Prose
		a := &AntiPattern{
			ID:       strings.TrimSpace(id.Text),
			Span:     id.Span(0, len(id.Text)),
			Document: t.Document,
			Table:    t,
			Row:      row,
			Summary:  t.Text(row, "Summary"),
		}
		domainName := slugPrefix(a.ID, func(name string) bool { return c.domainName[name] != nil })
		a.Domain = c.domainName[domainName]
		c.AntiPatterns = append(c.AntiPatterns, a)
		// A malformed id must not end up in the site's URLs and anchors.
		if c.antiByID[a.ID] == nil && parse.IsSlug(a.ID) {
			c.antiByID[a.ID] = a
			if name := strings.TrimPrefix(a.ID, c.SlugDomain(a.ID)+"-"); strings.Contains(name, "-") {
				c.antiByName[name] = a.ID
			}
		}
	}
}

// linkAntiPatterns fills in each anti-pattern's principles and home from the resolved references.
func (c *Corpus) linkAntiPatterns() {
	if len(c.AntiPatterns) == 0 {
		return
	}
	linked := map[*parse.Block]*Reference{} // the first Markdown link of a cell
	for _, d := range c.Documents {
		for _, l := range d.Links {
			if ref := d.LinkReference(l); ref != nil && linked[l.Block] == nil {
				linked[l.Block] = ref
			}
		}
	}
	for _, a := range c.AntiPatterns {
		references := func(column string) []*Reference {
			var out []*Reference
			if cell := a.Table.Cell(a.Row, column); cell != nil {
				for _, m := range cell.Mentions {
					if ref := a.Document.Reference(m); ref != nil {
						out = append(out, ref)
					}
				}
			}
			return out
		}
		a.Breaches = references("Breaches")
		a.Compounds = references("Compounds")
		if home := references("Document"); len(home) > 0 {
			a.Home = home[0]
		} else if cell := a.Table.Cell(a.Row, "Document"); cell != nil {
			a.Home = linked[cell]
		}
	}
}

// AntiPatternOf returns the id of the anti-pattern that a violation is, or "". The row must
// name exactly one, and that one must belong to the same domain.
func (c *Corpus) AntiPatternOf(v *Violation) string {
	if len(v.AntiPatterns) == 1 && c.DomainByName(c.SlugDomain(v.AntiPatterns[0])) == v.Domain() {
		return v.AntiPatterns[0]
	}
	return ""
}
