package corpus

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/internal/base/fuzzy"
	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus/filetree"
	"atelier/internal/parse"
)

// The setting "principles" selects rules in documents that don't have atelier's own format. The rules become
// ordinary principles, and their documents stay pages, so no check rule of the format applies to them.

// A selection collects the rules of all selectors, because a rule ends where the next one starts.
type selection struct {
	c     *Corpus
	rules map[*Document][]selectedRule
}

type selectedRule struct {
	*parse.Candidate
	domain   *Domain
	selector *config.Selector
	paths    []string
}

func newSelection(c *Corpus) *selection {
	return &selection{c: c, rules: map[*Document][]selectedRule{}}
}

// Selectable reports whether a selector can read the document. That excludes the documents of atelier's own format.
func (d *Document) Selectable() bool {
	isPage := d.Kind == KindPage || d.Kind == KindRegister
	isListed := d.hidden < Unlisted && !d.InHiddenFolder()
	return isPage && isListed && (d.Domain == nil || d.Domain.Selected())
}

// IsOrdinaryPage reports whether the path of a document rules out that it has principles, violations, or ids. Unlike
// its kind, this also holds for a document that couldn't be read.
func (d *Document) IsOrdinaryPage() bool {
	cfg := d.corpus.Config
	inFormat := d.Domain != nil || config.DomainOf(d.Path) != "" || (!cfg.Plain && d.corpus.inCollection(d.Path))
	inGeneratedFolder := filetree.InFolder(d.Path, cfg.Review) || filetree.InFolder(d.Path, cfg.Matrix)
	return d.Kind == KindPage && !inFormat && !inGeneratedFolder && !d.corpus.hasSelector(d.Path)
}

// hasSelector reports whether an entry of the setting "principles" names a file.
func (c *Corpus) hasSelector(name string) bool {
	return slices.ContainsFunc(c.Config.Principles, func(s config.Selector) bool { return s.Matches(name) })
}

// selectPrinciples applies the setting "principles". The domains in atelier's own format must be known.
func (c *Corpus) selectPrinciples() {
	type match struct {
		selector *config.Selector
		document *Document
		rules    []*parse.Candidate
		place    string
	}
	var matches []match
	// A domain is named by its whole path if another one has the same last element.
	lastPlace := map[string]string{}
	isShared := map[string]bool{}
	c.leftOut = map[string]*Document{}
	for i := range c.Config.Principles {
		selector := &c.Config.Principles[i]
		documents := xslices.Filter(c.Documents, func(d *Document) bool {
			return d.Selectable() && selector.Matches(d.Path)
		})
		hasRules := false
		for _, d := range documents {
			rules := Select(d.Document, selector)
			if len(rules) == 0 {
				continue
			}
			hasRules = true
			place := domainPlace(selector, d.Path)
			if !d.Status().InForce() {
				d.LeftOut = append(d.LeftOut, rules...)
				c.leftOut[asDomainName.Replace(place)] = d
				c.leftOut[asDomainName.Replace(path.Base(place))] = d
				continue
			}
			matches = append(matches, match{selector, d, rules, place})
			name := strings.ToLower(path.Base(place))
			isShared[name] = isShared[name] || cmp.Or(lastPlace[name], place) != place
			lastPlace[name] = place
		}
		c.checkSelector(selector, documents, hasRules)
	}
	s := newSelection(c)
	for _, m := range matches {
		name := path.Base(m.place)
		owner := c.domainName[name]
		isAmbiguous := m.selector.Domain == "" && isShared[strings.ToLower(name)]
		if isAmbiguous || (owner != nil && !owner.Selected()) {
			name = m.place
		}
		name = asDomainName.Replace(name)
		if owner := c.domainName[name]; owner != nil && !owner.Selected() {
			name += "-rules"
		}
		s.add(name, m.place, m.selector, m.document, m.rules)
	}
	s.finish()
	s.reportSharedIDs()
}

var asDomainName = strings.NewReplacer("/", "-", " ", "-")

// LeftOutOf returns a document that would belong to the domain with a name if it were in force, or nil.
func (c *Corpus) LeftOutOf(domain string) *Document { return c.leftOut[domain] }

