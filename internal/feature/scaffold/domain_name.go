package scaffold

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"atelier/internal/base/plaintext"
	"atelier/internal/corpus"
)

// genericNames are names of files that say nothing about their subject.
var genericNames = plaintext.WordSet(`_index agents claude content contributing index readme`)

// HasGenericName reports whether the name of a file says nothing about its rules, like README.md.
func HasGenericName(file string) bool { return genericNames[strings.ToLower(stem(file))] }

// stem returns "go" for "rules/go.instructions.md".
func stem(file string) string {
	name, _, _ := strings.Cut(path.Base(file), ".")
	return name
}

// DomainForFile returns an unused name for the rules of a document. If the file's name is generic, the name comes
// from the folder, or else from the title.
func DomainForFile(c *corpus.Corpus, d *corpus.Document) string {
	name := stem(d.Path)
	if HasGenericName(d.Path) {
		name = asDomainName(path.Base(path.Dir(d.Path)))
	}
	if name == "" && !HasGenericName(d.Title) {
		name = strings.ToLower(d.Title)
	}
	return unusedDomain(c, name)
}

// DomainForFolder returns an unused name for the rules of a folder.
func DomainForFolder(c *corpus.Corpus, folder string) string {
	return unusedDomain(c, path.Base(folder))
}

func unusedDomain(c *corpus.Corpus, text string) string {
	wanted := cmp.Or(asDomainName(text), "principles")
	name := wanted
	isTaken := func(d *corpus.Domain) bool { return strings.EqualFold(d.Short, name) }
	for n := 2; slices.ContainsFunc(c.Domains, isTaken); n++ {
		name = wanted + "-" + strconv.Itoa(n)
	}
	return name
}

// asDomainName joins the first words of a text with hyphens. It is "" if the first word is too long.
func asDomainName(text string) string {
	const maxLength = 40 // bytes, which leaves room for a number
	isSeparator := func(r rune) bool { return !unicode.IsLetter(r) && !('0' <= r && r <= '9') && r != '_' }
	name := ""
	for _, word := range strings.FieldsFunc(text, isSeparator) {
		if len(name)+len(word) >= maxLength {
			break
		}
		name += "-" + word
	}
	return strings.TrimLeft(name, "-_")
}
