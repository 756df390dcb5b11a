package config

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/parser"

	"atelier/internal/base/diag"
	"atelier/internal/base/plaintext"
	"atelier/internal/base/safefs"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
)

// FileName is the name of the configuration in the corpus root.
const FileName = "atelier.yaml"

// maxSize bounds the file, in bytes: the parser takes quadratic time in the number
// of keys, half a second for a file of this size.
const maxSize = 1 << 17

// An Error is a mistake in a configuration file, with its location.
type Error struct {
	File         string
	Line, Column int
	Message      string
}

func (e *Error) Error() string {
	return fmt.Sprintf("%s:%d:%d: %s", e.File, e.Line, e.Column, e.Message)
}

// Known contains the names of the rules and groups that a configuration may use, and a function
// that suggests the closest match.
type Known struct {
	Rules      []string
	DidYouMean func(name string, candidates []string) string
}

// Parse applies a configuration file to the defaults. It reports all mistakes together, each as an [Error].
func Parse(name string, content []byte, known Known) (*Config, error) {
	return ParseOver(Default(), name, content, known)
}

// ParseOver is like [Parse], but modifies and returns c. The lists "exclude", "exceptions", and "paths" add up, and so
// do those that only the check reads. Other values replace those of c.
func ParseOver(c *Config, name string, content []byte, known Known) (*Config, error) {
	c.links = nil // this file may exclude the documents that have them
	if len(content) > maxSize {
		message := fmt.Sprintf("the configuration is %d bytes long; the limit is %d", len(content), maxSize)
		return nil, &Error{name, 1, 1, message}
	}
	if at := source.Invalid(content); at >= 0 {
		line := bytes.Count(content[:at], []byte("\n")) + 1
		message := fmt.Sprintf("the configuration isn't valid UTF-8: byte %d (0x%02x) cannot be read", at, content[at])
		return nil, &Error{name, line, 1, message}
	}
	text := source.NewFile(name, content)
	if at := source.YAMLTooDeep(text.Text); at >= 0 {
		place := text.Position(at)
		message := fmt.Sprintf("the configuration is nested more than %d levels deep", source.MaxYAMLDepth)
		return nil, &Error{name, place.Line, place.Column, message}
	}
	file, err := parser.ParseBytes([]byte(text.Text), 0)
	if err != nil {
		return nil, syntaxError(name, err)
	}
	c.File = name
	c.text = text
	c.didYouMean = known.DidYouMean
	r := &reader{file: name, config: c, known: known}
	for i, doc := range file.Docs {
		if doc.Body == nil {
			continue
		}
		if i > 0 {
			r.errorf(doc.Body, "a second YAML document starts here; merge it into the first one")
			break
		}
		r.mapping(doc.Body, "", keys)
	}
	slices.SortStableFunc(r.problems, func(a, b *Error) int { return cmp.Or(a.Line-b.Line, a.Column-b.Column) })
	problems := make([]error, len(r.problems))
	for i, problem := range r.problems {
		problems[i] = problem
	}
	if err := errors.Join(problems...); err != nil {
		return nil, err
	}
	return c, nil
}

func syntaxError(name string, err error) error {
	var problem yaml.Error
	if errors.As(err, &problem) && problem.GetToken() != nil && problem.GetToken().Position != nil {
		at := problem.GetToken().Position
		message := problem.GetMessage()
		if strings.HasPrefix(message, "mapping value is not allowed") {
			message += "; put a text with a colon in quotes, or correct the indentation"
		}
		return &Error{name, at.Line, at.Column, message}
	}
	message, _, _ := strings.Cut(err.Error(), "\n")
	return &Error{name, 1, 1, message}
}

// key is one key of the configuration.
type key struct {
	name string
	read func(*reader, ast.Node)
}

