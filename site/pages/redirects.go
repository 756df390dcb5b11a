package pages

import (
	"io"

	"atelier/internal/base/xslices"
	"atelier/site/routes"
)

// movedTitle is the title of a redirect from an old path. It doesn't name the target, which may be unlisted.
const movedTitle = "This page has moved"

type redirectPage struct{ Title, Link, Root, Canonical string }

type retiredPage struct {
	*frame
	Name, Why, Current string
}

// redirect returns a page that redirects. With JavaScript, it keeps the anchor.
func (s *builder) redirect(url, source, target string) Page {
	return Page{URL: url, Source: source, write: func(s *builder, w io.Writer) error {
		page := redirectPage{movedTitle, routes.Relative(url, target, ""), routes.RootOf(url), s.canonical(target)}
		return templates().Shared.ExecuteTemplate(w, "redirect", page)
	}}
}

// aliases returns redirects for the old paths in front matter. `atelier check` reports paths that are taken.
func (s *builder) aliases() []Page {
	var out []Page
	for _, a := range s.Routes.Aliases() {
		out = append(out, s.redirect(a.Path, "an alias of "+a.Document.Path, s.DocumentURL(a.Document)))
	}
	return out
}

// formerPages returns a redirect or a "retired" page for each URL from the table of former names.
func (s *builder) formerPages() []Page {
	const source = "a former name"
	return xslices.Map(s.Routes.FormerPages(), func(old routes.FormerPage) Page {
		if old.Retired == nil {
			return s.redirect(old.Path, source, old.Target)
		}
		write := func(s *builder, w io.Writer) error { return s.retiredPage(old, w) }
		return Page{URL: old.Path, Source: source, write: write}
	})
}

func (s *builder) retiredPage(old routes.FormerPage, w io.Writer) error {
	name := old.Retired.Former
	current := routes.HomePage
	if d := s.Corpus.DomainByName(name.Domain); d != nil {
		current = s.DocumentURL(d.First)
	}
	return s.render(retiredPage{
		frame:   s.frame(old.Path, "retired", name.String()+" is retired", ""),
		Name:    name.String(),
		Why:     old.Retired.Why,
		Current: routes.Relative(old.Path, current, ""),
	}, w)
}
