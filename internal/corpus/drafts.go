package corpus

import (
	"context"
	"slices"
	"strings"

	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/parse"
)

// A Visibility says how much of a site shows a document.
type Visibility uint8

// The visibilities, from most to least.
const (
	// Listed documents are everywhere.
	Listed Visibility = iota
	// Unsearched documents aren't in the search.
	Unsearched
	// Unlisted documents have a page, which only the links that authors wrote lead to.
	Unlisted
	// Draft documents aren't on the site.
	Draft
)

// Visibility returns what the author chose for the document, usually in its front matter.
func (d *Document) Visibility() Visibility {
	switch {
	case d.Front.Draft, strings.Contains("/"+d.Path, "/_drafts/"):
		return Draft
	case d.Front.Unlisted:
		return Unlisted
	case d.Front.Unsearched:
		return Unsearched
	}
	return Listed
}

// Hiding connects the documents again for a site. hidden returns [Draft] or [Unlisted] for the documents to hide, and
// changes replace the text of some others. The result shares only syntax and files with c.
//
// A hidden document defines nothing, and no list or lookup of the result has it, except [Corpus.Unlisted]. So a page
// or an export can't leak one by forgetting to ask. Links to an unlisted document still resolve.
func (c *Corpus) Hiding(hidden func(*Document) Visibility, changes []source.Change) *Corpus {
	edited := map[string][]byte{}
	for _, change := range changes {
		edited[change.Path] = change.New
	}
	documents := xslices.Map(c.Documents, func(d *Document) *parse.Document {
		if content, isEdited := edited[d.Path]; isEdited {
			return parse.Bytes(d.Path, content)
		}
		return d.Document
	})

	out := newCorpus(c.tree, c.Selection(), documents)
	for _, d := range out.Documents {
		d.hidden = hidden(d)
	}
	out.roadmapDates = c.roadmapDates // a hidden roadmap still decides which links are back-links
	out.findDomains()
	out.defineNames()
	_ = out.resolveReferences(context.Background()) // it fails only if its context ends
	out.dropHidden()
	return out
}

// dropHidden removes the hidden documents from all lists. The references must be resolved.
func (c *Corpus) dropHidden() {
	isListed := func(d *Document) bool { return d.hidden < Unlisted }
	for _, d := range c.Documents {
		if d.hidden == Unlisted && d.Published() {
			c.Unlisted = append(c.Unlisted, d)
		}
		if !isListed(d) {
			delete(c.byPath, d.Path)
		}
	}
	c.Documents = xslices.Filter(c.Documents, isListed)
	for _, domain := range c.Domains {
		domain.Documents = xslices.Filter(domain.Documents, isListed)
	}
}

// WithUnlisted returns all documents that need a page.
func (c *Corpus) WithUnlisted() []*Document { return slices.Concat(c.Documents, c.Unlisted) }