// keys are the top-level keys, sorted.
var keys = []key{
	{"collections", func(r *reader, n ast.Node) { r.globs(n, "collections", &r.config.Collections) }},
	{"exceptions", func(r *reader, n ast.Node) { r.each(n, r.exception) }},
	{"exclude", (*reader).exclude},
	{"ignores", (*reader).ignores},
	{"manifest", func(r *reader, n ast.Node) { r.existing(n, "file", "manifest", &r.config.Manifest) }},
	{"matrix", func(r *reader, n ast.Node) { r.existing(n, "folder", "matrix", &r.config.Matrix) }},
	{"maxMegabytes", func(r *reader, n ast.Node) { r.positive(n, "maxMegabytes", &r.config.MaxMegabytes) }},
	{"notCitations", func(r *reader, n ast.Node) { r.texts(n, "notCitations", &r.config.NotCitations) }},
	{"pages", func(r *reader, n ast.Node) { r.globs(n, "pages", &r.config.Pages) }},
	{"paths", (*reader).codePaths},
	{"phase", func(r *reader, n ast.Node) { r.existing(n, "file", "phase", &r.config.Phase) }},
	{"review", func(r *reader, n ast.Node) { r.existing(n, "folder", "review", &r.config.Review) }},
	{"roadmap", func(r *reader, n ast.Node) { r.existing(n, "file", "roadmap", &r.config.Roadmap) }},
	{"severity", (*reader).severity},
	{"site", (*reader).site},
	{"uncheckedLinks", (*reader).uncheckedLinks},
}

// mapping reads the keys of a table. parent is "site", or "" at the top level.
func (r *reader) mapping(n ast.Node, parent string, keys []key) {
	prefix, where := "", ""
	if parent != "" {
		prefix = parent + "."
		where = " in " + parent
	}
	names := xslices.Map(keys, func(k key) string { return k.name })
	seen := map[string]bool{}
	for _, pair := range r.pairs(n, cmp.Or(parent, "the configuration")) {
		name := pair.Key.GetToken().Value
		switch i := slices.Index(names, name); {
		case i < 0:
			r.unknownKey(pair.Key, name, where, names)
		case seen[name]:
			r.errorf(pair.Key, "the key %q appears twice", name)
		default:
			seen[name] = true
			r.config.Origins[prefix+name] = r.origin(pair.Key)
			keys[i].read(r, pair.Value)
		}
	}
}

// unknownKey reports a key with the closest valid one, or else with all of them. where is "" or like " in site".
func (r *reader) unknownKey(n ast.Node, name, where string, valid []string) {
	all := "; use " + plaintext.List(slices.Sorted(slices.Values(valid)), "or")
	r.errorf(n, "unknown key %q%s%s", name, where, cmp.Or(r.known.DidYouMean(name, valid), all))
}

func (r *reader) exclude(n ast.Node) {
	var globs []string
	r.globs(n, "exclude", &globs)
	r.config.Exclude = append(r.config.Exclude, globs...)
}

// uncheckedLinks reads link prefixes, and keeps their locations for [Config.ValidateUncheckedLinks].
func (r *reader) uncheckedLinks(n ast.Node) {
	r.each(n, func(n ast.Node) {
		start, ok := r.text(n, "an entry of uncheckedLinks")
		switch {
		case !ok:
		case start == "":
			r.errorf(n, "an entry of uncheckedLinks is empty, so no link would be checked")
		default:
			r.config.UncheckedLinks = append(r.config.UncheckedLinks, start)
			unused := r.errorAt(n, "no link starts with %q; remove it from uncheckedLinks", start)
			r.config.links = append(r.config.links, locatedGlob{start, unused})
		}
	})
}

// codePaths reads the mapping from globs of code to domains.
func (r *reader) codePaths(n ast.Node) {
	seen := map[string]bool{}
	for _, pair := range r.pairs(n, "paths") {
		written := pair.Key.GetToken().Value
		glob := CodeGlob(written)
		switch {
		case !r.validGlob(pair.Key, glob):
			continue
		case seen[glob]:
			r.errorf(pair.Key, "the glob %q appears twice in paths", written)
			continue
		}
		seen[glob] = true
		mapping := CodePath{Glob: glob}
		r.each(pair.Value, func(n ast.Node) {
			if name, ok := r.text(n, "a domain in paths"); ok {
				mapping.Domains = append(mapping.Domains, LocatedName{name, r.spanOf(n, name), r.errorAt(n, "")})
			}
		})
		if len(mapping.Domains) == 0 {
			r.errorf(pair.Key, "the glob %q in paths needs at least one domain", written)
			continue
		}
		r.config.CodePaths = append(r.config.CodePaths, mapping)
		r.config.Origins["paths."+glob] = r.origin(pair.Key)
	}
}

