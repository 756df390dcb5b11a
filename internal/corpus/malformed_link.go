package corpus

import (
	"slices"
	"strings"

	"atelier/internal/parse"
)

// A MalformedLink is text that was meant as a link but doesn't render as one.
type MalformedLink struct {
	parse.MalformedLink
	// Exists is set if the destination exists.
	Exists bool
}

// readMalformedLinks finds the malformed links in the document.
func (r *resolver) readMalformedLinks() {
	d := r.d
	var labels []MalformedLink
	for _, l := range d.SuspectLinks {
		switch {
		case l.InHTML:
			d.MalformedLinks = append(d.MalformedLinks, MalformedLink{MalformedLink: l})
		case l.Gap.Len() > 0 || l.Swapped[0].Len() > 0:
			// Parentheses can follow brackets in ordinary prose, so require a real destination.
			if r.isRealDestination(l.Destination) {
				d.MalformedLinks = append(d.MalformedLinks, MalformedLink{MalformedLink: l, Exists: true})
			}
		case l.Footnote:
			d.MalformedLinks = append(d.MalformedLinks, MalformedLink{MalformedLink: l})
		case l.Destination != "":
			d.MalformedLinks = append(d.MalformedLinks, MalformedLink{
				MalformedLink: l,
				Exists:        r.fileExists(l.Destination),
			})
		case l.StartsItem && (len(d.LinkDefs) == 0 || strings.Contains(l.Label, " ")):
		default:
			labels = append(labels, MalformedLink{MalformedLink: l})
		}
	}
	labels = r.readMalformedLinkDefs(labels)
	const many = 20 // more than this are probably test names, not forgotten labels
	if (r.c.IsStrict(d.Path) || len(labels) <= many) && !bracketsAreTags(d, d.Tags, len(labels)) {
		d.MalformedLinks = append(d.MalformedLinks, labels...)
		slices.SortStableFunc(d.MalformedLinks, func(a, b MalformedLink) int { return a.Span.Start - b.Span.Start })
	}
}

// isRealDestination reports whether a destination is a URL, an existing file, or an existing anchor.
func (r *resolver) isRealDestination(destination string) bool {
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
	return len(d.LinkDefs) == 0 && len(d.MalformedLinkDefs) == 0 && alone > max(few, labels)
}

// readMalformedLinkDefs removes the labels that have a malformed definition, and records the first such
// definition in each paragraph instead.
func (r *resolver) readMalformedLinkDefs(labels []MalformedLink) []MalformedLink {
	if len(labels) == 0 {
		return nil
	}
	for _, b := range r.d.Blocks {
		if b.Generated {
			continue
		}
		lost := b.MalformedLinkDefs(r.d.File)
		missed := false
		for _, l := range lost {
			n := len(labels)
			labels = slices.DeleteFunc(labels, func(loose MalformedLink) bool { return l.Defines(loose.Label) })
			missed = missed || len(labels) < n
		}
		if missed {
			r.d.MalformedLinkDefs = append(r.d.MalformedLinkDefs, lost[0])
		}
	}
	return labels
}