// domainPlace returns the [Domain.Path] for the rules of a file. Its last element is the name of the domain.
//
// For example, it is standards/api for standards/api.md and for standards/api/README.md. It is also the folder if each
// file is one rule, or if only the folder varies in the glob, as in domains/*/rules.md.
func domainPlace(s *config.Selector, file string) string {
	folder := path.Dir(file)
	stem := source.TrimMarkdownExt(file)
	onlyFolderVaries := slices.ContainsFunc(s.Included(), func(glob string) bool {
		return glob != file && path.Base(glob) == path.Base(file) && config.Match([]string{glob}, file)
	})
	switch {
	case s.Domain != "":
		return path.Join(folder, s.Domain)
	case folder == "." && s.Each == "file":
		return "principles" // the root has no name
	case folder != "." && (s.Each == "file" || describesFolder(file) || onlyFolderVaries):
		return folder
	}
	return stem
}

func describesFolder(file string) bool { return source.IndexName(file) != "" }

// Select returns the rules that a selector finds in a document. It ignores the selector's files, and the status of the
// document.
func Select(d *parse.Document, s *config.Selector) []*parse.Candidate {
	under := sectionsNamed(d, s.Under)
	skipped := sectionsNamed(d, s.Skip)
	return xslices.Filter(d.Candidates(s.Each), func(c *parse.Candidate) bool {
		section := c.Section.Block.Section
		return c.Has(s.With) && (len(s.Under) == 0 || under[section]) && !skipped[section]
	})
}

// sectionsNamed returns the sections with one of the headings, and their subsections.
func sectionsNamed(d *parse.Document, names []string) map[*parse.Section]bool {
	if len(names) == 0 {
		return nil
	}
	wanted := map[string]bool{}
	for _, name := range names {
		wanted[headingKey(name)] = true
	}
	isWanted := func(name string) bool { return wanted[headingKey(name)] }
	sections := map[*parse.Section]bool{}
	for _, s := range d.Sections {
		sections[s] = sections[s.Parent] || slices.ContainsFunc(s.HeadingNames(), isWanted)
	}
	return sections
}

func headingKey(name string) string {
	return strings.ToLower(plaintext.OneLine(strings.ReplaceAll(name, "`", "")))
}

// add records the rules of one selector in one document, and creates their domain if it is new.
func (s *selection) add(name, place string, selector *config.Selector, d *Document, rules []*parse.Candidate) {
	domain := s.c.domainName[name]
	if !domain.Selected() {
		domain = &Domain{Name: name, Short: name, Path: place, First: d, byID: map[string]*Principle{}}
		s.c.Domains = append(s.c.Domains, domain)
		s.c.domainName[name] = domain
	}
	if !slices.Contains(domain.Documents, d) {
		domain.Documents = append(domain.Documents, d)
	}
	d.Domain = cmp.Or(d.Domain, domain)
	exact := config.Selector{Each: selector.Each, With: selector.With, Under: selector.Under, Skip: selector.Skip}
	exact.Paths = selector.Paths
	i := slices.IndexFunc(domain.Selectors, func(other config.Selector) bool {
		sameSections := slices.Equal(other.Under, exact.Under) && slices.Equal(other.Skip, exact.Skip)
		sameForm := other.Each == exact.Each && other.With == exact.With
		return sameForm && sameSections && slices.Equal(other.Paths, exact.Paths)
	})
	if i < 0 {
		i = len(domain.Selectors)
		domain.Selectors = append(domain.Selectors, exact)
	}
	domain.Selectors[i].Files = append(domain.Selectors[i].Files, d.Path)
	paths := selector.Paths
	if len(paths) == 0 {
		paths = d.validPaths()
	}
	for _, rule := range rules {
		s.rules[d] = append(s.rules[d], selectedRule{rule, domain, selector, paths})
	}
}

// finish turns the rules into principles, in the order of the paths and offsets.
func (s *selection) finish() {
	for _, d := range s.c.Documents {
		rules := s.rules[d]
		slices.SortStableFunc(rules, func(a, b selectedRule) int { return a.Start - b.Start })
		rules = s.withoutRepeats(d, rules)
		for i, rule := range rules {
			if i+1 < len(rules) {
				rule.Statement.End = max(rule.Statement.Start, min(rule.Statement.End, rules[i+1].Start))
			}
			d.addSelected(rule)
		}
	}
	for _, domain := range s.c.Domains {
		if domain.Selected() {
			s.assignIDs(domain)
		}
	}
}

