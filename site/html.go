package site

import (
	"fmt"
	"html"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/ast"

	"atelier/internal/parse"
)

// rawHTML writes the HTML of a node: the tags that parse has found sound, with the
// attributes that are safe, and all text.
func (r *renderer) rawHTML(n ast.Node) {
	for _, p := range r.doc.HTML(n) {
		if p.Tag == nil {
			r.out.WriteString(html.EscapeString(p.Text))
		} else if !p.Tag.Closing {
			r.startTag(p.Tag)
		} else if p.Tag.Fate == parse.Shown && !r.leavesOut(p.Tag) {
			r.endTag(p.Tag.Tag)
		} else if p.Tag.IsBlock() {
			r.out.WriteByte('\n')
		}
	}
}

// leavesOut reports whether a block is to be shown within a line of another page.
func (r *renderer) leavesOut(t *parse.RawHTML) bool {
	return r.inLine && t.IsBlock() && t.Tag != "br"
}

func (r *renderer) startTag(t *parse.RawHTML) {
	var ids []string
	if r.ids {
		ids = r.outline.ids[t.Span.Start]
	}
	switch {
	case t.Fate != parse.Shown || r.leavesOut(t) || t.Tag == "a" && r.inLink > 0:
		r.anchors(ids)
		if t.Fate == parse.Unknown {
			r.out.WriteString(html.EscapeString(r.doc.File.Slice(t.Span))) // such as the <String> of List<String>
		} else if t.IsBlock() {
			r.out.WriteByte('\n')
		}
		return
	case t.Tag == "img":
		r.anchors(ids)
		r.htmlImage(t)
		return
	}
	r.endBefore(t.Tag)
	e, attributes := r.newElement(t)
	if align := strings.ToLower(t.Attributes["align"]); (align == "center" || align == "right") && alignable[t.Tag] {
		attributes += attr("class", align)
	}
	if len(ids) > 0 {
		attributes += attr("id", ids[0])
	}
	if t.Tag == "table" {
		r.out.WriteString(`<div class="table" tabindex="0" role="group" aria-label="Table">`)
	}
	r.out.WriteString("<" + e.name + attributes + ">")
	if !t.Empty {
		e.start = r.out.Len()
		r.elements = append(r.elements, e)
	}
	if len(ids) > 1 {
		r.anchors(ids[1:])
	}
}

// newElement is what a tag is on the page, with the attributes of its own.
func (r *renderer) newElement(t *parse.RawHTML) (e element, attributes string) {
	e = element{tag: t.Tag, name: t.Tag}
	switch t.Tag {
	case "a":
		r.inLink++
		if e.href, attributes = r.linkTarget(t.Link); e.href == "" {
			e.name = "span"
		} else {
			attributes += attr("href", e.href) + attr("title", t.Attributes["title"])
		}
	case "h1", "h2", "h3", "h4", "h5", "h6":
		e.name = fmt.Sprintf("h%d", max(1, min(6, int(t.Tag[1]-'0')+r.shift)))
	case "center":
		e.name, attributes = "div", ` class="center"`
	case "details":
		if _, open := t.Attributes["open"]; open || r.unfolded {
			attributes = " open"
		}
	case "pre":
		attributes = ` tabindex="0" role="group" aria-label="Code"`
	case "ol":
		attributes = numeric(t, "start")
	case "td", "th":
		attributes = numeric(t, "colspan") + numeric(t, "rowspan")
	}
	return e, attributes
}

func (r *renderer) htmlImage(t *parse.RawHTML) {
	href, class := r.linkTarget(t.Link)
	r.picture(href, class, strings.TrimSpace(t.Attributes["alt"]), attr("title", t.Attributes["title"])+numeric(t, "width")+numeric(t, "height"))
}

// An element is one of the source that is open on the page.
type element struct {
	tag, name string // in the source, and on the page
	href      string // of a link
	start     int    // where its text starts on the page
}

// nameLink gives a link its address as text if it has none on the page. Its text was an image
// of another host.
func (r *renderer) nameLink(href string, start int) {
	if strings.TrimSpace(r.out.String()[start:]) == "" {
		_, name, found := strings.Cut(href, "://")
		if !found {
			name = href
		}
		r.out.WriteString(html.EscapeString(strings.TrimSuffix(name, "/")))
	}
}

var alignable = map[string]bool{"p": true, "div": true, "td": true, "th": true, "h1": true, "h2": true, "h3": true, "h4": true, "h5": true, "h6": true}

var number = regexp.MustCompile(`^[0-9]{1,4}%?$`)

// numeric is an attribute if it is a number.
func numeric(t *parse.RawHTML, key string) string {
	value := strings.TrimSuffix(strings.TrimSpace(t.Attributes[key]), "px")
	if !number.MatchString(value) {
		return ""
	}
	return attr(key, value)
}

// attr is an attribute of a tag, "" without a value.
func attr(key, value string) string {
	if value == "" {
		return ""
	}
	return ` ` + key + `="` + html.EscapeString(value) + `"`
}

// anchors are ids that no tag of the page carries.
func (r *renderer) anchors(ids []string) {
	for _, id := range ids {
		r.out.WriteString("<span" + attr("id", id) + "></span>")
	}
}

// endBefore ends the elements that a tag ends which follows in them.
func (r *renderer) endBefore(next string) {
	for len(r.elements) > r.outer && parse.EndsBefore(r.elements[len(r.elements)-1].tag, next) {
		r.endElements(len(r.elements) - 1)
	}
}

// endTag ends an element and those in it. One that is ended already, or that began
// outside of the part of the page at hand, has no end tag here.
func (r *renderer) endTag(tag string) {
	for i := len(r.elements) - 1; i >= r.outer; i-- {
		if r.elements[i].tag == tag {
			r.endElements(i)
			return
		}
	}
}

// endElements ends all open elements but the first n.
func (r *renderer) endElements(n int) {
	for i := len(r.elements) - 1; i >= n; i-- {
		e := r.elements[i]
		if e.tag == "a" {
			r.inLink--
			r.nameLink(e.href, e.start)
		}
		r.out.WriteString("</" + e.name + ">")
		if e.tag == "table" {
			r.out.WriteString("</div>")
		}
	}
	r.elements = r.elements[:n]
}

// contain writes what stands in one element of the page, and ends the raw HTML that
// is left open in it.
func (r *renderer) contain(write func()) {
	outer := r.outer
	r.outer = len(r.elements)
	write()
	r.endElements(r.outer)
	r.outer = outer
}

// hasBlocks reports whether raw HTML in a paragraph is shown that no paragraph of HTML
// can have in it, such as a list.
func (r *renderer) hasBlocks(paragraph ast.Node) bool {
	if len(r.doc.RawHTML) == 0 {
		return false
	}
	for n := paragraph.FirstChild(); n != nil; n = n.NextSibling() {
		for _, p := range r.doc.HTML(n) {
			if p.Tag != nil && p.Tag.Fate == parse.Shown && p.Tag.IsBlock() && p.Tag.Tag != "br" {
				return true
			}
		}
	}
	return false
}

// writeAttr writes an attribute of a tag, unless its value is empty.
func writeAttr(b *strings.Builder, key, value string) {
	if value != "" {
		for _, part := range []string{" ", key, `="`, html.EscapeString(value), `"`} {
			b.WriteString(part)
		}
	}
}
