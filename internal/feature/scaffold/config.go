package scaffold

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/plaintext"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// PlainConfig is the smallest atelier.yaml for a folder of plain Markdown.
const PlainConfig = `# Check all Markdown files, except those of a separate corpus in a subfolder.
pages: "**/*.md"
`

// A Proposal is one way to read the rules in some documents.
type Proposal struct {
	// Selector has no files.
	Selector config.Selector
	// Paths has the documents with at least one rule, also those that aren't in force.
	Paths []string
	// Titles has the title of each rule in force, and FilesInForce is the number of their documents.
	Titles       []string
	FilesInForce int
	// Excluded has the documents in which the selector would find only names, data, or a table of contents.
	Excluded []string
	// IsFallback means that each file is one rule only because the best form misses most of the documents.
	IsFallback bool

	score float64
	// coversMost means that the rules have most of the text, or that most documents have marked rules.
	coversMost bool
}

// Propose tries each form and filter on some documents. It returns those that select rules, the best one first.
// Of several that select the same rules, it keeps the first.
//
// For a folder, the first one must also cover most of it. Its form loses the filter, or else becomes "file".
func Propose(documents []*corpus.Document, isFolder bool) []Proposal {
	var proposals []Proposal
	for _, form := range config.Forms {
		candidates := xslices.Map(documents, func(d *corpus.Document) []*parse.Candidate { return d.Candidates(form) })
		for _, filter := range append(slices.Clone(config.Filters), "") {
			if p := try(config.Selector{Each: form, With: filter}, documents, candidates); len(p.Paths) > 0 {
				proposals = append(proposals, p)
			}
		}
	}
	slices.SortStableFunc(proposals, func(a, b Proposal) int { return cmp.Compare(b.score, a.score) })
	if isFolder && len(documents) > 1 && len(proposals) > 0 {
		proposals = coveringFirst(proposals)
	}
	var distinct []Proposal
	for _, p := range proposals {
		if !slices.ContainsFunc(distinct, func(better Proposal) bool { return slices.Equal(better.Titles, p.Titles) }) {
			distinct = append(distinct, p)
		}
	}
	return distinct
}

// try applies a selector to the candidates of each document. Documents that aren't in force count for the score,
// because they have the same form as the others.
func try(s config.Selector, documents []*corpus.Document, candidates [][]*parse.Candidate) Proposal {
	p := Proposal{Selector: s}
	var rules []*parse.Candidate
	var total Tally
	for i, d := range documents {
		selected := xslices.Filter(candidates[i], func(c *parse.Candidate) bool { return c.Has(s.With) })
		isData := isText(s.Each) && !mostlySentences(selected)
		isIndex := s.Each == "file" && s.With == "" && isTableOfContents(d)
		if len(documents) > 1 && (isData || isIndex) {
			p.Excluded = append(p.Excluded, d.Path)
			selected = nil
		}
		total.add(tallyFile(d, xslices.Map(selected, func(c *parse.Candidate) *parse.Definition {
			return &c.Definition
		})))
		if len(selected) == 0 {
			continue
		}
		rules = append(rules, selected...)
		p.Paths = append(p.Paths, d.Path)
		if d.Status().InForce() {
			p.Titles = append(p.Titles, xslices.Map(selected, func(c *parse.Candidate) string { return c.Title })...)
			p.FilesInForce++
		}
	}
	p.score = score(s, rules)
	// An author who marks the rules means the other text as explanation.
	p.coversMost = total.Percent() > 50 || (isMarked(s) && 2*len(p.Paths) > len(documents))
	return p
}

// coveringFirst puts a proposal first that covers most of the documents. It has the best one's form, or else "file".
func coveringFirst(proposals []Proposal) []Proposal {
	best := proposals[0].Selector.Each
	for _, form := range []string{best, "file"} {
		i := slices.IndexFunc(proposals, func(p Proposal) bool { return p.Selector.Each == form && p.coversMost })
		if i >= 0 {
			proposals[i].IsFallback = form != best
			return slices.Concat(proposals[i:i+1], proposals[:i], proposals[i+1:])
		}
	}
	return proposals
}

// isTableOfContents reports whether most paragraphs and items of a document are only links to other parts.
func isTableOfContents(d *corpus.Document) bool {
	paragraphs := xslices.Filter(d.Blocks, func(b *parse.Block) bool { return b.Kind == parse.ParagraphBlock })
	return 2*len(xslices.Filter(paragraphs, (*parse.Block).IsContentsEntry)) > len(paragraphs)
}

// score is the number of parts that look like rules, times their share of all parts. Ids and requirement words
// count more, because authors use them to mark rules. So do headings and files, which contain the smaller forms.
func score(s config.Selector, rules []*parse.Candidate) float64 {
	isText := isText(s.Each)
	isMarked := isMarked(s)
	repeats := map[string]int{}
	for _, c := range rules {
		repeats[c.Title]++
	}
	likely := 0.0
	for _, c := range rules {
		switch {
		case repeats[c.Title] > 2, isText && isOnlyLink(c): // a part of each rule, or further reading
		case readsAsOrder(c.Title), s.With == "must", s.With == "id" && c.ID[0] > '9':
			likely++
		case isMarked, !isText:
			likely += 0.5 // perhaps only the name of a section
		}
	}
	weight := 1.0
	if isMarked {
		weight *= 4
	}
	if !isText {
		weight *= 2
	}
	if s.Each == "file" && len(rules) > 1 {
		weight *= 1.01 // if each file has one heading, the files make one domain instead of many
	}
	return weight * likely * likely / float64(max(1, len(rules)))
}

func isMarked(s config.Selector) bool { return s.With == "id" || s.With == "must" }

func isText(form string) bool { return form == "item" || form == "paragraph" || form == "row" }

// mostlySentences tells rules from a list of names, such as a table of algorithms in an appendix.
func mostlySentences(parts []*parse.Candidate) bool {
	const minWords = 5
	sentences := xslices.Filter(parts, func(c *parse.Candidate) bool {
		return readsAsOrder(c.Title) || len(strings.Fields(c.Title)) >= minWords
	})
	return 2*len(sentences) >= len(parts)
}

func isOnlyLink(c *parse.Candidate) bool {
	prose := c.Section.Block.Prose
	return slices.ContainsFunc(prose.Links(), func(link parse.Inline) bool {
		return !plaintext.HasAlphanumeric(prose.Text[:link.Start] + prose.Text[link.End:])
	})
}

var (
	imperatives = plaintext.WordSet(`add always avoid be call check choose consider create declare define do document
		don't don’t ensure favor follow give group handle include keep limit make minimize name never no only place
		prefer provide put reduce remove return run set specify start store test treat try use
		validate verify write`)
	modalVerb = regexp.MustCompile(`(?i)\b(?:must|shall|should)\b`)
)

// readsAsOrder is true for "Use TLS", "Ports: never open 22", and "Logs should be JSON".
func readsAsOrder(title string) bool {
	_, afterLabel, _ := strings.Cut(title, ": ")
	startsWithVerb := func(text string) bool {
		first, _, _ := strings.Cut(text, " ")
		return imperatives[strings.ToLower(first)]
	}
	return startsWithVerb(title) || startsWithVerb(afterLabel) || modalVerb.MatchString(title)
}