// reportSharedIDs warns about an id such as SEC-001 in two domains. It then names neither rule without its domain.
func (s *selection) reportSharedIDs() {
	firstWith := map[string]*Principle{}
	for _, d := range s.c.Documents {
		for _, p := range xslices.Filter(d.Selected, (*Principle).hasDistinctID) {
			first := cmp.Or(firstWith[p.Anchor()], p)
			firstWith[p.Anchor()] = first
			if first.Domain != p.Domain {
				problem := s.c.duplicateID(p, first)
				problem.Say("%s also has a rule with the id %s", first.Document.Path, p.ID())
				problem.Severity = diag.Warning
			}
		}
	}
}

// duplicateID starts the finding for a rule that has the id of an earlier one.
func (c *Corpus) duplicateID(p, first *Principle) *diag.Diagnostic {
	return c.selectionProblem("principle/duplicate-id", p.Document.File, p.idSpan(), p.ID()).
		Help("give one of them another id, or leave it out with files or skip in %s", config.FileName).
		See(first.Document.File, first.idSpan(), "the other rule")
}

// withoutRepeats drops the rules that an earlier selector has selected, and reports the first one.
func (s *selection) withoutRepeats(d *Document, rules []selectedRule) []selectedRule {
	var kept []selectedRule
	first := map[*parse.Block]*config.Selector{}
	for i, rule := range rules {
		other := first[rule.Section.Block]
		if other == nil {
			first[rule.Section.Block] = rule.selector
			kept = append(kept, rule)
		} else if isFirstRepeat := len(kept) == i; isFirstRepeat {
			settings, _ := s.c.Config.Location("principles")
			s.c.selectorProblem(rule.selector, rule.selector.Each).
				Say("two entries select the rule “%s”", plaintext.Shorten(rule.Title, 80)).
				Help("narrow one of them with files, under, or skip").
				See(settings, other.Place(other.Each), "the other entry").
				See(d.File, rule.TitleSpan, "the rule")
		}
	}
	return kept
}

func (d *Document) addSelected(rule selectedRule) {
	p := &Principle{Domain: rule.domain, Document: d, Definition: &rule.Definition, HasWrittenID: rule.HasID}
	p.Introduction = rule.Introduction
	p.Form = rule.selector.Each
	p.paths = rule.paths
	p.Domain.Principles = append(p.Domain.Principles, p)
	p.Number = len(p.Domain.Principles)
	d.Selected = append(d.Selected, p)
	if d.byAnchor == nil {
		d.byAnchor = map[string]*Principle{}
	}
	if rule.ExplicitAnchor != "" {
		d.byAnchor[rule.ExplicitAnchor] = p
	}
	if isHeading := rule.Section.Level > 0; isHeading {
		d.byAnchor[rule.Section.Anchor] = p
	}
	if rule.selector.Each == "file" {
		d.byAnchor[""] = p
	}
}

// assignIDs makes the ids of a domain unique. Written ids choose first, and repeats get "-1" and "-2".
func (s *selection) assignIDs(d *Domain) {
	written := xslices.Filter(d.Principles, func(p *Principle) bool { return p.HasWrittenID })
	derived := xslices.Filter(d.Principles, func(p *Principle) bool { return !p.HasWrittenID })
	repeats := map[*Principle]int{}
	for _, p := range slices.Concat(written, derived) {
		first := d.byID[p.Anchor()]
		if first != nil && p.HasWrittenID {
			s.c.duplicateID(p, first).Say("two rules of %s have the id %s", d.Name, p.ID())
		}
		for id := p.ID(); d.byID[p.Anchor()] != nil; {
			repeats[first]++
			p.Definition.ID = id + "-" + strconv.Itoa(repeats[first])
		}
		d.byID[p.Anchor()] = p
	}
}

// idSpan returns the place of a selected rule's id, or else of its title.
func (p *Principle) idSpan() source.Span { return cmp.Or(p.NumberSpan, p.TitleSpan) }

func (c *Corpus) selectionProblem(rule string, file *source.File, span source.Span, target string) *diag.Diagnostic {
	problem := diag.At(file, span, target)
	problem.Rule = rule
	c.selectionProblems = append(c.selectionProblems, problem)
	return problem
}

// selectorProblem starts a finding at a value of a selector.
func (c *Corpus) selectorProblem(s *config.Selector, value string) *diag.Diagnostic {
	settings, _ := c.Config.Location("principles")
	return c.selectionProblem("principle/wrong-entry", settings, s.Place(value), value)
}

