package markdown

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/ast"

	"atelier/internal/parse"
	"atelier/site/markup"
)

// container renders an admonition or a group of tabs, and returns the last node that it consumed.
func (r *renderer) container(n *parse.Container) ast.Node {
	switch n.Role {
	case parse.Tab:
		return r.tabGroup(n)
	case parse.CodeGroup:
		r.codeGroup(n)
	default:
		r.admonition(n)
	}
	return n
}

// alertClass returns the CSS classes for a type of admonition or alert.
func alertClass(name string) markup.Attribute {
	switch name {
	case "warning", "attention":
		return markup.Class("alert warning")
	case "caution", "danger", "error", "failure", "fail", "missing", "bug":
		return markup.Class("alert caution")
	}
	return markup.Class("alert")
}

func capitalize(name string) string { return strings.ToUpper(name[:1]) + name[1:] }

func (r *renderer) admonition(n *parse.Container) {
	tag := "div"
	titleTag := "b"
	if n.Collapsible {
		tag = "details"
		titleTag = "summary"
	}
	r.out.Start(tag, alertClass(n.Name), markup.Bool("open", n.Collapsible && (n.Open || r.openDetails)))
	switch {
	case n.Title != nil && n.Title.HasChildren():
		r.out.Start(titleTag)
		r.containerTitle(n)
		r.endBlock(titleTag)
	case n.Title == nil || n.Collapsible:
		r.out.Element(titleTag, capitalize(cmp.Or(n.Name, "details")))
		r.out.Append("\n")
	}
	r.blocks(n)
	r.endBlock(tag)
}

// containerTitle writes a title. References aren't linked there, because a click may have to open the container.
func (r *renderer) containerTitle(n *parse.Container) {
	r.inlineOnly = true
	r.inLink++
	r.inlines(n.Title)
	r.inLink--
	r.inlineOnly = false
}

// A tab has the functions that write its two parts.
type tab struct {
	label, content func()
	selected       bool
}

// tabGroup renders a tab and the tabs that directly follow it. It returns the last one.
func (r *renderer) tabGroup(first *parse.Container) (last ast.Node) {
	var tabs []tab
	for n := first; n != nil; n = nextTab(n) {
		tabs = append(tabs, tab{func() { r.containerTitle(n) }, func() { r.blocks(n) }, n.Open})
		last = n
	}
	r.tabs(first, tabs)
	return last
}

func nextTab(n ast.Node) *parse.Container {
	if next, ok := n.NextSibling().(*parse.Container); ok && next.Role == parse.Tab && !next.StartsGroup {
		return next
	}
	return nil
}

// codeGroup renders code blocks as tabs. A group with any other content is rendered without tabs.
func (r *renderer) codeGroup(group *parse.Container) {
	var tabs []tab
	for n := group.FirstChild(); n != nil; n = n.NextSibling() {
		code, ok := n.(*ast.FencedCodeBlock)
		if !ok {
			r.blocks(group)
			return
		}
		language, title := r.fenceInfo(code)
		tabs = append(tabs, tab{
			label:   func() { r.out.Text(cmp.Or(title, language, "Code")) },
			content: func() { r.out.Append(r.page.CodeBlock(language, "", r.lines(code))) },
		})
	}
	r.tabs(group, tabs)
}

// tabs writes tabs as radio buttons, which work by keyboard and without JavaScript. The name of the buttons is unique
// only on the document's own page, so other pages show all tabs.
func (r *renderer) tabs(group ast.Node, tabs []tab) {
	if !r.ownPage {
		r.stackedTabs(tabs)
		return
	}
	name := markup.Attr("name", "tabs-"+strconv.Itoa(group.Pos()))
	selected := max(0, slices.IndexFunc(tabs, func(t tab) bool { return t.selected }))
	r.out.Append(`<div class="tabs" role="group" aria-label="Tabs">`)
	for i, t := range tabs {
		r.out.Append("<label>")
		r.out.Start("input", markup.Attr("type", "radio"), name, markup.Bool("checked", i == selected))
		t.label()
		r.out.Append("</label>\n<div class=\"tab\">")
		t.content()
		r.endBlock("div")
	}
	r.endBlock("div")
}

func (r *renderer) stackedTabs(tabs []tab) {
	for _, t := range tabs {
		r.out.Append(`<div class="alert"><b>`)
		t.label()
		r.endBlock("b")
		t.content()
		r.endBlock("div")
	}
}
