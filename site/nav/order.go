package nav

import (
	"cmp"
	"fmt"
	"math"
	"path"
	"regexp"
	"slices"
	"sort"
	"strings"

	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
)

// sortedContents returns the paths in a folder that site.nav doesn't name. The index is first. The others are
// sorted by position, then by their order in the index, and then by name.
func (b *builder) sortedContents(folder string) []string {
	type sortKey struct {
		position float64
		mention  int
		name     string
	}
	names := xslices.Filter(b.contents[folder], func(name string) bool { return !b.listed[name] })
	keys := map[string]sortKey{}
	mentions := b.indexOrder(folder)
	for _, name := range names {
		base := path.Base(source.TrimMarkdownExt(name))
		key := sortKey{b.position(name), cmp.Or(mentions[base].place, math.MaxInt), naturalKey(base)}
		if trimNumber(base) != base {
			key.mention = 0 // the number is the order
		}
		keys[name] = key
	}
	slices.SortStableFunc(names, func(first, second string) int {
		x := keys[first]
		y := keys[second]
		return cmp.Or(
			cmp.Compare(x.position, y.position),
			cmp.Compare(x.mention, y.mention),
			cmp.Compare(x.name, y.name),
		)
	})
	return names
}

var digits = regexp.MustCompile(`[0-9]+`)

// naturalKey returns a text that sorts "2-build" before "10-release", and ignores case.
func naturalKey(name string) string {
	return digits.ReplaceAllStringFunc(strings.ToLower(name), func(number string) string {
		number = strings.TrimLeft(number, "0")
		return fmt.Sprintf("%03d%s", len(number), number)
	})
}

// position returns the "order" in the front matter of a document or of a folder's page, or else infinity.
func (b *builder) position(name string) float64 {
	if b.isIndex(name) {
		return math.Inf(-1)
	}
	if d := cmp.Or(b.corpus.Document(name), b.indexOf(name)); d != nil && d.Front.Order != nil {
		return *d.Front.Order
	}
	return math.Inf(1)
}

// itemStart matches the text between the start of a list item or table row and a link at its start.
var itemStart = regexp.MustCompile(`^\s*(?:[-*+|]|\d+[.)])\s+[*_]*\[?$`)

// A listing is the place of a name in the index of its folder.
type listing struct {
	place   int    // starts at 1
	heading string // the title of the section, or "" directly below the title of the index
}

// indexOrder numbers the names in a folder, without extensions, as the lists of links in its index order them. It
// returns nil if the index lists less than half of the folder, because such a list isn't a table of contents.
func (b *builder) indexOrder(folder string) map[string]listing {
	const maxItemStart = 40 // bytes
	index := b.indexOf(folder)
	if index == nil || len(b.contents[folder]) < 2 {
		return nil
	}
	order := map[string]listing{}
	file := index.File
	for _, ref := range index.References {
		if ref.Link == nil || ref.Status != corpus.Resolved || ref.Target == index || ref.Asset {
			continue
		}
		start := ref.Link.Whole.Start
		before := file.Text[file.LineSpan(file.Line(start)).Start:start]
		rest, inside := strings.CutPrefix(source.TrimMarkdownExt(ref.Path), folder+"/")
		name, _, _ := strings.Cut(rest, "/")
		startsItem := len(before) <= maxItemStart && itemStart.MatchString(before)
		if startsItem && order[name].place == 0 && (inside || folder == ".") {
			order[name] = listing{len(order) + 1, headingAbove(index, start)}
		}
	}
	if 2*len(order) < len(b.contents[folder])-1 {
		return nil
	}
	return order
}

// headingAbove returns the title of the last heading before an offset, or "" if that is the title of the document.
func headingAbove(d *corpus.Document, offset int) string {
	i := sort.Search(len(d.Sections), func(i int) bool { return d.Sections[i].Span.Start > offset })
	if i == 0 || d.Sections[i-1].Level == 1 {
		return ""
	}
	return d.Sections[i-1].Title
}

// groupByHeading divides a long list of pages into sections, named after the headings under which the index of their
// folder lists them. Other nodes stay in place.
func groupByHeading(nodes []*Node, listed map[string]listing) []*Node {
	const maxUngrouped = 30
	if len(nodes) <= maxUngrouped {
		return nodes
	}
	var out []*Node
	groups := map[string]*Node{}
	for _, n := range nodes {
		heading := ""
		if len(n.Children) == 0 && n.Document != nil {
			heading = listed[path.Base(source.TrimMarkdownExt(n.Document.Path))].heading
		}
		if heading == "" {
			out = append(out, n)
			continue
		}
		if groups[heading] == nil {
			groups[heading] = &Node{Label: heading}
			out = append(out, groups[heading])
		}
		groups[heading].Children = append(groups[heading].Children, n)
	}
	if len(groups) < 2 {
		return nodes
	}
	return out
}
