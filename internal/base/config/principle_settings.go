package config

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"

	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
)

// PrinciplesFile is the name of the document that defines the principles of a domain in atelier's own format.
const PrinciplesFile = "first-principles.md"

// MaxSelectors limits the entries of the setting "principles", because each one may read all documents.
const MaxSelectors = 100

// maxSelectorPaths limits the globs under "paths" in one entry, because each one is matched with all changed files.
const maxSelectorPaths = 100

// The values of the keys "each" and "with".
var (
	Forms   = []string{"h1", "h2", "h3", "h4", "h5", "h6", "file", "item", "paragraph", "row"}
	Filters = []string{"id", "must", "bold"}
)

// A Selector is an entry of the setting "principles". It says which parts of existing documents are rules.
type Selector struct {
	// Files are globs from the root. One that starts with "!" excludes files.
	Files []string `json:"files"`
	// Each is one of [Forms], and With is one of [Filters] or "".
	Each string `json:"each"`
	With string `json:"with,omitempty"`
	// Under and Skip name the headings of the sections to read and to leave out. Skip takes precedence.
	Under []string `json:"under,omitempty"`
	Skip  []string `json:"skip,omitempty"`
	// Paths are the globs of the code that the rules apply to. Without any, each document can declare its own.
	Paths []string `json:"paths,omitempty"`
	// Domain replaces the name that is derived from the path, unless it is "".
	Domain string `json:"-"`

	places map[string]source.Span // of the values in the configuration file
}

// Place returns the location of one of the selector's values in the configuration file.
func (s *Selector) Place(value string) source.Span { return s.places[value] }

// Included returns the globs that don't exclude files.
func (s *Selector) Included() []string {
	return xslices.Filter(s.Files, func(glob string) bool { return !strings.HasPrefix(glob, "!") })
}

// Matches reports whether the selector reads a file.
func (s *Selector) Matches(name string) bool {
	excludes := func(glob string) bool { return strings.HasPrefix(glob, "!") && Match([]string{glob[1:]}, name) }
	return MatchDocument(s.Included(), name) && !slices.ContainsFunc(s.Files, excludes)
}

// Validate returns an error if the selector is incomplete, or has an unknown form, an unknown filter, or an
// invalid glob in its paths.
func (s *Selector) Validate() error {
	switch {
	case len(s.Included()) == 0:
		return errors.New("this entry of principles names no files; add a line such as “files: standards/*.md”")
	case !slices.Contains(Forms, s.Each):
		return fmt.Errorf("this entry of principles doesn't say what one rule is; add “each:” with %s",
			plaintext.List(Forms, "or"))
	case s.With != "" && !slices.Contains(Filters, s.With):
		return fmt.Errorf("with must be %s", plaintext.List(Filters, "or"))
	case len(s.Paths) > maxSelectorPaths:
		return fmt.Errorf("paths has more than %d globs; combine them with wildcards", maxSelectorPaths)
	}
	for _, glob := range s.Paths {
		if problem := GlobProblem(glob); problem != "" {
			return errors.New(problem)
		}
	}
	return nil
}

// Lines returns the selector as lines of YAML, such as "each: h2".
func (s *Selector) Lines() []string {
	var lines []string
	add := func(key string, values ...string) {
		switch {
		case len(values) > 1:
			lines = append(lines, key+": ["+list(xslices.Map(values, yamlString))+"]")
		case len(values) == 1 && values[0] != "":
			lines = append(lines, key+": "+yamlString(values[0]))
		}
	}
	add("files", s.Files...)
	add("each", s.Each)
	add("with", s.With)
	add("under", s.Under...)
	add("skip", s.Skip...)
	add("paths", s.Paths...)
	add("domain", s.Domain)
	return lines
}

// firstEntry matches the setting "principles" in block style, up to the dash of its first entry.
var firstEntry = regexp.MustCompile(`(?m)^principles:\s*?(?:#.*)?\n(?:\s*?(?:#.*)?\n)*( *)- `)

// AddSelector returns a configuration file with another entry in "principles". It keeps all other text.
// The caller must parse the result, because the file may use flow style.
func AddSelector(content []byte, s Selector) []byte {
	text := string(content)
	newline := newlineOf(text)
	entry := func(indent string) string {
		return indent + "- " + strings.Join(s.Lines(), newline+indent+"  ") + newline
	}
	if at := firstEntry.FindStringSubmatchIndex(text); at != nil {
		return []byte(text[:at[2]] + entry(text[at[2]:at[3]]) + text[at[2]:])
	}
	return appendSetting(text, "principles:"+newline+entry("  "))
}

