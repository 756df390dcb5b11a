package corpus

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus/filetree"
	"atelier/internal/parse"
)

// nameDomains learns the domains that exist only in paths, so that "edge/iot.md" in prose is recognized before edge is
// written. Only the manifest, the roadmap, and the documents in collections count, because other pages have examples.
func (c *Corpus) nameDomains() {
	roots := xslices.Map(c.Config.Collections, filetree.CollectionRoot)
	collections := xslices.Filter(roots, func(root string) bool { return root != "." })
	learn := func(name string) {
		for _, root := range collections {
			rest, ok := strings.CutPrefix(name, root+"/")
			if !ok {
				continue
			}
			domain, _, _ := strings.Cut(rest, "/")
			domain = strings.TrimSuffix(domain, ".md")
			if domain != "" && c.named[domain] == "" && c.domainName[domain] == nil {
				c.named[domain] = root + "/" + domain
			}
		}
	}
	for _, d := range c.Documents {
		if d.Kind != KindManifest && d.Kind != KindRoadmap && !c.inCollection(d.Path) {
			continue
		}
		for _, m := range d.Mentions {
			if m.Kind == parse.PathMention && !m.Block.Generated {
				learn(m.Path)
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(c.planned)) {
		learn(name)
	}
	if c.Manifest != nil {
		for _, row := range c.Manifest.Rows {
			learn(row.Path)
		}
	}
}

// folder returns the folder of an existing or merely referenced domain, or "".
func (c *Corpus) folder(name string) string {
	if d := c.domainName[name]; d != nil {
		return d.Path
	}
	if c.Core != nil && strings.Contains(c.Core.Path, name+"/") && name == path.Base(c.CoreFolder()) {
		return c.CoreFolder()
	}
	return c.named[name]
}

// domainNamed returns the domain with a name, preferring the document's own domain.
func (r *resolver) domainNamed(name string) *Domain {
	if own := r.d.Domain; own != nil && (own.Name == name || own.Short == name) {
		return own
	}
	return r.c.domainName[name]
}

// resolver resolves the references of one document.
type resolver struct {
	c      *Corpus
	d      *Document
	folder string                    // of the document, relative to the repository's root
	scopes map[*parse.Mention]*scope // the domains that the text names for numbers
	// contexts has the domains that each row or section names. They count only if usesContext is set.
	contexts    map[any][]*scope
	usesContext bool
	// budget limits the comparisons that decide whether a name is an anti-pattern.
	budget suggestionBudget
	// searches has one function for each missing target. See [resolver.suggestLater].
	searches map[missingTarget]func() string

	dangling []*Reference // references to missing paths
}

// resolve resolves the references of a document. It reads only the syntax and the definitions of other
// documents, never their references, so all documents can be resolved at once.
func (d *Document) resolve() {
	r := d.newResolver()
	r.document()
	for _, ref := range r.dangling {
		r.suggestPathLater(ref)
	}
}

func (d *Document) newResolver() *resolver {
	c := d.corpus
	return &resolver{
		c:           c,
		d:           d,
		folder:      path.Join(c.Checkout.Folder, path.Dir(d.Path)),
		scopes:      map[*parse.Mention]*scope{},
		contexts:    map[any][]*scope{},
		usesContext: d.usesContext(),
		budget:      budgetPerDocument,
	}
}

// document resolves every mention and link of the document.
func (r *resolver) document() {
	d := r.d
	d.byMention = make([]*Reference, len(d.Mentions))
	if n := len(d.Links) + len(d.LinkDefs) + len(d.HTMLLinks); n > 0 {
		d.byLink = make(map[*parse.Link]*Reference, n)
	}
	most := len(d.Mentions) + len(d.Links) + len(d.LinkDefs) + len(d.HTMLLinks)
	d.References = make([]*Reference, 0, most)
	// Links come first, because a link can name the domain of a citation.
	for _, l := range slices.Concat(usedDefinitions(d.Document), d.Links, d.HTMLLinks) {
		ref := r.link(l)
		ref.Role = InProse
		if l.Block != nil {
			ref.Role = r.role(l.Block, nil)
		}
		d.byLink[l] = ref
		d.References = append(d.References, ref)
	}
	for i, m := range d.Mentions {
		ref := r.mention(m)
		if ref == nil {
			continue
		}
		ref.From = d
		ref.Mention = m
		r.markUnpublished(ref)
		if ref.Span == (source.Span{}) {
			ref.Span = m.Span
			ref.Text = m.Text
		}
		ref.Role = r.role(m.Block, m)
		ref.Generated = m.Block.Generated
		d.byMention[i] = ref
		d.References = append(d.References, ref)
	}
	r.readBareLinks()
	r.readMalformedLinks()
	r.readRequirements()
	d.markLinkTexts()
	slices.SortStableFunc(d.References, func(a, b *Reference) int { return a.Span.Start - b.Span.Start })
	d.readViolations()
}

// readBareLinks resolves the URLs without brackets that name a file of the corpus's own repository.
func (r *resolver) readBareLinks() {
	for _, l := range r.d.BareLinks {
		isGenerated := l.Block != nil && l.Block.Generated
		if name, _ := r.c.repositoryFile(l.Destination); name != "" && !isGenerated {
			r.d.BareURLs = append(r.d.BareURLs, r.link(l))
		}
	}
}

// usedDefinitions returns the link definitions that at least one link uses.
func usedDefinitions(d *parse.Document) []*parse.Link {
	if len(d.LinkDefs) == 0 {
		return nil
	}
	used := map[*parse.Link]bool{}
	for _, l := range d.Links {
		used[l.Definition] = true
	}
	return slices.DeleteFunc(slices.Clone(d.LinkDefs), func(def *parse.Link) bool { return !used[def] })
}

// role says what a reference in a block is for.
func (r *resolver) role(b *parse.Block, m *parse.Mention) Role {
	switch {
	case m != nil && ((m.Definition && r.defines(m)) || r.c.defining[m] != nil):
		return Defines
	case b.Header:
		return InHeader
	case b.Kind == parse.HeadingBlock:
		return InHeading
	case b.Table != nil:
		return r.d.roleOf(b.Table)
	case b.Relation:
		return InRelation
	}
	return InProse
}

// defines reports whether this document may define the mention. Elsewhere, such a heading is a
// citation.
func (r *resolver) defines(m *parse.Mention) bool {
	if m.Kind == parse.CoreMention {
		return r.d == r.c.Core
	}
	return r.d.Kind == KindFirstPrinciples
}

func (r *resolver) mention(m *parse.Mention) *Reference {
	if r.d.inFormerNames(m.Block) {
		return nil
	}
	switch m.Kind {
	case parse.PrincipleMention:
		return r.principle(m)
	case parse.CoreMention:
		return r.core(m)
	case parse.PathMention:
		return r.path(m)
	case parse.BareMention:
		return r.bare(m)
	case parse.BarePattern:
		return r.barePattern(m)
	case parse.IDMention:
		return r.id(m)
	case parse.SlugMention:
		return r.slug(m)
	}
	return nil
}

// strict reports whether a known title follows a number, or whether the number is in a place for citations,
// such as a header.
func (r *resolver) strict(m *parse.Mention, titles []title) bool {
	if c := claim(m, titles); c != nil && c.Of != 0 {
		return true
	}
	b := m.Block
	switch r.role(b, nil) {
	case InHeader, InHeading:
		return true
	case InViolation:
		return b.Column != 0
	case InTrace:
		return r.d.listsTrace(b)
	case InRelation:
		return !m.InParentheses
	}
	return false
}

// isPhase reports whether a number names a phase of the roadmap, and not a principle. Examples are "v0.4 P2",
// "P2 ATELIER-110", and a bare "P2" in the manifest.
func (r *resolver) isPhase(m *parse.Mention, s *scope) bool {
	if m.Phase == parse.CertainPhase {
		return true
	}
	if m.Phase == parse.BeforeID {
		prefix := r.d.Mentions[m.Index+1].Prefix
		kind, registered := r.c.prefixes[prefix]
		if kind == Requirements || (!registered && requirementPrefixes[prefix]) {
			return true
		}
	}
	return (r.d.Kind == KindManifest || r.d.Kind == KindRoadmap) && !r.citesInPlan(m, s)
}

// citesInPlan reports whether a number in the manifest or the roadmap is a principle. It needs
// the plain form "billing P2", because "Billing P2" and "P2 of billing" can name a phase there.
func (r *resolver) citesInPlan(m *parse.Mention, s *scope) bool {
	if s == nil || s.byPath {
		return false
	}
	if s.name != "" {
		return s.isPlain(m)
	}
	previous, _ := r.previousCitation(m)
	return previous != nil
}

func (r *resolver) principle(m *parse.Mention) *Reference {
	s := r.scopeOf(m)
	if r.isPhase(m, s) {
		r.d.Phases = append(r.d.Phases, m)
		return nil
	}
	if r.notCitation(m) {
		return nil
	}
	switch {
	case s != nil && (s.name != "" || s.byPath):
	case r.d.Domain == nil:
		s = r.impliedScope(m, s)
	default:
		s = cmp.Or(r.scopeInSentence(m), s)
	}
	ref := &Reference{Kind: ToPrinciple, scope: s}
	domain := r.d.Domain
	if s == nil && domain != nil {
		ref.Alternative = r.alternative(m)
	} else if s != nil && r.d.Kind == KindGuide {
		ref.Alternative = r.alternativeInGuide(m, s)
	}
	if s != nil {
		r.scopes[m] = s
		domain = s.domain
		if s.name != "" && s.start < m.Start {
			ref.Span = source.Span{Start: s.span.Start, End: m.Span.End}
			ref.Text = m.Block.Prose.Text[s.start:m.End]
		}
		if domain == nil {
			if !r.citesUndefined(m, s) {
				return nil
			}
			ref.Path = s.path
			ref.Status = Unregistered
			if r.c.Plans(ref.Path) {
				ref.Status = Planned
			}
			return ref
		}
	}
	if domain == nil || len(domain.Principles) == 0 {
		return nil
	}
	ref.Domain = domain
	ref.Target = domain.First
	ref.Path = domain.First.Path
	if p := domain.Principle(m.Number); p != nil {
		ref.Principle = p
		ref.Status = Resolved
		ref.Anchor = p.Anchor()
		return ref
	}
	isKnown := ref.Alternative != nil || r.c.Retired(domain, m.Number) != nil
	if !isKnown && !r.citesUndefined(m, s) {
		return nil
	}
	ref.Status = Dangling
	ref.Problem = NoAnchor
	return ref
}

func (r *resolver) core(m *parse.Mention) *Reference {
	if !r.c.HasCores || r.notCitation(m) {
		return nil
	}
	ref := &Reference{Kind: ToCore}
	if r.c.Core == nil {
		ref.Status = Unregistered
		return ref
	}
	ref.Target = r.c.Core
	ref.Path = r.c.Core.Path
	if core := r.c.CoreByNumber(m.Number); core != nil {
		ref.Core = core
		ref.Status = Resolved
		ref.Anchor = core.Anchor()
		return ref
	}
	cited := (r.d.Kind != KindPage || r.d.CitesPrinciples()) && m.Number <= maxProseNumber
	if !cited && !r.strict(m, r.c.Core.titles) {
		return nil
	}
	ref.Status = Dangling
	ref.Problem = NoAnchor
	return ref
}

// slug resolves a hyphenated name. An unknown one is plain text, unless it seems to mean an anti-pattern. For
// example, `api-offset-pagng` is a typo of a registered id, but `api-gateway` counts only if the text calls it an
// anti-pattern.
func (r *resolver) slug(m *parse.Mention) *Reference {
	if a := r.c.antiByID[m.Text]; a != nil {
		return &Reference{
			Kind:        ToAntiPattern,
			AntiPattern: a,
			Status:      Resolved,
			Target:      a.Document,
			Path:        a.Document.Path,
			Anchor:      a.ID,
		}
	}
	isFormer := r.c.former.byName[Name{Kind: ItemName, ID: m.Text}] != nil
	if isFormer && r.c.antiByID[r.c.CurrentItemID(m.Text)] != nil {
		return &Reference{Kind: ToAntiPattern, Status: Dangling, Problem: NoTarget}
	}
	renamed := r.c.withOtherDomain(m.Text)
	isPrefix := func(name string) bool { return r.c.folder(name) != "" || r.c.antiPrefixes[name] }
	if renamed == "" && slugPrefix(m.Text, isPrefix) == "" {
		return nil
	}
	spoken := calledAntiPattern(m)
	if len(r.c.AntiPatterns) == 0 {
		if !spoken {
			return nil
		}
		return &Reference{Kind: ToAntiPattern, Status: Unregistered}
	}
	near := ""
	found := false
	maySearch := r.budget.spend(len(r.c.AntiPatterns))
	if maySearch {
		near, found = r.c.nearestAntiPattern(m.Text)
	}
	if !found && !spoken && renamed == "" {
		return nil
	}
	return &Reference{Kind: ToAntiPattern, Status: Dangling, Problem: NoTarget, Correction: cmp.Or(near, renamed)}
}
