package markdown

import (
	"cmp"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/util"

	"atelier/internal/parse"
	"atelier/site/markup"
)

// target returns the target of a link, which may be nil.
func (r *renderer) target(l *parse.Link) Target {
	if l == nil {
		return Target{}
	}
	return r.page.Link(l)
}

// localURL returns the URL of a file that the site contains, or "".
func (r *renderer) localURL(l *parse.Link) string {
	if target := r.target(l); !target.External {
		return target.URL
	}
	return ""
}

func (r *renderer) link(n *ast.Link) {
	target := r.target(r.links[parse.NodeOffset(n)])
	tag, attributes := target.element(parse.Unescape(string(n.Title)))
	r.out.Start(tag, attributes...)
	start := len(r.out.HTML())
	r.inLink++
	r.inlines(n)
	r.inLink--
	r.nameLink(target.URL, start)
	r.out.End(tag)
}

// nameLink uses a link's URL as its text if the link is empty, for example because it had only an external
// image.
func (r *renderer) nameLink(href string, start int) {
	if strings.TrimSpace(string(r.out.HTML()[start:])) == "" {
		_, name, found := strings.Cut(href, "://")
		if !found {
			name = href
		}
		r.out.Text(strings.TrimSuffix(name, "/"))
	}
}

func (r *renderer) autoLink(n *ast.AutoLink) {
	src := util.StringToReadOnlyBytes(r.text())
	destination := string(n.URL(src))
	if n.AutoLinkType == ast.AutoLinkEmail && !strings.HasPrefix(strings.ToLower(destination), "mailto:") {
		destination = "mailto:" + destination
	}
	r.externalLink(destination, string(n.Label(src)))
}

// externalLink writes a link to another site, or only its label if a link isn't safe or possible here.
func (r *renderer) externalLink(url, label string) {
	if r.inLink > 0 || !r.page.AllowsURL(url) {
		r.out.Text(label)
		return
	}
	tag, attributes := Target{URL: url, External: true}.element("")
	r.out.Element(tag, cmp.Or(label, url), attributes...)
}

func (r *renderer) image(n *ast.Image) {
	title := markup.Attr("title", parse.Unescape(string(n.Title)))
	r.picture(r.target(r.links[parse.NodeOffset(n)]), parse.ImageText(n, r.text()), title)
}

// picture writes an image. An external image becomes a link, so that pages make no external requests.
func (r *renderer) picture(target Target, alt string, attributes ...markup.Attribute) {
	switch {
	case target.URL == "":
		r.out.Element("span", alt, markup.Class(target.Class))
	case target.External:
		r.externalLink(target.URL, alt)
	default:
		required := []markup.Attribute{markup.Attr("src", target.URL), markup.Alt(alt)}
		r.out.Start("img", append(required, attributes...)...)
	}
}
