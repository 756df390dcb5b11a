package corpus

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus/filetree"
	"atelier/internal/parse"
)

// findCore sets the core document, and the other documents that also define core principles.
//
// The file first-principles.md can be the core document in any tree. Another file can only be if principles or the
// matrix cite core principles, because many documents number their headings C1 and C2.
func (c *Corpus) findCore() {
	isCited := slices.ContainsFunc(c.Documents, c.tracesToCores)
	candidates := xslices.Filter(c.Documents, func(d *Document) bool {
		if !definesCores(d) || !c.mayBeCore(d) {
			return false
		}
		if c.collectionFolder(d.Path) != "" && headingsOnlyCite(d) && onlyApplies(d) {
			return false // a guide
		}
		return config.DomainOf(d.Path) != "" || (isCited && numbersCores(d) && !c.liesInDomain(d.Path))
	})
	if len(candidates) == 0 {
		return
	}
	slices.SortStableFunc(candidates, func(a, b *Document) int { return slices.Compare(coreRank(b), coreRank(a)) })
	c.Core = candidates[0]
	c.Core.Kind = KindCore
	c.otherCores = xslices.Filter(candidates[1:], func(d *Document) bool {
		return len(d.Principles) == 0 && (config.DomainOf(d.Path) != "" || !headingsOnlyCite(d))
	})
}

// OtherCores returns the documents that define core principles, although another one is the core document.
func (c *Corpus) OtherCores() []*Document { return c.otherCores }

// CoreFolder returns the folder of the core document. It returns "" if there is no such document, or if it is
// directly in the root or in the folder of a collection.
func (c *Corpus) CoreFolder() string {
	if c.Core == nil {
		return ""
	}
	folder := path.Dir(c.Core.Path)
	isAbove := func(glob string) bool { return strings.HasPrefix(glob, folder+"/*") }
	if folder == "." || (config.DomainOf(c.Core.Path) == "" && slices.ContainsFunc(c.Config.Collections, isAbove)) {
		return ""
	}
	return folder
}

// mayBeCore reports whether the place of a document allows it to define core principles.
func (c *Corpus) mayBeCore(d *Document) bool {
	cfg := c.Config
	onlyCites := filetree.InFolder(d.Path, cfg.Matrix) || filetree.InFolder(d.Path, cfg.Review) ||
		d.Path == cfg.Manifest || d.Path == cfg.Roadmap
	return d.Published() && d.hidden != Unlisted && !onlyCites
}

// tracesToCores reports whether a document names a core principle in the principles of a domain or in the matrix.
func (c *Corpus) tracesToCores(d *Document) bool {
	hasPrinciples := len(d.Principles) > 0 && config.DomainOf(d.Path) != ""
	isMatrix := !c.Config.Plain && filetree.InFolder(d.Path, c.Config.Matrix)
	namesCore := func(m *parse.Mention) bool { return m.Kind == parse.CoreMention }
	return (hasPrinciples || isMatrix) && slices.ContainsFunc(d.Mentions, namesCore)
}

// liesInDomain reports whether a folder above a file has principles. It doesn't need the domains to be known.
func (c *Corpus) liesInDomain(name string) bool {
	for dir := path.Dir(name); dir != "."; dir = path.Dir(dir) {
		if first := c.byPath[config.PrinciplesOf(dir)]; first != nil && len(first.Principles) > 0 {
			return true
		}
	}
	return false
}

// definesCores reports whether most definitions of a document are core principles. A stray "### C4 Diagrams" next
// to principles isn't enough.
func definesCores(d *Document) bool {
	wellFormed := 0
	for _, def := range d.Cores {
		if def.Malformed == "" {
			wellFormed++
		}
	}
	mostlyCores := wellFormed > 0 && wellFormed >= len(d.Principles)
	onlyCores := len(d.Cores) > 0 && len(d.Principles) == 0
	return mostlyCores || onlyCores
}

// numbersCores reports whether the headings of a document start with C1 and C2.
func numbersCores(d *Document) bool {
	return len(d.Cores) > 1 && d.Cores[0].Number == 1 && d.Cores[1].Number == 2
}

// headingsOnlyCite reports whether all core headings have the form of a citation: "C1 Title", and not "C1. Title".
func headingsOnlyCite(d *Document) bool {
	return !slices.ContainsFunc(d.Cores, func(def *parse.Definition) bool {
		separator := d.File.Text[def.NumberSpan.End:max(def.NumberSpan.End, def.TitleSpan.Start)]
		return strings.ContainsAny(separator, ".:—–-)")
	})
}

// coreRank returns the signs that a document is the core document, the strongest first.
func coreRank(d *Document) []int {
	signs := []bool{len(d.Principles) == 0, !headingsOnlyCite(d), config.DomainOf(d.Path) != ""}
	rank := make([]int, len(signs))
	for i, sign := range signs {
		if sign {
			rank[i] = 1
		}
	}
	return append(rank, len(d.Cores))
}

// CoreDomain returns a domain without principles that stands for the core document, or nil. It isn't in Domains.
// Checklists use it for the mistakes outside of domains that breach only core principles.
func (c *Corpus) CoreDomain() *Domain {
	if c.Core == nil {
		return nil
	}
	return c.Core.asDomain
}

func (c *Corpus) newCoreDomain() *Domain {
	d := &Domain{Name: "core", Short: "core", Path: cmp.Or(c.CoreFolder(), "core"), First: c.Core}
	if len(c.Domains) > 0 {
		d.Collection = c.Domains[0].Collection
	}
	return d
}
