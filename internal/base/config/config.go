// Package config contains the settings of a corpus: where its files are, what is
// generated, and how strict the rules are. A standard tree needs no file;
// [Default] describes it.
package config

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"atelier/internal/base/diag"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
)

// SiteMarker is the name of the file that marks a folder as a site that atelier has built.
const SiteMarker = ".atelier-site"

// A Config has the effective settings of one run. Facts about the files are in a filetree.Checkout.
type Config struct {
	// File is the name of the configuration file, or "" if there isn't one.
	File string
	// Collections are globs of the documents, relative to the root. The part
	// before the first wildcard is the collection's folder.
	Collections []string
	// Pages are globs of the other documents. The manifest, the roadmap, and the folders of generated blocks are
	// always read.
	Pages []string
	// Manifest, Roadmap, and Phase are the paths of the manifest, the roadmap, and phase.json.
	Manifest, Roadmap, Phase string
	// Matrix and Review are the folders of generated blocks.
	Matrix, Review string
	// Exclude has the globs of the files that aren't read at all.
	Exclude []string
	// Ignores are findings that are not reported in some files.
	Ignores []Ignore
	// Severity overrides the severity of rules or groups.
	Severity map[string]diag.Severity
	// NotCitations are texts that look like citations but aren't, such as
	// "C4 model".
	NotCitations []string
	// MaxMegabytes limits the total size of the documents, in millions of bytes.
	MaxMegabytes int
	// UncheckedLinks are prefixes of the link destinations to skip, such as "../153".
	UncheckedLinks []string
	// CodePaths map source code to the domains that apply to it.
	CodePaths []CodePath
	// Exceptions allow some code to breach a rule.
	Exceptions []Exception
	Site       Site
	// Origins has the location of each setting, by dotted key. A missing key has its default value.
	Origins map[string]string
	// Plain means that no file has a role because of its place, see [Config.UsePlain]. To learn
	// whether a tree has principles, use Corpus.HasDomains.
	Plain bool

	text       *source.File // of the configuration file, or nil
	globs      []locatedGlob
	files      []requiredFile
	links      []locatedGlob
	didYouMean func(name string, candidates []string) string
}

// An Ignore suppresses the findings of a rule or group in some files.
type Ignore struct {
	Rule   string
	Paths  []string
	Reason string
}

// A CodePath maps code to the domains that its changes are reviewed for.
type CodePath struct {
	// Glob selects source files, relative to the repository root. It doesn't have to match any, because the code
	// changes independently of the corpus.
	Glob string
	// Domains are names of domains, each with its place in the file.
	Domains []LocatedName
}

// A LocatedName is a name in the configuration that can be validated only after the corpus is loaded.
type LocatedName struct {
	Name string
	// Span is its place in the file.
	Span source.Span
	// Problem is the error to report if the name is invalid. It has a location, but no message yet.
	Problem Error
}

// ValidateDomains returns one error for all invalid domain names in CodePaths, or nil. wrong returns the
// message for an invalid name, and "" for a valid one.
func (c *Config) ValidateDomains(wrong func(name string) (message string)) error {
	var problems []error
	for _, p := range c.CodePaths {
		for _, d := range p.Domains {
			isInherited := d.Problem.File != c.File // then this file may exclude the domain
			if message := wrong(d.Name); message != "" && !isInherited {
				problem := d.Problem
				problem.Message = message
				problems = append(problems, &problem)
			}
		}
	}
	return errors.Join(problems...)
}

// Site is the part of the configuration that only the site reads.
type Site struct {
	Branding
	Title      string
	BaseURL    string
	Repository string
	// Nav is the order of the documents outside of domains. Its paths start at the root.
	Nav []NavEntry
	// Synonyms maps a search term to other terms that the site's search also matches.
	Synonyms map[string][]string
	// Exports lists the optional files to publish: "atelier.json" and "llms-full.txt".
	Exports []string
}

// locatedGlob is a configured glob or path, with the error to report if it matches nothing.
type locatedGlob struct {
	text    string
	problem Error
}

// requiredFile is a configured file or folder that must exist.
type requiredFile struct {
	locatedGlob
	folder bool
}

// ValidateBaseURL returns an error unless its argument is an HTTP or HTTPS URL with a host, and without a query or
// fragment. Every page repeats the URL, so it must be short and have no credentials.
func ValidateBaseURL(address string) error {
	const maxURLLength = 1000
	if len(address) > maxURLLength {
		return fmt.Errorf("the URL is %d bytes long; the limit is %d", len(address), maxURLLength)
	}
	u, err := url.Parse(address)
	if err == nil && u.User != nil {
		return errors.New("the URL has a user name or password, which the site would publish; remove it")
	}
	isHTTP := err == nil && (u.Scheme == "http" || u.Scheme == "https")
	if !isHTTP || u.Host == "" || u.RawQuery != "" || u.Fragment != "" {
		return fmt.Errorf("%q isn't a valid base URL; use a URL such as https://example.org/principles/", address)
	}
	return nil
}

