package changes

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"atelier/internal/base/diag"
	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
	"atelier/internal/check"
	"atelier/internal/check/rules"
	"atelier/internal/corpus"
	"atelier/internal/corpus/filetree"
	"atelier/internal/parse"
)

// oldDates returns the dates that an edit of the roadmap has changed or removed, by the current paths of their
// documents. The dates have no file, because their rows are in the base.
func oldDates(before, after *corpus.Corpus) map[string]corpus.Date {
	after = after.WithDates(nil)
	was, is := before.Document(before.Config.Roadmap), after.Document(after.Config.Roadmap)
	if was == nil || (is != nil && is.File.Text == was.File.Text) {
		return nil
	}
	dates := map[string]corpus.Date{}
	for old, now := range matchDocuments(before, after).now {
		from, to := before.DateOf(old.Path), after.DateOf(now.Path)
		wasByRoadmap := from.Source == corpus.FromRoadmap || from.Source == corpus.Assumed
		if now.Domain != nil && wasByRoadmap && to.Source != corpus.FromManifest && to.Text != from.Text {
			from.File = nil
			dates[now.Path] = from
		}
	}
	return dates
}

// WithOldDates returns the corpus after a change, with the dates that its documents had before an edit of the roadmap.
// Then only change/redated-document reports that edit, and no link changes its direction.
func WithOldDates(before, after *corpus.Corpus) *corpus.Corpus {
	return after.WithDates(oldDates(before, after))
}

func changeRedatedDocument(p *check.Pass) {
	c := p.Corpus.WithDates(nil)
	dates := oldDates(p.Base.Corpus, c)
	if len(dates) == 0 {
		return
	}
	edited := editedPhases(p.Base.Corpus, c)
	byRow := map[*corpus.RoadmapPhase][]string{} // nil has the documents that no edited row explains
	for _, name := range slices.Sorted(maps.Keys(dates)) {
		row := cmp.Or(edited[idOf(c.DateOf(name).Phase)], edited[idOf(dates[name].Phase)])
		byRow[row] = append(byRow[row], name)
	}
	fix := keepDates(c, dates)
	for row, names := range byRow {
		found := rules.AtFile(c, c.Config.Roadmap)
		subject := "this edit of the roadmap"
		if row != nil {
			found.Span = rules.CellSpan(row.Cells[0])
			subject = "the row of " + row.ID
		}
		found.Say("%s changes the date of “%s” from %s to %s",
			subject, names[0], dates[names[0]].Text, cmp.Or(c.DateOf(names[0]).Text, "none"))
		if len(names) > 1 {
			found.Message += ", and redates " + plaintext.Count(len(names)-1, "more document")
		}
		found.Fix = fix
		found.Help("an existing document keeps its date; to record it in %s, run %s", c.Config.Manifest, p.FixCommand())
		if fix == nil {
			found.Help("undo the edit, or keep each date as a “Since” in a manifest that atelier reads")
		}
		p.Report(found)
	}
}

// idOf returns the id of a phase, or "" for nil.
func idOf(p *corpus.RoadmapPhase) string {
	if p == nil {
		return ""
	}
	return p.ID
}

// editedPhases returns the phases that are new or name other paths than before, by id.
func editedPhases(before, after *corpus.Corpus) map[string]*corpus.RoadmapPhase {
	old := map[string][]*corpus.Deliverable{}
	for _, p := range before.RoadmapPhases() {
		old[p.ID] = p.Deliverables
	}
	samePath := func(a, b *corpus.Deliverable) bool { return a.Path == b.Path }
	edited := map[string]*corpus.RoadmapPhase{}
	for _, p := range after.RoadmapPhases() {
		if !slices.EqualFunc(old[p.ID], p.Deliverables, samePath) {
			edited[p.ID] = p
		}
	}
	return edited
}

// keepDates returns the fix that writes dates to the manifest, or nil if atelier wouldn't read them there.
func keepDates(c *corpus.Corpus, dates map[string]corpus.Date) *diag.Fix {
	name := c.Config.Manifest
	manifest := c.Document(name)
	var text strings.Builder
	var edit diag.Edit
	switch exists, _, _ := c.Find(name); {
	case manifest != nil && !manifest.HidesText():
		edit.File = manifest.File
		edit.Span.End = len(strings.TrimRight(manifest.File.Text, "\n"))
	case name == "" || exists || filetree.SkipReason(c.Selection(), name) != "":
		return nil
	default:
		edit.File = source.NewFile(name, nil)
		edit.File.IsNew = true
		text.WriteString("# Manifest")
	}
	if rules.ReadableManifest(c) == nil { // a manifest that lists one document must list them all
		text.WriteString("\n\n## Documents\n")
		for _, d := range c.Documents {
			if rules.IsUnlisted(c, d) {
				fmt.Fprintf(&text, "\n- `%s`", d.Path)
			}
		}
	}
	if table := dateTable(c); table != nil {
		edit.Span.End = table.Span.End
	} else {
		text.WriteString("\n\n## Dates\n\nThese documents keep their dates, whatever the roadmap says.\n\n" +
			"| Document | Since |\n| --- | --- |")
	}
	for _, domain := range c.Domains {
		for _, d := range domain.Documents {
			if date, isKept := dates[d.Path]; isKept {
				fmt.Fprintf(&text, "\n| `%s` | %s |", strings.ReplaceAll(d.Path, "|", `\|`), date.Text)
			}
		}
	}
	if edit.Span.End == len(edit.File.Text) {
		text.WriteByte('\n')
	}
	edit.Span.Start = edit.Span.End
	edit.Text = text.String()
	return &diag.Fix{Title: "write the old dates to " + name, Safe: true, Edits: []diag.Edit{edit}}
}

// dateTable returns the manifest's first table of dates, or nil.
func dateTable(c *corpus.Corpus) *parse.Table {
	if m := rules.ReadableManifest(c); m != nil {
		if i := slices.IndexFunc(m.Document.Tables, corpus.IsDateTable); i >= 0 {
			return m.Document.Tables[i]
		}
	}
	return nil
}
