package corpus

import (
	"slices"
	"strings"

	"atelier/internal/parse"
)

// A LooseLink is text that was meant as a link but doesn't render as one.
type LooseLink struct {
	parse.LooseLink
	// Exists is set if the destination exists.
	Exists bool
}

// readLooseLinks finds the malformed links in the document.
func (r *resolver) readLooseLinks() {
	d := r.d
	var labels []LooseLink
	for _, l := range d.Loose {
		switch {
		case placeholder(l.Destination):
		case l.Gap.Len() > 0 || l.Swapped[0].Len() > 0:
			// Parentheses can follow brackets in ordinary prose, so require a real destination.
			if r.leads(l.Destination) {
				d.LooseLinks = append(d.LooseLinks, LooseLink{LooseLink: l, Exists: true})
			}
		case l.Note:
			d.LooseLinks = append(d.LooseLinks, LooseLink{LooseLink: l})
		case l.Destination != "":
			d.LooseLinks = append(d.LooseLinks, LooseLink{LooseLink: l, Exists: r.fileExists(l.Destination)})
		case l.Leads && (len(d.LinkDefs) == 0 || strings.Contains(l.Label, " ")):
		default:
			labels = append(labels, LooseLink{LooseLink: l})
		}
	}
	labels = r.loseDefinitions(labels)
	const many = 20 // more than this are probably test names, not forgotten labels
	if (r.c.HoldsDomains() || len(labels) <= many) && !bracketsAreTags(d, d.Tags, len(labels)) {
		d.LooseLinks = append(d.LooseLinks, labels...)
		slices.SortStableFunc(d.LooseLinks, func(a, b LooseLink) int { return a.Span.Start - b.Span.Start })
	}
}

// leads reports whether a destination is a URL, an existing file, or an existing anchor.
func (r *resolver) leads(destination string) bool {
	if external(destination) {
		return true
	}
	if fragment, ok := strings.CutPrefix(destination, "#"); ok {
		_, found := r.d.Anchors.Lookup(fragment)
		return found
	}
	return strings.Trim(pathOf(destination), "./") != "" && r.fileExists(destination)
}

// bracketsAreTags reports whether a document habitually uses brackets as tags, as in "sync the
// teams [nice to have][jane]". Such a document defines no labels and has many lone brackets.
func bracketsAreTags(d *Document, alone, labels int) bool {
	const few = 3
	return len(d.LinkDefs) == 0 && len(d.LostDefinitions) == 0 && alone > max(few, labels)
}

// loseDefinitions removes the labels that have a malformed definition, and records the first such
// definition in each paragraph instead.
func (r *resolver) loseDefinitions(labels []LooseLink) []LooseLink {
	if len(labels) == 0 {
		return nil
	}
	for _, b := range r.d.Blocks {
		if b.Generated {
			continue
		}
		lost := b.LostDefinitions(r.d.File)
		missed := false
		completed := len(lost) > 0 && placeholder(lost[0].Destination) // by the site generator
		for _, l := range lost {
			n := len(labels)
			labels = slices.DeleteFunc(labels, func(loose LooseLink) bool { return l.Defines(loose.Label) })
			missed = missed || len(labels) < n
			if completed && len(labels) < n {
				r.otherLink(&parse.Link{Kind: parse.HTMLLink, Destination: l.Destination, Span: l.DestinationSpan, Whole: l.Span, Label: l.Label})
			}
		}
		if missed && !completed {
			r.d.LostDefinitions = append(r.d.LostDefinitions, lost[0])
		}
	}
	return labels
}
