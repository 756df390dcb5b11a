package parse

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
)

// A Candidate is a part of a document that the setting "principles" can select as a rule.
//
// Its ID is the written id, an explicit anchor, the file's name, or the slug of the title. It may repeat.
// Unless the candidate is a heading, its Section is one that only describes the candidate. The Anchor of that
// section is the nearest one that a link can use, or "".
type Candidate struct {
	Definition
	// Start is the offset of its first line, or of the anchor above it.
	Start int
	// ExplicitAnchor is the anchor that the author gave it, or "".
	ExplicitAnchor string
	// HasID means that ID is written in the text, in the front matter, or as the number of the file.
	HasID bool
	// HasRequirement and StartsBold describe its heading, its first paragraph, or its first two cells.
	HasRequirement, StartsBold bool
	// Introduction is the paragraph before the list of an item or the table of a row. It may be the zero value.
	Introduction Lead
}

// Has reports whether the candidate passes a filter: "id", "must", "bold", or "".
func (c *Candidate) Has(filter string) bool {
	switch filter {
	case "id":
		return c.HasID
	case "must":
		return c.HasRequirement
	case "bold":
		return c.StartsBold
	}
	return true
}

// Candidates returns the parts of a form, sorted by offset. The forms are "h1" to "h6", "file", "item",
// "paragraph", and "row". It leaves out generated blocks, tables of contents, and parts without a title. The caller
// owns the result.
func (d *Document) Candidates(form string) []*Candidate {
	r := &candidateReader{Document: d, anchors: d.anchorsByLine(), contents: d.contentsSections()}
	switch form {
	case "file":
		r.file()
	case "item":
		r.items()
	case "paragraph":
		r.paragraphs()
	case "row":
		r.rows()
	default:
		r.headings(form)
	}
	slices.SortStableFunc(r.found, func(a, b *Candidate) int { return a.Start - b.Start })
	return r.found
}

type candidateReader struct {
	*Document
	anchors  map[int]string // the first <a name> or <a id> of each line
	contents map[*Section]bool
	found    []*Candidate
}

func (d *Document) anchorsByLine() map[int]string {
	anchors := map[int]string{}
	for _, t := range d.RawHTML {
		if t.Tag == "a" {
			line := d.File.Line(t.Span.Start)
			anchors[line] = cmp.Or(anchors[line], t.Attributes["name"], t.Attributes["id"])
		}
	}
	return anchors
}

func (r *candidateReader) headings(form string) {
	for _, s := range r.Sections {
		if form != "h"+strconv.Itoa(s.Level) || r.contents[s] {
			continue
		}
		c := readTitle(s.Block, false)
		c.Section = s
		c.Statement = r.below(s)
		r.add(c, s.Body.Start, Slug(c.Title))
	}
}

// file reads the whole document. Its title is in the front matter, in a heading that opens it, or in its name.
func (r *candidateReader) file() {
	isWritten := func(b *Block) bool { return !b.Generated && b.Kind != HeadingBlock }
	isOnlyGenerated := len(r.Generated) > 0 && len(r.Fences) == 0 && !slices.ContainsFunc(r.Blocks, isWritten)
	if r.body < 0 || isOnlyGenerated {
		return
	}
	name := path.Base(source.TrimMarkdownExt(r.File.Path))
	statement := source.Span{Start: r.body, End: r.File.Size()}
	section := &Section{Block: textBlock(name, source.Span{}), Body: statement}
	title, _ := r.Front.Values["title"].(string)
	first := slices.IndexFunc(r.Blocks, func(b *Block) bool { return plaintext.HasAlphanumeric(b.Prose.Text) })
	if first >= 0 && r.Blocks[first].Kind == HeadingBlock && (title == "" || r.Blocks[first].Section.Level == 1) {
		section = r.Blocks[first].Section
		statement.Start = r.below(section).Start
	}
	c := &Candidate{}
	switch {
	case title != "":
		c = readTitle(textBlock(title, r.TitleSpan), false)
	case section.Level > 0:
		c = readTitle(section.Block, false)
	}
	c.Section = section
	c.Statement = statement
	c.Title = cmp.Or(c.Title, name)
	c.ID = cmp.Or(c.ID, r.frontMatterID(), fileNumber(name))
	c.HasID = c.ID != ""
	r.add(c, section.Body.Start, name)
}

// textBlock returns a block for a text that isn't Markdown.
func textBlock(text string, at source.Span) *Block {
	return &Block{Prose: &Prose{Text: text, pieces: []piece{newPiece(0, len(text), at)}}, Span: at}
}

// frontMatterID returns the value of "id" in the front matter, or "". A number keeps its leading zeros.
func (d *Document) frontMatterID() string {
	switch id := d.Front.Values["id"].(type) {
	case nil:
		return ""
	case string:
		return id
	}
	key := d.Front.Keys["id"]
	line := d.File.Slice(source.Span{Start: key.End, End: d.File.LineSpan(d.File.Line(key.End)).End})
	return leadingNumber.FindString(strings.TrimLeft(line, `"': =`))
}

