package rules

import (
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
	"atelier/internal/source"
)

var manifestFrontMatterMismatch = &check.Rule{
	Name:     "manifest/front-matter-mismatch",
	Severity: diag.Warning,
	Summary:  "a document's front matter and its row in the manifest disagree",
	Run: eachListed(func(p *check.Pass, row *corpus.ManifestRow, d *corpus.Document) {
		if since := frontMatterText(d, "since"); since != "" && row.SinceCell != nil && !sameSince(since, row.SinceText) {
			p.Report(frontMatterMismatch(p.Corpus.Manifest, d, "since", since, row.SinceText, row.SinceCell))
		}
		// Any other status in the manifest is wrong, because the document exists.
		if status := frontMatterText(d, "status"); status != "" && row.Status == statusComplete && !strings.EqualFold(status, row.Status) {
			p.Report(frontMatterMismatch(p.Corpus.Manifest, d, "status", status, row.Status, row.StatusCell))
		}
	}),
}

// sameSince compares milestones, and also phases if both texts have one.
func sameSince(front, row string) bool {
	a, okA := corpus.ParseSince(front)
	b, okB := corpus.ParseSince(row)
	if !okA || !okB {
		return strings.EqualFold(front, row)
	}
	if a.Phase == 0 || b.Phase == 0 {
		a.Phase, b.Phase = 0, 0
	}
	return a.Compare(b) == 0
}

func frontMatterMismatch(m *corpus.Manifest, d *corpus.Document, key, value, listed string, cell *parse.Block) *diag.Diagnostic {
	at := d.Front.Keys[key]
	rest := source.Span{Start: at.End, End: lineAt(d.File, at.End).End}
	found := diag.At(d.File, at, key).Say("“%s” is “%s” in the front matter, but “%s” in the manifest", key, value, listed).
		Help("correct one of them, or remove the key from the front matter").See(m.Document.File, cellSpan(cell), "its row in the manifest")
	if listed != "" && strings.Contains(d.File.Slice(rest), value) {
		found.Span = spanOf(d.File, rest, value)
		found.Suggest("use the value from the manifest", found.Span, listed)
	}
	return found
}
