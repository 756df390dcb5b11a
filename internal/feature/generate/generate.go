// Package generate computes the changes that bring generated blocks up to date, and reports outdated ones.
package generate

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/internal/base/safefs"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/feature/genblock"
	"atelier/internal/feature/matrix"
	"atelier/internal/feature/review"
)

// A Generator is a set of generated blocks and the command that writes them.
type Generator struct {
	// Name describes the blocks in messages, and Command is the command that writes them.
	Name, Command string
	render        genblock.Renderer
	pages         []genblock.Page
	folder        func(*config.Config) string
	// inputs are the groups of rules whose errors would make the blocks wrong.
	inputs []string
	// sharedInputs are groups whose errors count only up to [diag.TierCitations]. Their later errors, such as
	// an unknown id of a decision, are about text that no block depends on.
	sharedInputs []string
	// Totals returns the counts to print, because blocks don't contain them. It can be nil.
	Totals func(*corpus.Corpus) string
}

// Matrix generates the blocks of the matrix folder.
var Matrix = &Generator{
	Name: "matrix", Command: "atelier matrix", render: matrix.Render, pages: matrix.Pages, Totals: matrix.Totals,
	folder:       func(c *config.Config) string { return c.Matrix },
	inputs:       []string{"principle", "trace"},
	sharedInputs: []string{"reference"},
}

// Checklists generates the blocks of the review folder.
var Checklists = &Generator{
	Name: "review checklist", Command: "atelier review update", render: review.Render, pages: review.Pages,
	folder:       func(c *config.Config) string { return c.Review },
	inputs:       []string{"principle", "trace"},
	sharedInputs: []string{"reference"},
}

var generators = []*Generator{Matrix, Checklists}

// Changes returns the files that have outdated blocks or are missing.
func (g *Generator) Changes(c *corpus.Corpus, fsys fs.FS) ([]source.Change, error) {
	stale := map[*corpus.Document][]*genblock.Block{}
	existing := map[string]bool{} // the names of existing blocks
	for _, b := range genblock.Find(c, g.render) {
		existing[b.Name] = true
		if b.Stale() {
			stale[b.Document] = append(stale[b.Document], b)
		}
	}
	var out []source.Change
	for _, d := range c.Documents {
		if blocks := stale[d]; blocks != nil {
			edits := xslices.Map(blocks, (*genblock.Block).Edit)
			out = append(out, diag.Changes(edits)...)
		}
	}
	for _, page := range g.pages {
		name := path.Join(g.folder(c.Config), page.Name)
		if slices.ContainsFunc(page.Blocks, func(block string) bool { return existing[block] }) {
			continue
		}
		_, err := fs.Stat(fsys, name)
		switch {
		case errors.Is(err, fs.ErrNotExist):
			text := page.New(c, g.render)
			out = append(out, source.Change{Path: name, New: []byte(text)})
		case err != nil:
			return nil, fmt.Errorf("cannot read %s: %w", name, safefs.Cause(err))
		default:
			return nil, fmt.Errorf("%s has no atelier:begin markers, so nothing was written: "+
				"put <!-- atelier:begin %s --> and <!-- atelier:end --> where the block belongs", name, page.Blocks[0])
		}
	}
	return out, nil
}

// DependsOn reports whether an error would make the blocks wrong. For example, an undefined principle does so in
// a document of a domain, but not in a runbook.
func (g *Generator) DependsOn(c *corpus.Corpus, d *diag.Diagnostic) bool {
	document := c.Document(d.File.Path)
	isStructural := d.Tier <= diag.TierRows && d.Tier != diag.TierIndependent
	switch {
	case d.Rule == "source/unreadable" && document != nil && document.IsOrdinaryPage():
		return false
	case slices.Contains(unknownContent, d.Rule):
		return true
	case document == nil, document.Kind == corpus.KindManifest, document.Kind == corpus.KindGenerated:
		return isStructural
	case !reads(document):
		return false
	}
	group, _, _ := strings.Cut(d.Rule, "/")
	isSharedInput := d.Tier <= diag.TierCitations && slices.Contains(g.sharedInputs, group)
	return isStructural || isSharedInput || slices.Contains(g.inputs, group)
}

// unknownContent are the rules for a file that may have principles or blocks that atelier doesn't see.
var unknownContent = []string{"source/unreadable", "principle/missing-document", "generated/markers"}

// reads reports whether the blocks are made from a document.
func reads(d *corpus.Document) bool {
	if d.Kind == corpus.KindRegister {
		return false
	}
	hasRules := d.Kind == corpus.KindDerived || d.Kind == corpus.KindFirstPrinciples || d.Domain.Selected()
	return hasRules || d.Kind == corpus.KindCore || len(d.ViolationTables) > 0 || config.DomainOf(d.Path) != ""
}

// Refresh returns the changes that update the existing blocks of all generators. It creates no files.
func Refresh(c *corpus.Corpus) []source.Change {
	var edits []diag.Edit
	for _, g := range generators {
		for _, b := range genblock.Find(c, g.render) {
			if b.Stale() && !b.Document.Imported() {
				edits = append(edits, b.Edit())
			}
		}
	}
	return diag.Changes(edits)
}