// checkSelector reports the globs and headings that match nothing. Without those, it reports a selector without rules.
func (c *Corpus) checkSelector(s *config.Selector, documents []*Document, hasRules bool) {
	before := len(c.selectionProblems)
	for _, glob := range s.Included() {
		matches := func(d *Document) bool { return config.MatchDocument([]string{glob}, d.Path) }
		if !slices.ContainsFunc(documents, matches) {
			c.selectorProblem(s, glob).Say("“%s” matches no document", glob).
				Help("correct the glob; it can't select ignored or hidden files, or those in atelier's own format")
		}
	}
	if len(c.selectionProblems) == before {
		c.checkHeadingNames(s, documents)
	}
	if len(c.selectionProblems) == before && !hasRules {
		c.selectorProblem(s, s.Each).
			Say("this entry selects no rule in %s", plaintext.Count(len(documents), "file")).
			Help("%s", otherForms(s, documents))
	}
}

func (c *Corpus) checkHeadingNames(s *config.Selector, documents []*Document) {
	const maxReported = 10 // each one is compared with all headings
	missing := slices.Concat(s.Under, s.Skip)
	if len(missing) == 0 {
		return
	}
	var headings []string
	known := map[string]bool{}
	for _, d := range documents {
		for _, section := range d.Sections {
			for _, name := range section.HeadingNames() {
				headings = append(headings, name)
				known[headingKey(name)] = true
			}
		}
	}
	missing = slices.DeleteFunc(missing, func(name string) bool { return known[headingKey(name)] })
	for _, name := range missing[:min(len(missing), maxReported)] {
		problem := c.selectorProblem(s, name).Say("the files of this entry have no heading “%s”", name)
		if nearest := fuzzy.Closest(name, headings); nearest != "" {
			problem.Help("correct or remove the name; the nearest heading is “%s”", nearest)
		} else {
			problem.Help("remove the name")
		}
	}
}

// otherForms says how many rules a selector would find with each form, but without its filter.
func otherForms(s *config.Selector, documents []*Document) string {
	var counts []string
	for _, form := range config.Forms {
		n := 0
		for _, d := range documents {
			n += len(Select(d.Document, &config.Selector{Each: form, Under: s.Under, Skip: s.Skip}))
		}
		if n > 0 {
			counts = append(counts, fmt.Sprintf("%d for %s", n, form))
		}
	}
	if len(counts) == 0 {
		return "change “under” or “skip”, because they leave nothing to select"
	}
	return "change “each” or “with”; without “with”, the count is " + plaintext.List(counts, "and")
}

// RequireFormat returns an error for a domain of selected rules, which commands can't add to, number, or rename.
// It returns nil for a nil domain.
func (d *Domain) RequireFormat() error {
	if !d.Selected() {
		return nil
	}
	return fmt.Errorf("the rules of %s have your own form, which this command can't write; edit %s or the setting "+
		"“principles” by hand", d.Name, d.First.Path)
}

// IsOneDocument reports whether a domain of selected rules stands for its only document, and not for a folder that
// happens to have one.
func (d *Domain) IsOneDocument() bool {
	file := d.First.Path
	isNamed := path.Dir(d.Path) == path.Dir(file) && d.Selectors[0].Each != "file"
	isStem := d.Path == source.TrimMarkdownExt(file)
	return len(d.Documents) == 1 && (isNamed || isStem || (d.Path == path.Dir(file) && describesFolder(file)))
}

// Caption returns the headings that enclose a selected rule, as in "Mistakes › Threads", or "". The title of the
// document doesn't count if it is also the title of the domain.
func (p *Principle) Caption() string {
	const maxLength = 200 // bytes per heading, because many rules may repeat it
	if !p.Domain.Selected() {
		return ""
	}
	var headings []string
	for s := p.Section.Parent; s != nil; s = s.Parent {
		if s.Title != "" && (s.Parent != nil || s.Title != p.Domain.Title()) {
			headings = append(headings, plaintext.Shorten(s.Title, maxLength))
		}
	}
	slices.Reverse(headings)
	return strings.Join(headings, " › ")
}

// Context returns the caption and the introduction of a selected rule on one line, or "".
func (p *Principle) Context() string {
	caption := p.Caption()
	if caption == "" || p.Introduction.Text == "" {
		return caption + p.Introduction.Text
	}
	return caption + " › " + p.Introduction.Text
}