// Default returns the configuration of a standard tree.
func Default() *Config {
	return &Config{
		Collections:  []string{"domains/**/*.md", "languages/**/*.md"},
		Pages:        []string{EveryFile},
		Manifest:     "MANIFEST.md",
		Roadmap:      "ROADMAP.md",
		Phase:        "phase.json",
		Matrix:       "matrix",
		Review:       "review",
		MaxMegabytes: 200,
		NotCitations: []string{
			"C4 model", "C4 diagram", "C11", "C17", "C23", "P1 incident", "P2 incident", "P3 incident",
		},
		Severity: map[string]diag.Severity{},
		Origins:  map[string]string{},
	}
}

// HasLayout reports whether the configuration file says where the documents of a corpus are.
// Asking for all pages doesn't say that.
func (c *Config) HasLayout() bool {
	isSet := func(key string) bool { return c.Origins[key] != "" }
	selectsPages := isSet("pages") && !slices.Equal(c.Pages, []string{EveryFile})
	return selectsPages || slices.ContainsFunc([]string{"collections", "manifest", "roadmap", "phase"}, isSet)
}

// UsePlain configures a tree that isn't a corpus. All its Markdown files are documents,
// except those in some folders.
func (c *Config) UsePlain(skipped []string) {
	c.Plain = true
	c.Collections = []string{EveryFile}
	c.Pages = nil
	c.Manifest = ""
	c.Roadmap = ""
	c.Phase = "" // files of these names mean something else
	for _, folder := range skipped {
		c.Exclude = append(c.Exclude, literal.Replace(folder)+"/**")
	}
}

