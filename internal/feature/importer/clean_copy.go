package importer

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"atelier/internal/base/lockfile"
	"atelier/internal/base/source"
	"atelier/internal/corpus"
	"atelier/internal/parse"
	"atelier/site/routes"
)

// Coding agents read the copy as it is. So it must have no text that people don't see, and the links of adopted
// documents must work without a site generator.

// cleanDocuments removes the hidden text from all Markdown files of the copy, and adapts their links.
func (e *extractor) cleanDocuments() error {
	adopted := map[string]*corpus.Document{} // by path in the lock
	for original, name := range e.copied {
		if d := e.Corpus.Document(original); d != nil && d.Domain.Selected() {
			adopted[name] = d
		}
	}
	for _, name := range slices.Sorted(maps.Keys(e.Lock.Files)) {
		if !source.IsMarkdown(name) {
			continue
		}
		text, err := parse.Bytes(name, e.Files[lockfile.LocalPath(name)]).WithoutHiddenText(true)
		if d := adopted[name]; d != nil && err == nil {
			text, err = e.withWorkingLinks(d, text)
		}
		if err != nil {
			return fmt.Errorf("the source can't be imported: %w", err)
		}
		e.setContent(name, text)
	}
	return nil
}

// withWorkingLinks returns the cleaned text of a document with links to the copied files. A link to anything else
// leads to the site of the source. Without a site, only its text stays.
func (e *extractor) withWorkingLinks(d *corpus.Document, text string) (string, error) {
	name := e.copied[d.Path]
	links := d.LocalLinks()
	linked := parse.Bytes(name, []byte(text)).WithDestinations(func(old string) (string, bool) {
		ref := links[old]
		if ref == nil || old == "" || strings.HasPrefix(old, "#") {
			return "", false
		}
		if target := e.copied[ref.Path]; target != "" {
			now := cmp.Or(routes.Relative(name, target, ""), routes.EscapePath(path.Base(name)))
			written, _, _ := strings.Cut(strings.TrimPrefix(old, "./"), "#")
			return ref.LinkTo(now), written != now
		}
		isOnSite := ref.Target != nil && ref.Target.Published() && ref.Target.Visibility() != corpus.Draft
		if e.Lock.SiteURL == "" || !isOnSite {
			return ref.OmittedURL, true
		}
		page := routes.EscapePath(e.pages.Document(ref.Target))
		return ref.LinkTo(strings.TrimSuffix(e.Lock.SiteURL, "/") + "/" + page), true
	})
	if linked == text {
		return text, nil
	}
	return parse.Bytes(name, []byte(linked)).WithoutHiddenText(true) // without its brackets, a text may be markup
}

// newUnseenTexts has a line for each text in the copy that pages may not show, unless the earlier copy had it too.
// It also names each new or changed SVG image, which has too many ways to hide text. before may be nil.
func newUnseenTexts(before, after *corpus.Corpus) (lines []string) {
	for _, d := range after.ImportedPart().Documents {
		known := map[string]int{}
		if before != nil && before.Document(d.Path) != nil {
			for _, unseen := range before.Document(d.Path).UnseenTexts() {
				known[unseen.Text]++
			}
		}
		for _, unseen := range d.UnseenTexts() {
			known[unseen.Text]--
			if known[unseen.Text] < 0 {
				lines = append(lines, fmt.Sprintf("%s:%d: %s", d.Path, unseen.Line, unseen.Text))
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(after.Import.Files)) {
		isNew := before == nil || before.Import == nil || before.Import.Files[name] != after.Import.Files[name]
		if isNew && strings.EqualFold(path.Ext(name), ".svg") {
			lines = append(lines, lockfile.LocalPath(name)+": the source code of this image")
		}
	}
	return lines
}
