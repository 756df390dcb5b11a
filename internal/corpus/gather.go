package corpus

import (
	"iter"
	"maps"
	"slices"
	"strings"

	"atelier/internal/parse"
)

// Unregistered returns the ids of a kind that documents name but no register defines,
// sorted, with their references.
func (c *Corpus) Unregistered(kind ReferenceKind) ([]string, map[string][]*Reference) {
	refs := map[string][]*Reference{}
	for _, ref := range c.References {
		if ref.unregistered(kind) {
			refs[ref.Text] = append(refs[ref.Text], ref)
		}
	}
	return slices.Sorted(maps.Keys(refs)), refs
}

// unregistered reports whether a reference names an id that no register defines. The prose
// around a register doesn't count, because it has examples: “ids look like D-001”.
func (r *Reference) unregistered(kind ReferenceKind) bool {
	return r.Kind == kind && r.Entry == nil && r.AntiPattern == nil && !r.Generated &&
		(r.From.Kind != KindRegister || r.Mention.Block.Table != nil)
}

// RoadmapPhases yields the roadmap's phases, such as "v0.4 P2", with their rows. The milestone is
// the first word of the heading above the table.
func (d *Document) RoadmapPhases() iter.Seq2[string, *parse.Row] {
	return func(yield func(string, *parse.Row) bool) {
		for _, t := range d.TablesOf("roadmap") {
			if t.Section == nil {
				continue
			}
			milestone, _, _ := strings.Cut(t.Section.Title, " ")
			for _, row := range t.Rows {
				if !yield(milestone+" "+strings.TrimSpace(row.Cells[0].Prose.Text), row) {
					return
				}
			}
		}
	}
}

// Aliases returns the old paths listed in the document's front matter.
func (d *Document) Aliases() []string { return yamlStrings(d.Front.Values["aliases"]) }

// yamlStrings returns the strings in a YAML value that is a string or a list.
func yamlStrings(value any) []string {
	list, ok := value.([]any)
	if !ok {
		list = []any{value}
	}
	var out []string
	for _, item := range list {
		if text, ok := item.(string); ok {
			out = append(out, text)
		}
	}
	return out
}