func (r *reader) globs(n ast.Node, what string, to *[]string) {
	var out []string
	r.each(n, func(n ast.Node) {
		if glob, ok := r.glob(n, what); ok {
			out = append(out, glob)
		}
	})
	*to = out
	if len(out) == 0 && what == "collections" && len(r.problems) == 0 {
		r.errorf(n, "collections is empty; add a glob such as “**/*.md”")
	}
}

// glob reads one glob, and keeps its location for [Config.ValidateGlobs].
func (r *reader) glob(n ast.Node, what string) (string, bool) {
	glob, ok := r.text(n, "an entry of "+what)
	if !ok || !r.validGlob(n, glob) {
		return "", false
	}
	files := "file"
	if what == "collections" || what == "pages" {
		files = "Markdown file (*.md)"
	}
	unmatched := r.errorAt(n, "the glob %q in %s matches no %s", glob, what, files)
	r.config.globs = append(r.config.globs, locatedGlob{glob, unmatched})
	return glob, true
}

// validGlob reports whether a text is a valid glob below the root. If not, it records an error.
func (r *reader) validGlob(n ast.Node, glob string) bool {
	if problem := GlobProblem(glob); problem != "" {
		r.errorf(n, "%s", problem)
		return false
	}
	before := r.alternatives
	r.alternatives += alternatives(glob)
	if before <= maxGlobs && r.alternatives > maxGlobs {
		r.errorf(n, "the configuration has more than %d globs; "+
			"each alternative in braces counts, so use wildcards instead", maxGlobs)
	}
	return r.alternatives <= maxGlobs
}

func (r *reader) path(n ast.Node, what string, to *string) {
	path, ok := r.text(n, what)
	if !ok {
		return
	}
	if !isBelowRoot(path) || path == "" || strings.ContainsAny(path, "\n") {
		r.errorf(n, "%s must be a path inside the corpus root, with forward slashes", what)
		return
	}
	if Hidden(path) && !mayBeHidden(what, path) {
		r.errorf(n, "%s names %q, but atelier skips names that start with a dot; rename it", what, path)
		return
	}
	*to = strings.TrimSuffix(path, "/")
}

// mayBeHidden reports whether a setting may name a file in a hidden folder, where tools keep their plans. Other
// hidden files may be secrets, which a finding would quote.
func mayBeHidden(setting, name string) bool {
	isPlan := setting == "roadmap" || (setting == "phase" && strings.HasSuffix(name, ".json"))
	parts := strings.Split(name, "/")
	return isPlan && !Hidden(parts[len(parts)-1]) && !slices.ContainsFunc(parts, safefs.IsGitDir)
}

// existing reads the path of a file or folder, and keeps its location for [Config.ValidateFiles].
func (r *reader) existing(n ast.Node, kind, what string, to *string) {
	before := len(r.problems)
	r.path(n, what, to)
	if len(r.problems) > before {
		return
	}
	if (what == "manifest" || what == "roadmap") && !strings.HasSuffix(strings.ToLower(*to), ".md") {
		r.errorf(n, "%s names %q, which is not a Markdown file: rename it so that it ends in .md", what, *to)
		return
	}
	missing := r.errorAt(n, "there is no %s %q; create it, or correct the %s setting", kind, *to, what)
	r.config.files = append(r.config.files, requiredFile{locatedGlob{*to, missing}, kind == "folder"})
}

// isBelowRoot reports whether a path or glob stays below the corpus root, as it is
// written.
func isBelowRoot(path string) bool {
	if strings.HasPrefix(path, "/") || strings.Contains(path, "\\") {
		return false
	}
	for part := range strings.SplitSeq(strings.TrimSuffix(path, "/"), "/") {
		if part == ".." || part == "." || (part == "" && path != "") {
			return false
		}
	}
	return true
}

// rule returns the name of the rule or group that a node names, or "" if there is
// none.
func (r *reader) rule(n ast.Node, name string) string {
	if !slices.Contains(r.known.Rules, name) {
		r.errorf(n, "unknown rule or group %q%s", name, r.known.DidYouMean(name, r.known.Rules))
		return ""
	}
	return name
}

