package review

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/bluekeyes/go-gitdiff/gitdiff"
	"gopkg.in/yaml.v2"

	"atelier/internal/corpus"
	"atelier/internal/source"
)

// A Pattern describes how the violation of an item looks in code. docs/review.md explains
// the fields. In a file, their names are in lowercase.
type Pattern struct {
	Files         several[string] // kinds and globs
	With, Without string          // kinds of files that the change must have, or must not have

	// Regular expressions. In each pair, the first must match and the second must not.
	When             string // a changed line
	Contains, Except string // this line and the lines that are indented below it
	Inside, Outside  string // the lines below which it is indented
	Near, Unless     string // the lines of its hunk
	Then             string // the next lines, as one text

	Times    int  // lines that Contains must match
	Least    int  // places that a change must have
	Comments bool // When also matches comments
	Renewed  bool // a changed line counts even if only names in it changed
	Secret   bool // When matches a secret, which no output repeats
	Added    bool // the pattern is about adding something, so a rewritten line doesn't count
	Removed  bool // the pattern is about removed lines
	Common   bool // many changes match, so the item comes last

	Match, Not         several[string] // tests
	Look, Breach, Fine string          // advice for the reviewer
	Same               []string        // ids of items with the same meaning

	item  *Item
	fault error
}

// several is a list. A single element can be written without brackets.
type several[T any] []T

// UnmarshalYAML reads both forms.
func (s *several[T]) UnmarshalYAML(decode func(any) error) error {
	err := decode((*[]T)(s))
	if *s == nil { // it isn't a list
		*s = make([]T, 1)
		return decode(&(*s)[0])
	}
	return err
}

// A PatternFault is a mistake in a pattern file.
type PatternFault struct {
	File *source.File
	Span source.Span
	Err  error
}

// Limits on patterns. The work of a match is the length of the text times the size of the expression.
const (
	maxPatternFiles = 100
	maxFaults       = 100
	maxPatternFile  = 1 << 17   // bytes
	maxExpression   = 10000     // nodes
	compileWork     = 40        // per node
	maxTestWork     = 1 << 24   // per pattern file
	maxSearchWork   = 1<<31 - 1 // per diff
)

// Patterns returns the patterns of a corpus, without those that have a wrong field or item.
// It doesn't look at their expressions and tests.
func Patterns(c *corpus.Corpus, items []*Item) ([]*Pattern, []*PatternFault) {
	return loadPatterns(c, items, readSet)
}

// CheckPatterns returns all mistakes in the patterns of a corpus, including failed tests.
func CheckPatterns(c *corpus.Corpus, items []*Item) []*PatternFault {
	_, faults := loadPatterns(c, items, testedSet)
	return faults
}

func loadPatterns(c *corpus.Corpus, items []*Item, read func(*source.File) *patternSet) (out []*Pattern, faults []*PatternFault) {
	byID := map[string]*Item{}
	for _, i := range items {
		byID[i.ID] = i
	}
	for n, file := range c.Patterns {
		if n == maxPatternFiles {
			faults = append(faults, &PatternFault{File: file, Err: fmt.Errorf("there are more than %d pattern files: merge some", maxPatternFiles)})
			break
		}
		s := read(file)
		if s.fault != nil {
			faults = append(faults, &PatternFault{file, s.span, s.fault})
		}
		for _, id := range slices.Sorted(maps.Keys(s.patterns)) {
			for _, p := range s.patterns[id] {
				if len(faults) >= maxFaults {
					return out, faults
				}
				if err := cmp.Or(p.fault, p.connect(id, byID)); err != nil {
					faults = append(faults, &PatternFault{file, keySpan(file, id), err})
					continue
				}
				out = append(out, &p)
			}
		}
	}
	return out, faults
}

// A patternSet is the content of a pattern file.
type patternSet struct {
	text     string
	patterns map[string]several[Pattern]
	fault    error // of the whole file
	span     source.Span
}

// testedSets caches the last set of each path, because the preview checks a corpus many times.
var testedSets sync.Map

// testedSet reads a file and runs its tests.
func testedSet(file *source.File) *patternSet {
	if known, ok := testedSets.Load(file.Path); ok && known.(*patternSet).text == file.Text {
		return known.(*patternSet)
	}
	set, s := readSet(file), newSearch(maxTestWork)
	for _, id := range slices.Sorted(maps.Keys(set.patterns)) {
		for i := range set.patterns[id] {
			if p := &set.patterns[id][i]; p.fault == nil && s.budget >= 0 {
				p.fault = s.test(p)
			}
		}
	}
	testedSets.Store(file.Path, set)
	return set
}

