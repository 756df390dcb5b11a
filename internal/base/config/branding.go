package config

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/goccy/go-yaml/ast"
	"golang.org/x/text/language"
)

// Branding has the settings that adapt the site to a team. All are optional.
type Branding struct {
	// Logo, Icon, SocialImage, and Stylesheet are paths from the root.
	Logo, Icon, SocialImage, Stylesheet string
	// Accent is a color in the form #rgb or #rrggbb.
	Accent string
	// Footer is plain text.
	Footer string
	// Language is a BCP 47 tag. Direction is "ltr" or "rtl"; see [Branding.RightToLeft].
	Language, Direction string
	// Copy has the paths of further files to publish.
	Copy []string
	// Files has all the paths above, with their places in the configuration.
	Files []LocatedName
}

// A brandingKey is a key below "site" that has one string.
type brandingKey struct {
	name  string
	value *string
	// extensions are the allowed types, if the value is a path.
	extensions []string
	// valid may be nil. expected describes the valid values.
	valid    func(string) bool
	expected string
}

var hexColor = regexp.MustCompile(`^#([0-9a-fA-F]{3}){1,2}$`)

func (b *Branding) keys() []brandingKey {
	return []brandingKey{
		{name: "logo", value: &b.Logo, extensions: []string{".svg", ".png", ".jpg", ".jpeg", ".gif", ".webp", ".avif"}},
		{name: "icon", value: &b.Icon, extensions: []string{".svg", ".png", ".ico"}},
		{name: "socialImage", value: &b.SocialImage, extensions: []string{".png", ".jpg", ".jpeg", ".gif", ".webp"}},
		{name: "stylesheet", value: &b.Stylesheet, extensions: []string{".css"}},
		{
			name: "accent", value: &b.Accent, valid: hexColor.MatchString,
			expected: `a hex color in quotes, such as "#005eb8"`,
		},
		{name: "footer", value: &b.Footer, valid: isFooter, expected: "text of at most 1,000 bytes"},
		{name: "language", value: &b.Language, valid: isLanguageTag, expected: "a language tag, such as de or pt-BR"},
		{name: "direction", value: &b.Direction, valid: isDirection, expected: "ltr or rtl"},
	}
}

func isFooter(text string) bool    { return len(text) <= 1000 }
func isDirection(text string) bool { return text == "ltr" || text == "rtl" }

func isLanguageTag(text string) bool {
	_, err := language.Parse(text)
	return err == nil && !strings.Contains(text, "_")
}

// RightToLeft reports whether text runs from right to left. Without a Direction, the script of the language decides.
func (b *Branding) RightToLeft() bool {
	if b.Direction != "" {
		return b.Direction == "rtl"
	}
	script, _ := language.Make(b.Language).Script()
	return slices.Contains([]string{"Adlm", "Arab", "Hebr", "Nkoo", "Rohg", "Syrc", "Thaa"}, script.String())
}

func (b *Branding) values() []Value {
	var values []Value
	for _, key := range b.keys() {
		values = append(values, Value{Key: "site." + key.name, Text: *key.value})
	}
	return append(values, Value{Key: "site.copy", Text: list(b.Copy)})
}

func (r *reader) copiedFiles(n ast.Node) {
	site := &r.config.Site
	r.each(n, func(n ast.Node) { site.Copy = append(site.Copy, r.siteFile(n, "site.copy", nil)) })
}

func (key brandingKey) read(r *reader, n ast.Node) {
	setting := "site." + key.name
	switch {
	case key.extensions != nil:
		*key.value = r.siteFile(n, setting, key.extensions)
	case n.Type() == ast.NullType: // a color without quotes is a comment
		r.errorf(n, "%s must be %s", setting, key.expected)
	default:
		text, ok := r.text(n, setting)
		if ok && !key.valid(text) {
			r.errorf(n, "%s must be %s", setting, key.expected)
		}
		*key.value = text
	}
}

// siteFile reads the path of a file to publish. If extensions is nil, the corpus decides which types are allowed.
func (r *reader) siteFile(n ast.Node, setting string, extensions []string) (name string) {
	r.path(n, setting, &name)
	if name == "" {
		return ""
	}
	if extensions != nil && !slices.Contains(extensions, strings.ToLower(path.Ext(name))) {
		r.errorf(n, "%s names %q, which has the wrong type; use %s", setting, name, list(extensions))
	}
	r.config.Site.Files = append(r.config.Site.Files, LocatedName{name, r.spanOf(n, name), r.errorAt(n, "")})
	return name
}