// AddRoadmap is like [AddSelector], for a file that doesn't have the setting "roadmap".
func AddRoadmap(content []byte, name string) []byte {
	text := string(content)
	return appendSetting(text, "roadmap: "+yamlString(name)+newlineOf(text))
}

func appendSetting(text, lines string) []byte {
	if text != "" && !strings.HasSuffix(text, "\n") {
		text += newlineOf(text)
	}
	return []byte(text + lines)
}

func newlineOf(text string) string {
	if strings.Contains(text, "\r\n") {
		return "\r\n"
	}
	return "\n"
}

// principles reads the list of selectors.
func (r *reader) principles(n ast.Node) {
	r.each(n, r.selector)
	if len(r.config.Principles) > MaxSelectors {
		r.errorf(n, "principles has more than %d entries; combine them with wildcards", MaxSelectors)
	}
}

var domainName = regexp.MustCompile(`^[\pL\d][\pL\d_.-]{0,49}$`)

func (r *reader) selector(n ast.Node) {
	if n.Type() == ast.StringType {
		r.errorf(n, "principles must be a list of entries, such as “- {files: standards/*.md, each: h2}”")
		return
	}
	s := Selector{places: map[string]source.Span{}}
	before := len(r.problems)
	for _, pair := range r.pairs(n, "an entry of principles") {
		switch name := pair.Key.GetToken().Value; name {
		case "files":
			s.Files = r.selectorValues(pair, &s)
			for _, glob := range s.Files {
				r.validGlob(pair.Value, strings.TrimPrefix(glob, "!"))
			}
		case "each":
			s.Each = r.oneOf(pair, Forms)
			s.places[s.Each] = r.spanOf(pair.Value, s.Each)
		case "with":
			s.With = r.oneOf(pair, Filters)
		case "under":
			s.Under = r.selectorValues(pair, &s)
		case "skip":
			s.Skip = r.selectorValues(pair, &s)
		case "paths":
			s.Paths = r.codeGlobs(pair)
		case "domain":
			domain, ok := r.text(pair.Value, name)
			if ok && !domainName.MatchString(domain) {
				r.errorf(pair.Value,
					"domain must be a name of up to 50 letters, digits, and hyphens, such as “code-style”")
			}
			s.Domain = domain
			s.places[domain] = r.spanOf(pair.Value, domain)
		default:
			keys := []string{"files", "each", "with", "under", "skip", "paths", "domain"}
			r.unknownKey(pair.Key, name, " in principles", keys)
		}
	}
	if len(r.problems) > before {
		return
	}
	if err := s.Validate(); err != nil {
		r.errorf(n, "%v", err)
		return
	}
	r.config.Principles = append(r.config.Principles, s)
}

// selectorValues reads a string or a list of strings, and records their places.
func (r *reader) selectorValues(pair *ast.MappingValueNode, s *Selector) []string {
	var values []string
	r.each(pair.Value, func(n ast.Node) {
		if n.Type() == ast.TagType {
			r.errorf(n, "put a glob that starts with “!” in quotes")
			return
		}
		if value, ok := r.text(n, "an entry of "+pair.Key.GetToken().Value); ok {
			values = append(values, value)
			s.places[value] = r.spanOf(n, value)
		}
	})
	return values
}

// oneOf reads a value that must be one of some words.
func (r *reader) oneOf(pair *ast.MappingValueNode, words []string) string {
	key := pair.Key.GetToken().Value
	value, ok := r.text(pair.Value, key)
	if ok && !slices.Contains(words, value) {
		r.errorf(pair.Value, "unknown value %q for %s; use %s", value, key, plaintext.List(words, "or"))
	}
	return value
}

var plainScalar = regexp.MustCompile(`^[\w./-]+$`)

// yamlString quotes a text unless YAML reads it as the same string.
func yamlString(text string) string {
	var value any
	if plainScalar.MatchString(text) && yaml.Unmarshal([]byte(text), &value) == nil && value == text {
		return text
	}
	return strconv.Quote(text)
}