// literal escapes the special characters of a glob.
var literal = strings.NewReplacer(`\`, `\\`, "*", `\*`, "?", `\?`, "[", `\[`, "{", `\{`)

// FormerNamesFile returns the file for former names and acknowledged links. That is the manifest, or MANIFEST.md if the
// settings have no manifest, as in plain Markdown.
func (c *Config) FormerNamesFile() string { return cmp.Or(c.Manifest, "MANIFEST.md") }

// PrinciplesFile is the name of the document that defines the principles of a domain.
const PrinciplesFile = "first-principles.md"

// PrinciplesOf returns the file with the principles of the domain in a folder.
func PrinciplesOf(folder string) string { return path.Join(folder, PrinciplesFile) }

// DomainOf returns the folder of the domain whose principles a file defines, or "".
func DomainOf(file string) string {
	if path.Base(file) != PrinciplesFile {
		return ""
	}
	return path.Dir(file)
}

// SeverityOf returns the configured severity of a rule, or else of its group.
func (c *Config) SeverityOf(rule string) (diag.Severity, bool) {
	if s, ok := c.Severity[rule]; ok {
		return s, true
	}
	group, _, _ := strings.Cut(rule, "/")
	s, ok := c.Severity[group]
	return s, ok
}

// Hidden reports whether a name in a path starts with a dot, as in .git/config.
func Hidden(name string) bool {
	for part := range strings.SplitSeq(name, "/") {
		if strings.HasPrefix(part, ".") && part != "." && part != ".." {
			return true
		}
	}
	return false
}

// Ignored reports whether findings of a rule are left out for a path.
func (c *Config) Ignored(rule, path string) bool {
	group, _, _ := strings.Cut(rule, "/")
	return slices.ContainsFunc(c.Ignores, func(i Ignore) bool {
		return (i.Rule == rule || i.Rule == group) && slices.ContainsFunc(i.Paths, func(glob string) bool {
			ok, _ := doublestar.Match(glob, path)
			return ok
		})
	})
}

// maxSuggestions limits how many unmatched globs get a suggestion, because each one searches all paths.
const maxSuggestions = 10

// ValidateGlobs returns one error for all configured globs that match none of the paths, or nil. Such a glob is
// usually a typo that hides documents. A glob may match nothing if optional has it, perhaps with a final slash.
func (c *Config) ValidateGlobs(paths []string, optional map[string]bool) error {
	var problems []error
	for _, g := range c.globs {
		alive := slices.ContainsFunc(paths, func(path string) bool {
			ok, _ := doublestar.Match(g.text, path)
			return ok
		})
		if !alive && !optional[g.text] && !optional[g.text+"/"] {
			problem := g.problem
			if len(problems) < maxSuggestions {
				problem.Message += c.didYouMean(g.text, suggestGlobs(g.text, paths))
			}
			problems = append(problems, &problem)
		}
	}
	return errors.Join(problems...)
}

// Unchecked reports whether UncheckedLinks exempts a link destination.
func (c *Config) Unchecked(destination string) bool {
	return slices.ContainsFunc(c.UncheckedLinks, func(start string) bool {
		return strings.HasPrefix(destination, start)
	})
}

// ValidateUncheckedLinks returns one error for all UncheckedLinks that match no destination, or nil.
func (c *Config) ValidateUncheckedLinks(destinations []string) error {
	var problems []error
	for _, l := range c.links {
		if !slices.ContainsFunc(destinations, func(d string) bool { return strings.HasPrefix(d, l.text) }) {
			problem := l.problem
			problems = append(problems, &problem)
		}
	}
	return errors.Join(problems...)
}

// folders returns the sorted folders that contain the paths.
func folders(paths []string) []string {
	seen := map[string]bool{}
	for _, p := range paths {
		for dir := path.Dir(p); dir != "." && !seen[dir]; dir = path.Dir(dir) {
			seen[dir] = true
		}
	}
	return slices.Sorted(maps.Keys(seen))
}

// ValidateFiles returns one error for all configured files and folders that don't exist, or nil. A missing file
// would silently turn off its rules. find reports whether a path exists, and paths are the candidates for
// suggestions.
func (c *Config) ValidateFiles(find func(path string) (exists, folder bool), paths []string) error {
	var problems []error
	for _, f := range c.files {
		if exists, folder := find(f.text); exists && folder == f.folder {
			continue
		}
		candidates := paths
		if f.folder {
			candidates = folders(paths)
		}
		problem := f.problem
		problem.Message += c.didYouMean(f.text, candidates)
		problems = append(problems, &problem)
	}
	return errors.Join(problems...)
}

// A Value is an effective setting, formatted for display.
type Value struct {
	Key, Text string
	// Origin is "default", or the place in the configuration file.
	Origin string
}

// Values returns the effective values, in the order of the documentation.
func (c *Config) Values() []Value {
	navTargets := xslices.Map(NavLinks(c.Site.Nav), func(e NavEntry) string { return e.Target })
	values := []Value{
		{"collections", list(c.Collections), ""}, {"pages", list(c.Pages), ""}, {"exclude", list(c.Exclude), ""},
		{"manifest", c.Manifest, ""}, {"roadmap", c.Roadmap, ""}, {"phase", c.Phase, ""},
		{"matrix", c.Matrix, ""}, {"review", c.Review, ""},
		{"notCitations", list(c.NotCitations), ""},
		{"uncheckedLinks", list(c.UncheckedLinks), ""},
		{"maxMegabytes", strconv.Itoa(c.MaxMegabytes), ""},
		{"site.title", c.Site.Title, ""}, {"site.baseURL", c.Site.BaseURL, ""},
		{"site.repository", c.Site.Repository, ""},
		{"site.exports", list(c.Site.Exports), ""}, {"site.nav", list(navTargets), ""},
	}
	values = append(values, c.Site.values()...)
	for _, word := range slices.Sorted(maps.Keys(c.Site.Synonyms)) {
		values = append(values, Value{"site.synonyms." + word, list(c.Site.Synonyms[word]), ""})
	}
	for _, rule := range slices.Sorted(maps.Keys(c.Severity)) {
		values = append(values, Value{"severity." + rule, c.Severity[rule].String(), ""})
	}
	for _, e := range c.Exceptions {
		values = append(values, Value{"exceptions", fmt.Sprintf("%s %s: %s", e.Item, e.Extent(), e.Reason), ""})
	}
	for _, i := range c.Ignores {
		values = append(values, Value{"ignores", fmt.Sprintf("%s in %s: %s", i.Rule, list(i.Paths), i.Reason), ""})
	}
	for _, p := range c.CodePaths {
		var names []string
		for _, d := range p.Domains {
			names = append(names, d.Name)
		}
		values = append(values, Value{"paths." + p.Glob, list(names), ""})
	}
	for i := range values {
		v := &values[i]
		v.Origin = "default"
		if origin, ok := c.Origins[v.Key]; ok {
			v.Origin = origin
		}
		if v.Text == "" {
			v.Text = "–"
		}
	}
	return values
}

func list(texts []string) string { return strings.Join(texts, ", ") }
