package corpus

import (
	"cmp"
	"math"
	"path"
	"slices"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/corpus/filetree"
)

// findDomains sets the kind and domain of every document.
func (c *Corpus) findDomains() {
	c.findCore()
	hasPrinciples := slices.ContainsFunc(c.Documents, func(d *Document) bool {
		return config.DomainOf(d.Path) != "" && len(d.Principles) > 0
	})
	isOtherCore := map[*Document]bool{}
	for _, d := range c.otherCores {
		isOtherCore[d] = true
	}
	for _, d := range c.Documents {
		dir := config.DomainOf(d.Path)
		if dir == "" || !c.inCollection(d.Path) || !d.Published() || d.hidden == Unlisted {
			continue
		}
		isGuide := hasPrinciples && c.collectionFolder(d.Path) != "" && onlyApplies(d)
		if d == c.Core || isGuide || isOtherCore[d] {
			continue
		}
		domain := &Domain{
			Path:       dir,
			Collection: c.collectionOf(d.Path),
			First:      d,
			byNumber:   map[int]*Principle{},
		}
		withinCollection := strings.TrimPrefix(strings.TrimPrefix(dir, domain.Collection), "/")
		domain.Name = cmp.Or(withinCollection, path.Base(dir))
		if domain.Name == "." {
			domain.Name = "principles" // the root has no name
		}
		domain.Short = path.Base(domain.Name)
		c.Domains = append(c.Domains, domain)
		c.domainPath[dir] = domain
		c.domainName[domain.Name] = cmp.Or(c.domainName[domain.Name], domain)
	}
	for _, d := range c.Documents {
		switch {
		case d.Path == c.Config.Roadmap && d.hidden < Unlisted: // it may be in a hidden folder
			d.Kind = KindRoadmap
		case d == c.Core, !d.Published(), isOtherCore[d]:
		case d.hidden == Unlisted && !c.inCollection(d.Path):
		case d.Path == c.Config.Manifest, d.Path == c.Config.FormerNamesFile() && hasFormerNames(d):
			d.Kind = KindManifest
		case c.inCollection(d.Path) && path.Dir(d.Path) == c.CoreFolder():
		case c.inCollection(d.Path):
			domain := c.enclosingDomain(path.Dir(d.Path))
			if domain != nil {
				domain.add(d)
			} else if c.isGuide(d) {
				d.Kind = KindGuide
			}
		case len(d.Markers) > 0 || strings.HasPrefix(d.Path, c.Config.Matrix+"/"):
			d.Kind = KindGenerated
		}
	}
	// The full name of a domain takes precedence over the short name of another.
	for _, d := range c.Domains {
		c.domainName[d.Short] = cmp.Or(c.domainName[d.Short], d)
	}
}

// add makes a document part of the domain.
func (d *Domain) add(document *Document) {
	document.Domain = d
	d.Documents = append(d.Documents, document)
	switch {
	case document == d.First:
		document.Kind = KindFirstPrinciples
	case !strings.EqualFold(path.Base(document.Path), "README.md"):
		document.Kind = KindDerived
	}
}

// enclosingDomain returns the innermost domain that contains dir, or nil.
func (c *Corpus) enclosingDomain(dir string) *Domain {
	for dir != "." && dir != "/" {
		if d := c.domainPath[dir]; d != nil {
			return d
		}
		dir = path.Dir(dir)
	}
	return c.domainPath["."]
}

func (c *Corpus) inCollection(name string) bool {
	return config.MatchDocument(c.Config.Collections, name)
}

// collectionOf returns the folder of a path's collection. If the glob starts with a wildcard, that
// is the parent of the domain's folder.
func (c *Corpus) collectionOf(name string) string {
	for _, glob := range c.Config.Collections {
		if !config.MatchDocument([]string{glob}, name) {
			continue
		}
		if root := filetree.CollectionRoot(glob); root != "." {
			return root
		}
		return path.Dir(path.Dir(name))
	}
	return "."
}

// orderDomains sorts domains, and the documents in each, by the manifest.
func (c *Corpus) orderDomains() {
	place := func(d *Document) int {
		if d.Row == nil {
			return math.MaxInt
		}
		return d.Row.Place
	}
	slices.SortStableFunc(c.Domains, func(a, b *Domain) int {
		return cmp.Or(cmp.Compare(place(a.First), place(b.First)), cmp.Compare(a.Path, b.Path))
	})
	for _, d := range c.Domains {
		for _, name := range slices.Compact([]string{d.Name, d.Short}) {
			c.sameName[name] = append(c.sameName[name], d)
		}
		slices.SortStableFunc(d.Documents, func(a, b *Document) int { return cmp.Compare(place(a), place(b)) })
		if i := slices.Index(d.Documents, d.First); i > 0 {
			others := slices.Delete(d.Documents, i, i+1)
			d.Documents = slices.Insert(others, 0, d.First)
		}
	}
}

// readPrinciples reads the principles of the domain and their traces. Of two principles with one number,
// the first one gets the citations and the trace.
func (d *Domain) readPrinciples() {
	for _, def := range d.First.Principles {
		p := &Principle{Domain: d, Document: d.First, Definition: def, InProse: CoreNumbers(def.Section.DerivesFrom)}
		d.Principles = append(d.Principles, p)
		if d.byNumber[def.Number] != nil {
			continue
		}
		d.byNumber[def.Number] = p
		d.First.titles = addTitle(d.First.titles, def)
		if table := d.First.TraceTable; table != nil {
			p.Trace = table.byNumber[def.Number]
		}
	}
}
