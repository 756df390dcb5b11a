package corpus

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"atelier/internal/base/fuzzy"
	"atelier/internal/base/xslices"
	"atelier/internal/parse"
)

// This file resolves the names of selected rules. In prose, a citation is a written id with a letter prefix, such as
// SEC-001 or ES.20. Any other written id needs its domain, as in "style 1.2". A link to a rule is a citation too.

// A selectedIndex finds selected rules. Its keys are in lowercase, except for the prefixes.
type selectedIndex struct {
	byID     map[string][]*Principle
	domains  map[string]*Domain
	byPrefix map[string]*Domain // "SEC" for SEC-001
	// leftOut has the documents that aren't in force, by the ids of their rules.
	leftOut map[string]*Document
	// hasWrittenIDs means that prose can cite a rule.
	hasWrittenIDs bool
}

// letterPrefix matches the ids that start with a letter, except Roman numerals.
var letterPrefix = regexp.MustCompile(`^\pL.*\d|^[A-Z][A-Z0-9]*-[A-Z]`)

func (p *Principle) hasLetterPrefix() bool { return p.HasWrittenID && letterPrefix.MatchString(p.ID()) }

// idSeparators are the characters between the parts of an id.
const idSeparators = ".-_"

// hasDistinctID reports whether the id is meant to be unique in all domains, as SEC-001 is, but not 1.2 or R1.
func (p *Principle) hasDistinctID() bool {
	return p.hasLetterPrefix() && strings.ContainsAny(p.ID(), idSeparators)
}

func (c *Corpus) indexSelected() {
	index := selectedIndex{
		byID:     map[string][]*Principle{},
		domains:  map[string]*Domain{},
		byPrefix: map[string]*Domain{},
		leftOut:  map[string]*Document{},
	}
	for _, d := range c.Documents {
		for _, rule := range d.LeftOut {
			index.leftOut[strings.ToLower(rule.ID)] = d
		}
	}
	for _, d := range xslices.Filter(c.Domains, (*Domain).Selected) {
		index.domains[strings.ToLower(d.Name)] = d
		for _, p := range d.Principles {
			index.byID[p.Anchor()] = append(index.byID[p.Anchor()], p)
			index.hasWrittenIDs = index.hasWrittenIDs || p.HasWrittenID
			if m := parse.ID(p.ID()); m != nil && p.HasWrittenID {
				index.byPrefix[m.Prefix] = d
			}
		}
	}
	for _, same := range index.byID {
		for _, p := range same {
			p.idIsName = len(same) == 1 && p.hasDistinctID()
		}
	}
	c.selected = index
}

// splitSelected splits "style 1.2 Title" and "style/1.2". The domain is nil if the name doesn't start with one.
func (c *Corpus) splitSelected(name string) (d *Domain, id, title string) {
	if end := strings.IndexAny(name, " /"); end > 0 {
		d = cmp.Or(c.domainName[name[:end]], c.selected.domains[strings.ToLower(name[:end])])
		if d != nil {
			name = name[end+1:]
		}
	}
	id, title, _ = strings.Cut(name, " ")
	return d, id, title
}

// lookupSelected finds a selected rule by its id, with or without its domain.
func (c *Corpus) lookupSelected(name string) (LookupResult, error) {
	d, id, title := c.splitSelected(name)
	found := c.selected.byID[strings.ToLower(id)]
	_, _, _, isPrinciple := NumberedName(id, 'P')
	_, _, _, isCore := NumberedName(id, 'C')
	hasOtherMeaning := c.domainName[id] != nil || (isPrinciple && c.UsesFormat()) || (isCore && c.Core != nil)
	if d != nil {
		found = xslices.Filter(found, func(p *Principle) bool { return p.Domain == d })
	}
	switch {
	case len(found) == 0, d == nil && hasOtherMeaning:
		return LookupResult{}, nil
	case len(found) > 1:
		return LookupResult{}, fmt.Errorf("%d domains have a rule %s: choose one, for example %q",
			len(found), id, found[0].Name())
	}
	return LookupResult{Principle: found[0]}, sameTitle(found[0].Name(), found[0].Title, title)
}

// missingSelectedError returns an error if an unknown name has the domain or the prefix of selected rules, or else nil.
func (c *Corpus) missingSelectedError(name string) error {
	d, id, _ := c.splitSelected(name)
	if leftOut := c.selected.leftOut[strings.ToLower(id)]; leftOut != nil && (d == nil || d.Selected()) {
		return fmt.Errorf("%s isn't in force, because %s has the status %s", id, leftOut.Path, leftOut.Status().Stage)
	}
	if m := parse.ID(strings.ToUpper(id)); d == nil && m != nil {
		d = c.selected.byPrefix[m.Prefix]
	}
	if !d.Selected() || len(d.Principles) == 0 {
		return nil
	}
	return fmt.Errorf("%s has no rule %s; the closest is %q", d.Name, id, c.ClosestSelected(name).Name())
}

