package corpus

import (
	"cmp"
	"net/url"
	"path"
	"slices"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus/filetree"
	"atelier/internal/parse"
)

// This file finds the names in the manifest's table rows and list items. The section "The manifest" of
// docs/format.md defines them.

// readNames sets Names and Tables.
func (m *Manifest) readNames(c *Corpus) {
	d := m.Document
	for _, t := range d.Tables {
		schema := d.Schema(t)
		if t.Generated || (schema != nil && schema.Name != ManifestSchema) {
			continue
		}
		if t.HasColumn("path") {
			m.Tables = append(m.Tables, t)
		}
		for _, row := range t.Rows {
			m.Names = append(m.Names, c.namesInRow(row)...)
		}
	}
	for _, b := range d.Blocks {
		if b.Table == nil && !b.Generated {
			m.Names = append(m.Names, c.namesInText(b)...)
		}
	}
	slices.SortStableFunc(m.Names, func(a, b *ManifestRow) int { return a.Span.Start - b.Span.Start })
	for _, r := range m.Names {
		r.Exists = c.isFile(r.Path)
	}
}

func (c *Corpus) isFile(name string) bool {
	exists, folder, _ := c.tree.Find(name)
	return exists && !folder
}

// namesInRow returns what a table row lists. It is about its first name, and the Path cell comes first.
func (c *Corpus) namesInRow(row *parse.Row) []*ManifestRow {
	var names []*ManifestRow
	folder := ""
	cells := row.Cells
	if first := row.Cell("path"); first != nil {
		cells = append([]*parse.Block{first}, xslices.Filter(cells, func(b *parse.Block) bool { return b != first })...)
	}
	for _, cell := range cells {
		listed := c.linkedNames(cell)
		column := row.Table.Name(cell.Column)
		if describes := column == "since" || column == "status" || (column == "title" && cell.Column > 0); !describes {
			listed = append(listed, c.namesInFolder(cell, folder, listed != nil)...)
			if listed == nil {
				folder = cmp.Or(folder, c.folderNamed(strings.TrimSpace(cell.Prose.Text)))
				if r := c.nameAt(cell, parse.Range{End: len(cell.Prose.Text)}); r != nil {
					listed = append(listed, r)
				}
			}
		}
		if len(names) == 0 && len(listed) > 0 {
			listed[0].IsSubject = true
			folder = path.Dir(listed[0].Path)
		}
		names = append(names, listed...)
	}
	readColumns(row, names)
	return names
}

// readColumns gives the names in a table row the values of its optional columns. In a domain's row, they apply only to
// that domain's documents.
func readColumns(row *parse.Row, names []*ManifestRow) {
	column := func(name string) (*parse.Block, string) {
		if cell := row.Cell(name); cell != nil {
			return cell, strings.TrimSpace(cell.Prose.Text)
		}
		return nil, ""
	}
	titleCell, title := column("title")
	sinceCell := row.Cell("since")
	statusCell, status := column("status")
	status = strings.ToLower(status)
	if strings.IndexAny(status, "✓✔✅☑") == 0 {
		status = StatusComplete
	}
	for _, r := range names {
		r.Span = row.Span
		domain := config.DomainOf(names[0].Path)
		if domain != "" && r.Block != names[0].Block && !filetree.InFolder(r.Path, domain) {
			continue
		}
		if r.IsSubject && titleCell != r.Block {
			r.TitleCell = titleCell
			r.Title = title
		}
		r.readSince(sinceCell)
		r.StatusCell = statusCell
		r.Status = status
		r.Planned = status == "planned"
	}
}

// nameAt returns the document that a range of a block names, or nil. A path doesn't have to exist.
func (c *Corpus) nameAt(b *parse.Block, at parse.Range) *ManifestRow {
	r := &ManifestRow{Block: b, Name: at}
	text := strings.TrimSpace(r.NameText())
	r.Path = c.documentAt(text)
	if r.Path != "" && strings.ContainsAny(text, "/.") {
		return r
	}
	if d := c.principlesNamed(text); d != nil {
		r.Path = d.Path
		r.Form = ByDomain
		return r
	}
	if r.Path == "" && c.folderNamed(text) == "" && (r.InPathColumn() || c.looksLikePath(text)) {
		r.Path = DocumentPath(text)
		if strings.HasSuffix(text, "/") {
			r.Path = config.PrinciplesOf(path.Clean(text))
		}
		return r
	}
	if r.Path != "" && r.InPathColumn() {
		return r
	}
	return nil
}

// principlesNamed returns the principles of the domain with a name, or the core document, or nil.
func (c *Corpus) principlesNamed(name string) *Document {
	if d := c.DomainCalled(name); d != nil {
		return d.First
	}
	if c.Core != nil && c.namesCore(strings.ToLower(name)) {
		return c.Core
	}
	return nil
}

// linkedPath returns the path from the root that a link of the manifest points to, or "".
func (c *Corpus) linkedPath(l *parse.Link) string {
	u, err := url.Parse(l.Destination)
	switch {
	case err != nil || u.Scheme != "" || u.Host != "" || u.Path == "":
		return ""
	case path.IsAbs(u.Path):
		return path.Clean(u.Path[1:])
	}
	return path.Join(path.Dir(c.Config.Manifest), u.Path)
}

