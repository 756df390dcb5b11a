package corpus

import (
	"slices"
	"strings"
	"sync"

	"atelier/internal/base/config"
	"atelier/internal/base/xslices"
	"atelier/internal/parse"
)

// Published reports whether the site has a page for the document.
func (d *Document) Published() bool {
	return d.hidden != Draft && !d.InHiddenFolder() && !d.isOnlyForAgents()
}

// InHiddenFolder reports whether a document is in .github, or is a roadmap in a hidden folder.
func (d *Document) InHiddenFolder() bool { return config.Hidden(d.Path) && !d.Imported() }

// isOnlyForAgents reports whether a document is an AGENTS.md that has only generated text below its title.
func (d *Document) isOnlyForAgents() bool {
	if d.Path != "AGENTS.md" || len(d.Generated) == 0 || len(d.Fences) > 0 || len(d.HTMLBlocks) > 0 {
		return false
	}
	isWritten := func(b *parse.Block) bool { return !b.Generated && b.Span != d.TitleSpan }
	return !slices.ContainsFunc(d.Blocks, isWritten)
}

// Published returns the corpus without the documents that are only checked. The result shares
// the definitions and files of c, but has its own backlinks.
func (c *Corpus) Published() *Corpus {
	documents := xslices.Filter(c.Documents, (*Document).Published)
	if len(documents) == len(c.Documents) {
		return c
	}
	published := &Corpus{
		Config:          c.Config,
		Documents:       documents,
		Unlisted:        c.Unlisted,
		Domains:         c.Domains,
		Core:            c.Core,
		Cores:           c.Cores,
		HasCores:        c.HasCores,
		Manifest:        c.Manifest,
		Import:          c.Import,
		ModifiedImports: c.ModifiedImports,
		Registers:       c.Registers,
		AntiPatterns:    c.AntiPatterns,
		FormerNames:     c.FormerNames,
		local:           c.local,
		imported:        c.imported,
		nameIndex:       c.nameIndex,
		fileIndex:       c.fileIndex,
	}
	published.inverse = sync.OnceValue(published.index)
	return published
}

// markUnpublished records why the site lacks the target of a resolved reference. A link gets a
// problem, unless the site can link to the target in the repository.
func (r *resolver) markUnpublished(ref *Reference) {
	switch {
	case ref.Status != Resolved || ref.Asset || ref.Target == r.d:
		return
	case ref.Target != nil && !ref.Target.Published():
		folder, _, _ := strings.Cut(ref.Target.Path, "/")
		ref.UnpublishedReason = "documents in " + folder + " are only checked"
		if ref.Target.hidden == Draft && !ref.Target.InHiddenFolder() {
			ref.UnpublishedReason = "it is a draft"
		} else if ref.Target.isOnlyForAgents() {
			ref.UnpublishedReason = "it has only generated text for coding agents"
		}
		ref.Target = nil
		ref.Problem = NoProblem
		ref.Page = false
	case ref.Link != nil && ref.Target == nil && ref.UnpublishedReason == "":
		ref.UnpublishedReason = "it is a folder without a published README"
	}
	cfg := r.c.Config
	if ref.Link != nil && ref.UnpublishedReason != "" && (cfg.Site.Repository == "" || cfg.GitIgnores(ref.Path)) {
		ref.Problem = NotPublished
	}
}
