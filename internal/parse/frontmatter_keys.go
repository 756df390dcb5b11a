package parse

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"path"
	"regexp"
	"strconv"
	"strings"

	yamlast "github.com/goccy/go-yaml/ast"

	"atelier/internal/base/diag"
	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
)

// FrontMatter is the metadata block at the top of a document. Only this package decides what its keys mean. If the
// block isn't valid YAML, only Span and Draft are set.
type FrontMatter struct {
	// Span is empty if the file has no front matter.
	Span source.Span

	Description, Since, Status FrontText
	// Aliases are old paths of the page, and Paths are globs of code. One text of Paths can list several.
	Aliases, Paths []FrontText
	// Requirements are register ids. They have no block.
	Requirements []*Mention
	// RequirementProblems are about the values of that key that aren't ids. Other tools use the key too.
	RequirementProblems []*diag.Diagnostic
	// Order is the position in the navigation, or nil.
	Order *float64
	// Draft means "published: false", or "draft" with any value but false. In invalid YAML, either key is enough.
	Draft bool
	// Unlisted means "unlisted: true", and Unsearched means "search: false".
	Unlisted, Unsearched bool

	values map[string]any // as goldmark-meta decoded them
}

// A FrontText is a string of the front matter, with its place. It is the zero value if the key is missing.
type FrontText struct {
	Text string
	Span source.Span
}

// JSON returns all keys as an object, also those without a meaning. It returns nil if there aren't any.
func (f *FrontMatter) JSON() json.RawMessage {
	if len(f.values) == 0 {
		return nil
	}
	object := map[string]any{}
	for key, value := range f.values {
		object[key] = jsonValue(value, 0)
	}
	text, _ := json.Marshal(object) // jsonValue leaves nothing that could fail
	return text
}

// jsonValue converts a YAML value so that it can be encoded as JSON.
func jsonValue(v any, depth int) any {
	const deepest = 32 // YAML aliases can nest without limit
	if depth > deepest {
		return nil
	}
	switch v := v.(type) {
	case map[any]any:
		out := map[string]any{}
		for k, e := range v {
			out[fmt.Sprint(k)] = jsonValue(e, depth+1)
		}
		return out
	case []any:
		return xslices.Map(v, func(e any) any { return jsonValue(e, depth+1) })
	case float64:
		if math.IsNaN(v) || math.IsInf(v, 0) { // JSON has no such numbers
			return fmt.Sprint(v)
		}
	}
	return v
}

var (
	// tomlBlock matches front matter between "+++" lines, which GitHub shows as text.
	tomlBlock = regexp.MustCompile(`\A\+\+\+[ \t]*\n(?s:.*?)\n[ \t]*\+\+\+`)
	// publicLine matches a line of such a block that says that the page isn't a draft.
	publicLine = regexp.MustCompile(`(?mi)^[ \t]*(?:draft *= *false|published *= *(?:true|"?\d{4}-))`)
	// looseBlock matches what the author may have meant as front matter: up to a closing line, or else to a blank one.
	looseBlock = regexp.MustCompile(`\A(?:---|\+\+\+)[ \t]*\n(?:[^\n](?s:.*?)\n---|(?:.+\n?)*)`)
	draftKey   = regexp.MustCompile(`(?mi)(?:^|[{,])[ \t"'-]*(?:draft|published)[ \t"']*(?:[:=]|true|false)`)
)

// mayBeDraft searches a text whose front matter isn't read, because a mistake must not publish a draft.
func mayBeDraft(text string) bool {
	if block := tomlBlock.FindString(text); block != "" {
		return draftKey.MatchString(publicLine.ReplaceAllString(block, ""))
	}
	_, end, isOpen := frontMatterBlock(text)
	if isOpen {
		end = len(text)
	}
	return draftKey.MatchString(cmp.Or(text[:end], looseBlock.FindString(text)))
}

// AliasPage converts an alias, which is a root-relative Markdown or HTML path, to a page URL.
//
// For example, "/old/a.md" becomes "old/a.html". The aliases "../a", "old/", ".git/a", and "a#b" are invalid.
func AliasPage(alias string) (page string, ok bool) {
	name := strings.TrimPrefix(path.Clean("/"+alias), "/")
	name = strings.TrimSuffix(strings.TrimSuffix(name, ".md"), ".html")
	hidden := strings.Contains("/"+name, "/.") // such as .git
	isFolder := name == "" || strings.HasSuffix(name, "/") || strings.HasSuffix(alias, "/")
	unsafe := strings.Contains(alias, "..") || strings.ContainsAny(alias, "\x00\n\\:#?")
	if hidden || isFolder || unsafe {
		return "", false
	}
	return name + ".html", true
}

// A frontReader fills the [FrontMatter] of a document. Switches and numbers come from goldmark-meta. Strings come from
// the syntax tree, because they need a place, and because an alias "off" isn't a switch.
type frontReader struct {
	*Document
	start   int                     // the offset of the YAML
	anchors map[string]yamlast.Node // the values that "*name" repeats
}