// ClosestSelected returns the selected rule whose id is most like an unknown name, or nil if no rule is selected.
// If the name starts with a domain, only the rules of that domain count.
func (c *Corpus) ClosestSelected(name string) *Principle {
	named, id, _ := c.splitSelected(name)
	var rules []*Principle
	for _, d := range c.Domains {
		if d.Selected() && (named == nil || named == d) {
			rules = append(rules, d.Principles...)
		}
	}
	ids := xslices.Map(rules, (*Principle).ID)
	if i := slices.Index(ids, fuzzy.Closest(id, ids)); i >= 0 {
		return rules[i]
	}
	return nil
}

// idWord matches a word that may be an id or the name of a domain.
var idWord = regexp.MustCompile(`[\pL\d_]+(?:[./-]+[\pL\d_]+)*`)

// citeSelected adds the citations of selected rules in prose. The parser doesn't know their ids, so a citation
// gets a mention of its own unless the parser has found one in the same place.
func (r *resolver) citeSelected() {
	if !r.c.selected.hasWrittenIDs {
		return
	}
	for _, b := range r.d.Blocks {
		text := b.Prose.Text
		previous := ""
		for _, at := range idWord.FindAllStringIndex(text, -1) {
			word := text[at[0]:at[1]]
			if !strings.HasSuffix(text[:at[0]], previous+" ") {
				previous = ""
			}
			if p := r.citedSelected(previous, word); p != nil {
				r.addSelectedCitation(b, at[0], at[1], p)
			}
			previous = word
		}
	}
}

// citedSelected returns the rule that a word cites, or nil. previous is the word directly before it, or "".
func (r *resolver) citedSelected(previous, word string) *Principle {
	id := strings.ToLower(word)
	same := r.c.selected.byID[id]
	if len(same) == 0 {
		return nil
	}
	if d := r.c.selected.domains[strings.ToLower(previous)]; d != nil && d.byID[id] != nil && d.byID[id].HasWrittenID {
		return d.byID[id]
	}
	p := same[0]
	if own := r.d.Domain; own != nil && own.byID[id] != nil {
		p = own.byID[id]
	} else if len(same) > 1 {
		return nil
	}
	// In atelier's own format, P1 and "billing P1" have another meaning.
	isFormatNumber := !strings.ContainsAny(word, idSeparators) && (r.d.Kind != KindPage || r.c.folder(previous) != "")
	if p.ID() != word || !p.hasLetterPrefix() || isFormatNumber {
		return nil
	}
	return p
}

func (r *resolver) addSelectedCitation(b *parse.Block, start, end int, p *Principle) {
	m := &parse.Mention{Block: b, Start: start, End: end, Span: b.Prose.Span(start, end), Text: b.Prose.Text[start:end]}
	parsed := b.MentionsWithin(start, start+1)
	isParsed := len(parsed) > 0 && parsed[0].End == end
	if isParsed {
		m = parsed[0]
	}
	if r.notCitation(m) {
		return
	}
	ref := &Reference{
		From:      r.d,
		Mention:   m,
		Span:      m.Span,
		Text:      m.Text,
		Kind:      ToPrinciple,
		Role:      r.role(b, nil),
		Status:    Resolved,
		Principle: p,
		Domain:    p.Domain,
		Target:    p.Document,
		Path:      p.Document.Path,
		Anchor:    p.Anchor(),
		Generated: b.Generated,
	}
	if p.Document == r.d && (m.Span == p.NumberSpan || b == p.Section.Block && b.Kind == parse.HeadingBlock) {
		ref.Role = Defines
	}
	_, ref.InLink = b.Prose.InLink(start)
	if isParsed {
		r.d.byMention[m.Index] = ref
	}
	r.d.References = append(r.d.References, ref)
}

// missingSelected resolves an id such as SEC-099, which has the prefix of a domain's rules but isn't one of them.
// The id of a rule that isn't in force is ordinary text, as in "supersedes ADR-003".
func (r *resolver) missingSelected(m *parse.Mention, d *Domain) *Reference {
	id := strings.ToLower(m.Text)
	if m.RangeEnd > 0 || r.notCitation(m) || len(r.c.selected.byID[id]) > 0 || r.c.selected.leftOut[id] != nil {
		return nil
	}
	return &Reference{
		Kind:    ToPrinciple,
		Status:  Dangling,
		Problem: NoAnchor,
		Domain:  d,
		Target:  d.First,
		Path:    d.First.Path,
	}
}

// CitedPrinciple returns the principle that a reference cites, or nil. Unlike [Reference.Principle], it includes
// the selected rule that a link points to. Such a link otherwise behaves like any link to a file or a heading.
func (r *Reference) CitedPrinciple() *Principle {
	if r.Principle != nil || r.Link == nil || r.Target == nil || r.Status != Resolved {
		return r.Principle
	}
	return r.Target.byAnchor[r.Anchor]
}

// SelectedCitedIn returns the selected rules that a block cites or links to, each once, up to [MaxBreaches].
func (d *Document) SelectedCitedIn(b *parse.Block) []*Principle {
	var cited []*Principle
	for _, ref := range d.ReferencesIn(b.Span) {
		if len(cited) == MaxBreaches {
			break
		}
		if p := ref.CitedPrinciple(); p != nil && p.Domain.Selected() && !slices.Contains(cited, p) {
			cited = append(cited, p)
		}
	}
	return cited
}