func (r *reader) severity(n ast.Node) {
	for _, pair := range r.pairs(n, "severity") {
		rule := r.rule(pair.Key, pair.Key.GetToken().Value)
		if rule == "" {
			continue
		}
		name := "off"
		ok := true
		if b, isBool := pair.Value.(*ast.BoolNode); !isBool || b.Value { // a tool of YAML 1.1 writes off as false
			name, ok = r.text(pair.Value, "a severity")
		}
		if !ok {
			continue
		}
		severity, known := diag.ParseSeverity(name)
		if !known {
			suggestion := r.known.DidYouMean(name, []string{"error", "warning", "info", "off"})
			r.errorf(pair.Value, "%q isn't a severity (error, warning, info, off)%s", name, suggestion)
			continue
		}
		r.config.Severity[rule] = severity
		r.config.Origins["severity."+rule] = r.origin(pair.Key)
	}
}

func (r *reader) ignores(n ast.Node) {
	r.each(n, func(n ast.Node) {
		ignore := Ignore{}
		before := len(r.problems)
		gone := false
		for _, pair := range r.pairs(n, "an entry of ignores") {
			switch name := pair.Key.GetToken().Value; name {
			case "rule":
				if rule, ok := r.text(pair.Value, "rule"); ok {
					ignore.Rule = r.rule(pair.Value, rule)
					gone = ignore.Rule == ""
				}
			case "paths":
				r.globs(pair.Value, "paths", &ignore.Paths)
			case "reason":
				ignore.Reason, _ = r.text(pair.Value, "reason")
			default:
				r.unknownKey(pair.Key, name, " in ignores", []string{"rule", "paths", "reason"})
			}
		}
		if gone || len(r.problems) > before {
			return
		}
		var missing []string
		for _, part := range []struct {
			name  string
			there bool
		}{
			{"rule", ignore.Rule != ""},
			{"paths", len(ignore.Paths) > 0},
			{"reason", plaintext.HasAlphanumeric(ignore.Reason)},
		} {
			if !part.there {
				missing = append(missing, part.name)
			}
		}
		if len(missing) > 0 {
			r.errorf(n, "each entry in ignores needs a rule, paths, and a reason, but this one has no %s",
				strings.Join(missing, " and no "))
			return
		}
		r.config.Ignores = append(r.config.Ignores, ignore)
	})
}

// synonyms reads the synonyms for the site's search.
func (r *reader) synonyms(n ast.Node) {
	r.config.Site.Synonyms = map[string][]string{}
	for _, pair := range r.pairs(n, "site.synonyms") {
		word := pair.Key.GetToken().Value
		var names []string
		r.texts(pair.Value, "site.synonyms."+word, &names)
		r.config.Site.Synonyms[word] = names
		r.config.Origins["site.synonyms."+word] = r.origin(pair.Key)
	}
}

// exports reads the list of optional files that the site publishes.
func (r *reader) exports(n ast.Node) {
	r.texts(n, "site.exports", &r.config.Site.Exports)
	for _, name := range r.config.Site.Exports {
		if name != "atelier.json" && name != "llms-full.txt" {
			r.errorf(n, "unknown file %q in site.exports; use atelier.json or llms-full.txt", name)
		}
	}
}

// siteKeys are the keys below "site", sorted. [Branding.keys] has the others.
var siteKeys = []key{
	{"baseURL", func(r *reader, n ast.Node) { r.config.Site.BaseURL = r.url(n, "site.baseURL") }},
	{"copy", (*reader).copiedFiles},
	{"exports", (*reader).exports},
	{"nav", func(r *reader, n ast.Node) { r.config.Site.Nav = r.nav(n) }},
	{"repository", func(r *reader, n ast.Node) { r.config.Site.Repository = r.url(n, "site.repository") }},
	{"synonyms", (*reader).synonyms},
	{"title", func(r *reader, n ast.Node) { r.config.Site.Title, _ = r.text(n, "site.title") }},
}

func (r *reader) site(n ast.Node) {
	branding := xslices.Map(r.config.Site.keys(), func(k brandingKey) key { return key{k.name, k.read} })
	r.mapping(n, "site", slices.Concat(siteKeys, branding))
}

func (r *reader) url(n ast.Node, setting string) string {
	text, ok := r.text(n, setting)
	if err := ValidateBaseURL(text); ok && err != nil {
		r.errorf(n, "%s: %v", setting, err)
	}
	return text
}
