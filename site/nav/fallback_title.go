package nav

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"atelier/internal/base/source"
	"atelier/internal/corpus"
)

// FallbackTitle returns a title for a document that has none: its label, or else the name of its file. An index
// or README takes the name of its folder.
func (t *Tree) FallbackTitle(d *corpus.Document) string {
	if n := t.Node(d); n != nil && n.Label != "" {
		return n.Label
	}
	name := source.TrimMarkdownExt(d.Path)
	if source.IndexName(d.Path) != "" {
		name = path.Dir(name)
	}
	if name == "." || d == t.Root.Document {
		return "Home"
	}
	return NameTitle(path.Base(name))
}

// NameTitle turns the name of a file or folder, such as "02-getting_started", into "Getting started".
func NameTitle(name string) string {
	words := strings.FieldsFunc(trimNumber(name), func(r rune) bool { return r == '-' || r == '_' || r == ' ' })
	for i, word := range words {
		if upper := strings.ToUpper(word); slices.Contains(acronyms, upper) {
			words[i] = upper
		}
	}
	title := cmp.Or(strings.Join(words, " "), name, "Untitled")
	const maxAcronymLength = 5
	if len(title) > maxAcronymLength && !strings.ContainsFunc(name, unicode.IsLower) {
		title = strings.ToLower(title)
	}
	first, size := utf8.DecodeRuneInString(title)
	return string(unicode.ToTitle(first)) + title[size:]
}

// acronyms are common in the names of folders.
var acronyms = strings.Fields("ADR API CD CI CLI CSS FAQ HTML HTTP RFC SDK SQL UI UX")

var numberPrefix = regexp.MustCompile(`^\d+[-_. ]+(\pL)`)

func trimNumber(name string) string { return numberPrefix.ReplaceAllString(name, "$1") }

// genericTitles say nothing about the subject of a section.
var genericTitles = []string{"about", "contents", "home", "index", "intro", "introduction", "overview", "readme"}

// IsGenericTitle reports whether a title, such as "Overview", could be that of any section.
func IsGenericTitle(title string) bool { return slices.Contains(genericTitles, strings.ToLower(title)) }

// namesSection reports whether the title of a folder's page is a better label than the name of the folder. It isn't if
// it is generic, or if the name has several words and the title contains none of them.
//
// For example, "Decision records" names the folder "ADR", but "Vacation" doesn't name "Employee benefits".
func namesSection(title, folder string) bool {
	title = strings.ToLower(title)
	if IsGenericTitle(title) {
		return false
	}
	words := strings.Fields(strings.ToLower(folder))
	titleWords := strings.FieldsFunc(title, func(r rune) bool { return !unicode.IsLetter(r) })
	inTitle := func(word string) bool { return slices.Contains(titleWords, word) }
	isOtherScript := !strings.ContainsAny(title, "aeiou")
	return len(words) < 2 || isOtherScript || slices.ContainsFunc(words, inTitle)
}