// read reads a top-level key that has strings.
func (r *frontReader) read(pair *yamlast.MappingValueNode) {
	for _, n := range yamlast.Filter(yamlast.AnchorType, pair) {
		anchor := n.(*yamlast.AnchorNode)
		r.anchors[anchor.Name.GetToken().Value] = r.plain(anchor.Value)
	}
	front := &r.Front
	switch key := pair.Key.GetToken().Value; key {
	case "title":
		if title := r.text(key, pair.Value, "a string"); title.Text != "" {
			r.Title = plaintext.OneLine(title.Text)
			r.TitleSpan = title.Span
		}
	case "description":
		front.Description = r.text(key, pair.Value, "a string")
	case "since":
		front.Since = r.text(key, pair.Value, "a string")
	case "status":
		front.Status = r.text(key, pair.Value, "a string")
	case "aliases":
		front.Aliases = r.texts(key, pair.Value)
	case "paths":
		front.Paths = r.texts(key, pair.Value)
	case "requirements":
		others := len(r.Problems)
		for _, list := range r.texts(key, pair.Value) {
			r.readRequirements(list)
		}
		BoundRanges(r.File.Text, front.Requirements)
		front.RequirementProblems = append(front.RequirementProblems, r.Problems[others:]...)
		r.Problems = r.Problems[:others]
	}
}

// readSwitches reads the keys that aren't strings.
func (f *FrontMatter) readSwitches() {
	value := func(key string) string { return fmt.Sprint(f.values[key]) }
	isSet := func(key string) bool { return f.values[key] != nil && value(key) != "false" } // also by a typo
	f.Draft = isSet("draft") || isSet("Draft") || value("published") == "false"
	f.Unlisted = value("unlisted") == "true"
	f.Unsearched = value("search") == "false"
	if order, err := strconv.ParseFloat(value("order"), 64); err == nil {
		f.Order = &order
	}
}

// readRequirements reads ids with commas between them.
func (r *frontReader) readRequirements(list FrontText) {
	at := list.Span.Start
	for item := range strings.SplitSeq(list.Text, ",") {
		item = strings.TrimSpace(item)
		m := ID(item)
		if m == nil && item != "" {
			r.problem("markdown/front-matter", list.Span,
				fmt.Sprintf("the requirement “%s” must be a register id, such as ATELIER-97", item),
				"correct or remove the value")
			return
		}
		if i := strings.Index(r.File.Text[at:max(at, r.Front.Span.End)], item); m != nil && i >= 0 {
			m.Span = source.Span{Start: at + i, End: at + i + len(item)}
			at = m.Span.End
			r.Front.Requirements = append(r.Front.Requirements, m)
		}
	}
}

// texts reads a string or a list of strings, without the empty ones.
func (r *frontReader) texts(key string, value yamlast.Node) (texts []FrontText) {
	values := []yamlast.Node{value}
	if list, isList := r.plain(value).(*yamlast.SequenceNode); isList {
		values = list.Values
	}
	for _, value := range values {
		if text := r.text(key, value, "a string or a list of strings"); text.Text != "" {
			texts = append(texts, text)
		}
	}
	return texts
}

// text reads a string. For another value, it reports that the key needs a kind of value.
func (r *frontReader) text(key string, value yamlast.Node, kind string) FrontText {
	value = r.plain(value)
	if value == nil {
		return FrontText{}
	}
	token := value.GetToken()
	start := yamlOffset(r.File, r.start, token.Position)
	span := source.Span{Start: start, End: r.File.LineSpan(r.File.Line(start)).End}
	if i := strings.Index(r.File.Slice(span), token.Value); i >= 0 {
		span = source.Span{Start: start + i, End: start + i + len(token.Value)}
	}
	text, isText := frontText(value, key == "title" || key == "since")
	if !isText {
		r.problem("markdown/front-matter", span, fmt.Sprintf("“%s” in the front matter must be %s", key, kind),
			"use a string, in quotes if needed")
		return FrontText{}
	}
	return FrontText{strings.TrimSpace(text), span}
}

// plain strips the anchor or tag from a YAML value, and resolves an alias. It returns nil for null.
func (r *frontReader) plain(n yamlast.Node) yamlast.Node {
	switch n := n.(type) {
	case *yamlast.AnchorNode:
		return r.plain(n.Value)
	case *yamlast.TagNode:
		return r.plain(n.Value)
	case *yamlast.AliasNode:
		return r.anchors[n.Value.GetToken().Value]
	case *yamlast.NullNode:
		return nil
	}
	return n
}

func frontText(n yamlast.Node, number bool) (text string, ok bool) {
	switch n := n.(type) {
	case *yamlast.StringNode:
		return n.Value, true
	case *yamlast.LiteralNode:
		return n.Value.Value, true
	case *yamlast.IntegerNode, *yamlast.FloatNode:
		return n.GetToken().Value, number
	}
	return "", false
}