func readSet(file *source.File) *patternSet {
	s := &patternSet{text: file.Text}
	if len(file.Text) > maxPatternFile {
		s.fault = fmt.Errorf("the file is longer than %d bytes: split it", maxPatternFile)
	} else if err := yaml.UnmarshalStrict([]byte(file.Text), &s.patterns); err != nil {
		s.patterns = nil
		s.span, s.fault = yamlFault(file, err)
	}
	for _, patterns := range s.patterns {
		for i := range patterns {
			p, first := &patterns[i], patterns[0]
			p.Look, p.Breach, p.Fine = cmp.Or(p.Look, first.Look), cmp.Or(p.Breach, first.Breach), cmp.Or(p.Fine, first.Fine)
			p.Added = p.Added || first.Added
			if p.Same == nil {
				p.Same = first.Same
			}
			p.fault = p.checkFields()
		}
	}
	return s
}

// yamlFault returns the place and the message of a YAML error, without the names of Go types.
func yamlFault(file *source.File, err error) (source.Span, error) {
	message, line := strings.TrimPrefix(err.Error(), "yaml: "), 1
	if wrong, ok := errors.AsType[*yaml.TypeError](err); ok {
		message = wrong.Errors[0]
	}
	if _, err := fmt.Sscanf(message, "line %d:", &line); err == nil {
		_, message, _ = strings.Cut(message, ": ")
	}
	message, _, _ = strings.Cut(message, " in type ")
	if field, unknown := strings.CutSuffix(message, " not found"); unknown {
		message = fmt.Sprintf("unknown field %q", strings.TrimPrefix(field, "field "))
	} else if strings.HasPrefix(message, "cannot unmarshal") {
		message = "the value has the wrong type"
	}
	return file.LineSpan(min(line, file.Line(len(file.Text)))), errors.New(message)
}

// keySpan returns the place of a top-level key.
func keySpan(file *source.File, key string) source.Span {
	at := max(0, strings.Index("\n"+file.Text, "\n"+key+":"))
	return source.Span{Start: at, End: min(len(file.Text), at+len(key))}
}

// connect finds the items of a pattern.
func (p *Pattern) connect(id string, items map[string]*Item) error {
	for _, name := range append([]string{id}, p.Same...) {
		if items[name] == nil {
			return &UnknownError{What: "review item", Name: name, Candidates: slices.Sorted(maps.Keys(items))}
		}
	}
	p.item = items[id]
	return nil
}

// checkFields reports a missing field or an unknown kind of file.
func (p *Pattern) checkFields() error {
	for _, text := range append([]string{p.With, p.Without}, p.Files...) {
		if len(text) > longestPath {
			return fmt.Errorf("%q is longer than %d bytes: split it into a list", shorten(text), longestPath)
		}
		for word := range strings.FieldsSeq(text) {
			if !isKnownKind(word) {
				return &UnknownError{What: "kind of file", Name: word, Candidates: append(slices.Sorted(maps.Keys(kinds())), codeFiles)}
			}
		}
	}
	for _, field := range [][2]string{{"files", cmp.Or(p.Files...)}, {"when", p.When}, {"match", cmp.Or(p.Match...)}, {"look", p.Look}, {"breach", p.Breach}, {"fine", p.Fine}} {
		if strings.TrimSpace(field[1]) == "" {
			return fmt.Errorf("the pattern has no %q", field[0])
		}
	}
	return nil
}

// test compiles the expressions of a pattern and runs its tests.
func (s *search) test(p *Pattern) error {
	s.err = nil
	for _, text := range []string{p.When, p.Contains, p.Except, p.Inside, p.Outside, p.Near, p.Unless, p.Then} {
		s.compile(s.expression(text))
	}
	for n, text := range slices.Concat(p.Match, p.Not) {
		found := s.spend(len(text)) && len(s.find(p, p.example(text))) > 0
		switch {
		case s.err != nil:
			return s.err
		case !found && n < len(p.Match):
			return fmt.Errorf("the pattern doesn't match its test %q", shorten(text))
		case found && n >= len(p.Match):
			return fmt.Errorf("the pattern finds %q, which is listed under \"not\"", shorten(text))
		}
	}
	return nil
}

// example turns the text of a test into a hunk of added lines.
func (p *Pattern) example(text string) lineRange {
	var f gitdiff.TextFragment
	for line := range strings.Lines(text) {
		f.Lines = append(f.Lines, gitdiff.Line{Op: gitdiff.OpAdd, Line: line})
	}
	return new(side).add(&f, gitdiff.OpAdd, 1, slices.Contains(strings.Fields(p.Files[0]), docFiles))
}