var (
	leadingNumber = regexp.MustCompile(`^\d+(?:\.\d+)*`)
	// leadingDate matches 2024-03-01, 2024_03_01, and 20240301.
	leadingDate = regexp.MustCompile(`^\d{4}[-_]\d\d[-_]\d\d|^(?:19|20)\d\d(?:0[1-9]|1[0-2])[0-3]\d`)
)

// fileNumber returns the number that starts a file's name, or "". A date doesn't count.
func fileNumber(name string) string {
	if leadingDate.MatchString(name) {
		return ""
	}
	return leadingNumber.FindString(name)
}

func (r *candidateReader) items() {
	introductions := r.introductions()
	for _, item := range r.Items {
		b := item.Block
		if item.Depth != 1 || b == nil || r.contents[b.Section] || b.IsContentsEntry() {
			continue
		}
		c := readTitle(b, true)
		c.Introduction = introductions.at(item.Start)
		r.addText(c, b, item.Start, r.itemEnd(item))
	}
}

// itemEnd returns the end of the last line that is indented below an item.
func (d *Document) itemEnd(item *Item) int {
	column := item.Start - d.File.LineSpan(d.File.Line(item.Start)).Start
	end := d.File.LineSpan(d.File.Line(item.end)).End
	for n := d.File.Line(end) + 1; n <= d.File.Lines(); n++ {
		line := d.File.Slice(d.File.LineSpan(n))
		text := strings.TrimLeft(line, " \t")
		if text == "" {
			continue
		}
		if len(line)-len(text) <= column || !strings.ContainsAny(text[:1], "`~|<") {
			break // only fences, tables, and HTML can end after the item's last text
		}
		end = d.File.LineSpan(n).End
	}
	return end
}

// paragraphs reads each paragraph with what follows it up to the next heading.
func (r *candidateReader) paragraphs() {
	end := r.File.Size()
	for _, b := range slices.Backward(r.Blocks) {
		switch {
		case b.Kind == HeadingBlock:
			end = b.Section.Body.Start
		case b.Kind == ParagraphBlock && b.Item == nil && b.Quote == 0 && !b.IsContentsEntry():
			r.addText(readTitle(b, true), b, b.Span.Start, end)
		}
	}
}

// rows reads the rows of all tables except those of violations.
func (r *candidateReader) rows() {
	introductions := r.introductions()
	for _, t := range r.Tables {
		if t.Name(0) == "violation" || r.contents[t.Section] {
			continue
		}
		for _, row := range t.Rows {
			c, block := readRowTitle(row)
			c.Introduction = introductions.at(row.Span.Start)
			r.addText(c, block, row.Span.Start, row.Span.End)
		}
	}
}

// addText adds an item, a paragraph, or a row. Its statement includes its title, which ends in the block.
func (r *candidateReader) addText(c *Candidate, b *Block, start, end int) {
	const maxWords = 8
	start = r.File.LineSpan(r.File.Line(start)).Start
	c.Statement = source.Span{Start: start, End: max(start, end)}
	c.Section = &Section{Block: b, Text: c.Title, Title: c.Title, Span: b.Span, Body: c.Statement, Parent: b.Section}
	words := strings.Fields(c.Title)
	words = slices.DeleteFunc(words, func(word string) bool { return !plaintext.HasAlphanumeric(word) })
	r.add(c, start, Slug(strings.Join(words[:min(len(words), maxWords)], " ")))
	if _, onPage := r.Anchors.Lookup(c.ExplicitAnchor); onPage {
		c.Section.Anchor = c.ExplicitAnchor
	} else if b.Section != nil {
		c.Section.Anchor = b.Section.Anchor
	}
}

// onlyAnchors matches a line with nothing but empty <a> elements.
var onlyAnchors = regexp.MustCompile(`^\s*(?:<a\s[^<>]*>\s*(?:</a>\s*)?)+$`)

// add completes a candidate whose first line starts at an offset. fallback is its id if it has no other.
func (r *candidateReader) add(c *Candidate, start int, fallback string) {
	if c.Section.Block.Generated || (!c.HasID && !plaintext.HasAlphanumeric(c.Title)) {
		return
	}
	line := r.File.Line(start)
	c.Start = start
	c.ExplicitAnchor = cmp.Or(c.ExplicitAnchor, r.anchors[line])
	above := line - 1
	if above > 1 && r.File.LineSpan(above).Len() == 0 {
		above--
	}
	if r.anchors[above] != "" && onlyAnchors.MatchString(r.File.Slice(r.File.LineSpan(above))) {
		c.Start = r.File.LineSpan(above).Start
		c.ExplicitAnchor = cmp.Or(c.ExplicitAnchor, r.anchors[above])
	}
	c.ID = safeID(cmp.Or(c.ID, c.ExplicitAnchor, fallback))
	c.Title = cmp.Or(c.Title, c.ID)
	r.found = append(r.found, c)
}

var unsafeInID = regexp.MustCompile(`[^\pL\pM\pN_.-]+`)

// safeID returns an id that can be a word in a name and the name of a file.
func safeID(id string) string {
	const maxLength = 180 // bytes
	id = unsafeInID.ReplaceAllString(id, "-")
	id = strings.ToValidUTF8(id[:min(len(id), maxLength)], "")
	return cmp.Or(strings.Trim(id, ".-"), "rule")
}
