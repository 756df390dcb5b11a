package parse

import (
	"fmt"
	"path"
	"strings"

	yamlast "github.com/goccy/go-yaml/ast"

	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
)

// frontKey describes the values that a known key accepts in addition to a string.
type frontKey struct {
	list   bool
	number bool
}

var frontKeys = map[string]frontKey{
	"title":        {number: true},
	"description":  {},
	"since":        {number: true},
	"status":       {},
	"aliases":      {list: true},
	"requirements": {list: true},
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

// checkFrontMatter reports invalid values of known keys.
func (d *Document) checkFrontMatter(at int, pairs []*yamlast.MappingValueNode) {
	for _, pair := range pairs {
		key := pair.Key.GetToken().Value
		known, ok := frontKeys[key]
		if !ok {
			continue
		}
		place := func(n yamlast.Node) source.Span {
			token := n.GetToken()
			start := yamlOffset(d.File, at, token.Position)
			end := d.File.LineSpan(d.File.Line(start)).End
			written := strings.TrimSpace(token.Origin)
			if written != "" && strings.HasPrefix(d.File.Text[start:end], written) {
				end = start + len(written)
			}
			return source.Span{Start: start, End: end}
		}
		values := []yamlast.Node{plainNode(pair.Value)}
		if list, isList := values[0].(*yamlast.SequenceNode); isList && known.list {
			values = nil
			for _, value := range list.Values {
				values = append(values, plainNode(value))
			}
		}
		for _, value := range values {
			text, isText := frontText(value, known.number)
			if key == "title" && isText {
				d.frontTitle(text, place(value))
			}
			switch {
			case value == nil:
			case !isText:
				what := "a string"
				if known.list {
					what = "a string or a list of strings"
				}
				d.problem("markdown/front-matter", place(value),
					fmt.Sprintf("“%s” in the front matter must be %s", key, what),
					"use a string, in quotes if needed")
			case key == "requirements":
				for item := range strings.SplitSeq(text, ",") {
					item = strings.TrimSpace(item)
					if item != "" && ID(item) == nil {
						d.problem("markdown/front-matter", place(value),
							fmt.Sprintf("the requirement “%s” must be a register id, such as ATELIER-97", item),
							"correct or remove the value")
						break
					}
				}
			}
		}
	}
}

// frontTitle takes the title of the page from the front matter.
func (d *Document) frontTitle(title string, at source.Span) {
	title = plaintext.OneLine(title)
	if title != "" {
		d.Title = title
		d.TitleSpan = at
	}
}

// plainNode strips the anchor or tag from a YAML value. It returns nil for an alias or null.
func plainNode(n yamlast.Node) yamlast.Node {
	switch n := n.(type) {
	case *yamlast.AnchorNode:
		return plainNode(n.Value)
	case *yamlast.TagNode:
		return plainNode(n.Value)
	case *yamlast.AliasNode, *yamlast.NullNode:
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
