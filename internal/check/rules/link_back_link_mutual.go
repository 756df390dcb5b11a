package rules

import (
	"atelier/internal/check"
	"atelier/internal/diag"
	"atelier/internal/source"
)

// mutualLinks reports the domains that link to each other, if there is no manifest that
// says which of them is older.
func mutualLinks(p *check.Pass, links []firstLink) {
	first := map[pair]firstLink{}
	for _, x := range links {
		first[x.ends] = x
	}
	for _, x := range links {
		ends := x.ends
		back, ok := first[pair{ends.to, ends.from}]
		if !ok || ends.from < ends.to {
			continue
		}
		p.Report(diag.At(x.file, x.span, ends.to).Say("“%s” and “%s” link to each other", ends.from, ends.to).
			Help("remove the links in one direction, or add a manifest that defines the order of the documents").
			See(back.file, back.span, "the first link in the other direction"))
	}
}

// A pair is the folders of the domains at both ends of a link.
type pair struct{ from, to string }

type firstLink struct {
	ends pair
	file *source.File
	span source.Span
}

// keepFirstCrossings keeps the first link of each domain to each other one.
func keepFirstCrossings(p *check.Pass) {
	seen := map[pair]bool{}
	for _, x := range p.Corpus.Crossings() {
		if ends := (pair{p.Corpus.FolderOf(x.From), x.Folder}); !seen[ends] {
			seen[ends] = true
			p.Keep(x.From, firstLink{ends, x.From.File, x.Span})
		}
	}
}
