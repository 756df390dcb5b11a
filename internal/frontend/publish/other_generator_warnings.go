package publish

import (
	"fmt"
	"slices"

	"atelier/internal/base/plaintext"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/site/nav"
)

// generatorNotes says which pages the site hides, and how it differs from what another site generator would build.
func generatorNotes(c *corpus.Corpus) (notes []string) {
	isDraft := func(d *corpus.Document) bool { return d.Visibility() == corpus.Draft }
	if drafts := xslices.Filter(c.Documents, isDraft); len(drafts) > 0 {
		notes = append(notes, fmt.Sprintf("left out %s, such as %s; to see drafts, run atelier serve",
			plaintext.Count(len(drafts), "draft"), drafts[0].Path))
	}
	notePages := func(format string, matches func(*corpus.Document) bool) {
		pages := xslices.Filter(c.Documents, func(d *corpus.Document) bool { return !isDraft(d) && matches(d) })
		if len(pages) > 0 {
			notes = append(notes, fmt.Sprintf(format, plaintext.Count(len(pages), "page"), pages[0].Path))
		}
	}
	notePages("the menu, the search, and the exports leave out %s, such as the unlisted %s",
		func(d *corpus.Document) bool { return d.Visibility() == corpus.Unlisted })
	notePages("atelier doesn't run the includes, macros, or components on %s; see %s",
		func(d *corpus.Document) bool { return d.HasDirectives() })
	notePages("atelier shows another generator's syntax as plain text on %s; see %s", c.HasUnreadSyntax)
	return append(notes, configurationNotes(c)...)
}

// configurationNotes names the settings of the main generator that the site doesn't follow.
func configurationNotes(c *corpus.Corpus) (notes []string) {
	g := c.MainGenerator()
	if g == nil {
		return nil
	}
	if key, file := c.HidingSetting(g); key != "" {
		notes = append(notes, fmt.Sprintf("atelier doesn't read %s in %s; "+
			"to leave those pages out, list them in the exclude setting", key, file))
	}
	ordersSite := func(l *nav.List) bool { return l.Format == nav.Setting || l.Folder == g.Content }
	if file := c.MenuFile(g); file != "" && !slices.ContainsFunc(nav.Lists(c), ordersSite) {
		notes = append(notes, fmt.Sprintf("atelier can't read the menu in %s; to choose the order, set site.nav", file))
	}
	return notes
}