// documentAt returns the existing document for a path, or "". A domain's folder means its principles, and the path
// may start with the name of a domain.
func (c *Corpus) documentAt(text string) string {
	name := DocumentPath(text)
	if c.isFile(name) && !strings.HasSuffix(text, "/") {
		return name
	}
	if first := config.PrinciplesOf(strings.TrimSuffix(name, ".md")); text != "" && c.isFile(first) {
		return first
	}
	domain, rest, _ := strings.Cut(name, "/")
	if d := c.domainName[domain]; d != nil && c.isFile(path.Join(d.Path, rest)) {
		return path.Join(d.Path, rest)
	}
	return ""
}

// looksLikePath reports whether a text can only mean a document or a domain of the corpus.
func (c *Corpus) looksLikePath(text string) bool {
	root, rest, _ := strings.Cut(text, "/")
	switch {
	case strings.ContainsAny(text, " ,*{<…:"), strings.Contains(text, "..."), root == "" || root == "..":
		return false
	case rest == "": // a name alone may be that of a file in any folder
		return source.IsMarkdown(text) && path.Ext(text) != text && len(c.filesByName()[text]) == 0
	}
	return source.IsMarkdown(text) || (slices.Contains(c.roots, root) && path.Ext(text) == "")
}

// folderNamed returns the existing folder whose path is a text with a slash, or "".
func (c *Corpus) folderNamed(text string) string {
	if _, isFolder, _ := c.tree.Find(path.Clean(text)); !isFolder || !strings.Contains(text, "/") {
		return ""
	}
	return path.Clean(text)
}

// namesInFolder reads a cell such as "queues, streams". It returns nil unless each name is one word, and at least
// one of them is a document of the folder. A name may also be a whole path. If hasLinks is set, it skips the links.
func (c *Corpus) namesInFolder(cell *parse.Block, folder string, hasLinks bool) []*ManifestRow {
	if folder == "" {
		return nil
	}
	var names []*ManifestRow
	hasDocument := false
	start := 0
	for part := range strings.SplitSeq(cell.Prose.Text, ",") {
		word := strings.TrimSpace(part)
		at := parse.Range{Start: start + strings.Index(part, word)}
		at.End = at.Start + len(word)
		start += len(part) + len(",")
		if _, inLink := cell.Prose.InLink(at.Start); word == "" || (hasLinks && inLink) {
			continue
		}
		if strings.Contains(word, " ") {
			return nil
		}
		r := &ManifestRow{Block: cell, Name: at, Form: ByFileName}
		r.Path = DocumentPath(path.Join(folder, word))
		if c.isFile(r.Path) {
			hasDocument = true
		} else if whole := c.nameAt(cell, at); whole != nil && whole.Form == ByPath {
			r.Path = whole.Path
			hasDocument = hasDocument || len(word) < len(strings.TrimSpace(cell.Prose.Text))
		}
		names = append(names, r)
	}
	if !hasDocument {
		return nil
	}
	return names
}

// maxItemNameWords limits the words of the name that starts a list item.
const maxItemNameWords = 8

// nameStarting returns the document that the start of a list item names, or nil. The longest name wins.
func (c *Corpus) nameStarting(b *parse.Block) (found *ManifestRow) {
	if link, ok := b.Prose.InLink(0); ok {
		return c.nameAt(b, parse.Range{End: link.End})
	}
	if code, ok := b.Prose.InCode(0); ok {
		return c.nameAt(b, code)
	}
	text := b.Prose.Text
	end := 0
	for range maxItemNameWords {
		word, _, more := strings.Cut(text[end:], " ")
		end += len(word)
		name := strings.TrimRight(text[:end], ",:;.")
		if r := c.nameAt(b, parse.Range{End: len(name)}); r != nil {
			found = r
		}
		if !more {
			break
		}
		end += len(" ")
	}
	return found
}

// namesInText returns what a list item, a paragraph, or a heading lists. An item is about its first name.
func (c *Corpus) namesInText(b *parse.Block) []*ManifestRow {
	names := c.linkedNames(b)
	if b.Item != nil && b.Item.Block == b {
		if len(names) == 0 || names[0].Name.Start > 0 {
			if start := c.nameStarting(b); start != nil {
				names = slices.Insert(names, 0, start)
			}
		}
		if len(names) > 0 {
			names[0].IsSubject = names[0].Name.Start == 0
		}
	}
	for _, r := range names {
		r.Span = b.Span
	}
	return names
}

// linkedNames returns the documents that the links of a block point to.
func (c *Corpus) linkedNames(b *parse.Block) (names []*ManifestRow) {
	for _, text := range b.Prose.Links() {
		target := c.linkedPath(text.Link)
		name := c.documentAt(target)
		if name == "" && source.IsMarkdown(target) && !leavesRoot(target) {
			name = target
		}
		if name != "" {
			at := parse.Range{Start: text.Start, End: text.End}
			names = append(names, &ManifestRow{Block: b, Name: at, Link: text.Link, Path: name})
		}
	}
	return names
}
