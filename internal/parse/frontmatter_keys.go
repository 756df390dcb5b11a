package parse

import (
	"fmt"
	"path"
	"strconv"
	"strings"

	yamlast "github.com/goccy/go-yaml/ast"

	"atelier/internal/source"
)

// frontKey is what the front matter may hold under a key that the tool reads.
type frontKey struct {
	// list says that it may be a list of texts.
	list bool
	// number says that a number is as good as a text.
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

// AliasPage is the page of the site that an alias in front matter stands for. The alias is the
// path of a Markdown file or page, from the root of the corpus.
func AliasPage(alias string) (page string, ok bool) {
	name := strings.TrimPrefix(path.Clean("/"+alias), "/")
	name = strings.TrimSuffix(strings.TrimSuffix(name, ".md"), ".html")
	if name == "" || strings.HasSuffix(name, "/") || strings.Contains(alias, "..") || strings.ContainsAny(alias, "\x00\n\\:#?") || strings.HasSuffix(alias, "/") {
		return "", false
	}
	return name + ".html", true
}

// checkFrontMatter finds the values of known keys that nothing could be read from.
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
			if written := strings.TrimSpace(token.Origin); written != "" && strings.HasPrefix(d.File.Text[start:end], written) {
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
					if item = strings.TrimSpace(item); item != "" && ID(item) == nil {
						d.problem("markdown/front-matter", place(value),
							fmt.Sprintf("the requirement “%s” must be a register id, such as ATELIER-97", item), "correct or remove the value")
						break
					}
				}
			}
		}
	}
}

// frontTitle takes the title of the page from the front matter.
func (d *Document) frontTitle(title string, at source.Span) {
	if title = source.OneLine(title); title != "" {
		d.Title, d.TitleSpan = title, at
	}
}

// readTOML reads the title and the description from front matter between two lines "+++", as
// Hugo has it. It returns the offset at which the Markdown starts, 0 if there is none.
func (d *Document) readTOML() int {
	first, rest, _ := strings.Cut(d.File.Text, "\n")
	if strings.TrimRight(first, " \t") != "+++" {
		return 0
	}
	at := len(first) + 1
	table, values := false, map[string]any{}
	for line := range strings.Lines(rest) {
		text := strings.TrimSpace(line)
		start := at
		at += len(line)
		if text == "+++" {
			d.Front.Span, d.Front.Values = source.Span{End: at}, values
			if title, ok := values["title"].(string); ok {
				d.frontTitle(title, d.TitleSpan)
			}
			return at
		}
		table = table || strings.HasPrefix(text, "[")
		key, value, found := strings.Cut(text, "=")
		if key = strings.TrimSpace(key); table || !found || key != "title" && key != "description" {
			continue
		}
		if value = tomlText(strings.TrimSpace(value)); value != "" {
			values[key] = value
			if key == "title" {
				d.TitleSpan = source.Span{Start: start, End: start + len(text)}
			}
		}
	}
	d.TitleSpan = source.Span{}
	return 0
}

// tomlText is the text in quotes that a TOML value starts with, or "".
func tomlText(value string) string {
	if strings.HasPrefix(value, "'") {
		text, _, _ := strings.Cut(value[1:], "'")
		return text
	}
	quoted, err := strconv.QuotedPrefix(value)
	if err != nil || !strings.HasPrefix(quoted, `"`) {
		return ""
	}
	text, _ := strconv.Unquote(quoted)
	return text
}

// plainNode is a YAML value without its anchor or tag, nil for an alias, whose value is
// elsewhere, and for nothing.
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
