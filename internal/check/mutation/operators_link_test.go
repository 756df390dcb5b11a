package mutation

import (
	"fmt"
	"slices"
	"strings"

	"atelier/internal/base/source"
	"atelier/internal/corpus"
)

// earlier reports whether a document has an earlier Since than another one, and is in another domain.
func earlier(a, b *corpus.Document) bool {
	return a.Row != nil && b.Row != nil && a.Row.Since.Before(b.Row.Since) && a.Domain != nil && a.Domain != b.Domain
}

var linkFaults = []Operator{
	{"link/dangling", eachPath(func(s *Sound, d *corpus.Document, ref *corpus.Reference) []Mutant {
		if ref.Mention.Path == "" || ref.Principle != nil {
			return nil
		}
		// Another letter within the last part of the path, which may wrap.
		text := d.File.Slice(ref.Span)
		i := strings.LastIndexByte(strings.TrimRight(text, "/"), '/') + 2
		if i+1 >= len(text) || text[i] == '\n' || text[i] == '>' {
			return nil
		}
		return []Mutant{at(replace(d, source.Span{Start: ref.Span.Start + i, End: ref.Span.Start + i + 1}, "qq"), ref.Span.Start)}
	})},
	{"link/wrong-case", eachPath(func(_ *Sound, d *corpus.Document, ref *corpus.Reference) []Mutant {
		if ref.Mention.Path == "" || ref.Principle != nil || ref.Target == nil {
			return nil
		}
		text := d.File.Slice(ref.Span)
		i := strings.LastIndexByte(strings.TrimRight(text, "/"), '/') + 1
		if i <= 0 || i >= len(text) || text[i] < 'a' || text[i] > 'z' {
			return nil
		}
		return []Mutant{at(replace(d, source.Span{Start: ref.Span.Start + i, End: ref.Span.Start + i + 1}, strings.ToUpper(text[i:i+1])), ref.Span.Start)}
	})},
	{"link/missing-anchor", eachPath(func(s *Sound, d *corpus.Document, ref *corpus.Reference) []Mutant {
		if ref.Mention.Pattern == nil || ref.Status != corpus.Resolved {
			return nil
		}
		q := ref.Mention.Pattern
		text := d.File.Slice(q.NumberSpan)
		if text == "" || strings.Contains(text, "\n") {
			return nil
		}
		return []Mutant{at(replace(d, q.NumberSpan, fmt.Sprintf("Pattern %d", 50+s.Random.IntN(40))), q.NumberSpan.Start)}
	})},
	{"link/back-link", inProse(func(s *Sound, d *corpus.Document) (string, string) {
		for _, i := range s.Random.Perm(len(s.Documents)) {
			if other := s.Documents[i]; other.Kind == corpus.KindDerived && d.Kind == corpus.KindDerived && earlier(d, other) && s.Manifest.Acknowledges(d.Path, other.Path) == nil {
				return "See `" + other.Path + "` as well.", other.Path
			}
		}
		return "", ""
	})},
	{"link/back-link", inProse(func(s *Sound, d *corpus.Document) (string, string) {
		for _, i := range s.Random.Perm(len(s.AntiPatterns)) {
			a := s.AntiPatterns[i]
			home := a.Home.Target
			if home != nil && earlier(d, home) && s.Manifest.Acknowledges(d.Path, home.Path) == nil {
				return "Avoid `" + a.ID + "` as well.", a.ID
			}
		}
		return "", ""
	})},
	{"link/back-link", inProse(func(s *Sound, d *corpus.Document) (string, string) {
		// A link back to a document of the same Since makes the two domains link to each other. The finding is at
		// the new link if the other direction has more.
		links := map[*corpus.Domain]int{}
		for _, other := range s.Referrers(d) {
			crosses := slices.ContainsFunc(other.Crossings(), func(x corpus.Crossing) bool { return x.Owner == d })
			if !crosses || other.Domain == nil || s.DirectionOf(d, other.Path) != corpus.Unordered {
				continue
			}
			links[other.Domain]++
			if links[other.Domain] > 1 {
				return "See `" + other.Path + "` as well.", other.Path
			}
		}
		return "", ""
	})},
	{"link/dangling", inProse(func(_ *Sound, d *corpus.Document) (string, string) {
		if d.Domain == nil {
			return "", ""
		}
		name := d.Domain.Short + "/never-written.md"
		return "See " + name + " as well.", name
	})},
	{"link/outside-root", inProse(func(*Sound, *corpus.Document) (string, string) {
		return "See [the notes](../../../notes.md) as well.", "../../../notes"
	})},
	{"link/malformed", inProse(func(s *Sound, _ *corpus.Document) (string, string) {
		schemes := []string{"javascript:show", "data:text/html,x", "ftp://example.org/x", "VBScript:x"}
		address := schemes[s.Random.IntN(len(schemes))]
		return "See [the notes](" + address + ") as well.", address
	})},
	{"link/not-published", eachDerived(func(_ *Sound, d *corpus.Document) []Mutant {
		out := paragraphs(d, "See [the draft](_drafts/notes.md) as well.", "_drafts")
		for i := range out {
			draft := d.Path[:strings.LastIndexByte(d.Path, '/')+1] + "_drafts/notes.md"
			out[i].Edits = append(out[i].Edits, Edit{Path: draft, Text: "# Notes\n"})
		}
		return out
	})},
	{"link/unused-acknowledgement", func(s *Sound) []Mutant {
		var out []Mutant
		for _, a := range s.Manifest.Acks {
			target := s.Document(a.To)
			for _, rel := range target.Domain.First.Relations {
				if rel.Document != nil && strings.Contains(rel.Document.Path+".md", strings.TrimSuffix(a.From, ".md")) {
					m := replace(target.Domain.First, rel.Document.Span, s.Core.Path)
					m.Path, m.At = s.Manifest.Document.Path, a.Row.Span.Start
					out = append(out, m)
				}
			}
		}
		return out
	}},
	{"link/malformed", inProse(func(*Sound, *corpus.Document) (string, string) { return "See [the notes][lost] as well.", "lost" })},
	{"link/malformed", inProse(func(*Sound, *corpus.Document) (string, string) {
		return "See [the notes](my notes.md) as well.", "my notes"
	})},
	{"link/unused-acknowledgement", func(s *Sound) []Mutant {
		if s.Manifest == nil || len(s.Manifest.Acks) == 0 {
			return nil
		}
		var out []Mutant
		after := line(s.Manifest.Document, s.Manifest.Acks[len(s.Manifest.Acks)-1].Row.Span.Start)
		for range 40 {
			a, b := s.Documents[s.Random.IntN(len(s.Documents))], s.Documents[s.Random.IntN(len(s.Documents))]
			if a.Kind != corpus.KindDerived || b.Kind != corpus.KindDerived || !earlier(a, b) || s.Manifest.Acknowledges(a.Path, b.Path) != nil {
				continue
			}
			out = append(out, insert(s.Manifest.Document, after.End, fmt.Sprintf("| `%s` | `%s` | IDEATE-40 | Both teams agreed |\n", a.Path, b.Path), ""))
		}
		return out
	}},
}

// linkedFromOtherDomain reports whether a document of another domain links to a document, or to something that it owns.
func linkedFromOtherDomain(s *Sound, d *corpus.Document) bool {
	return slices.ContainsFunc(s.Documents, func(other *corpus.Document) bool {
		return slices.ContainsFunc(other.Crossings(), func(x corpus.Crossing) bool { return x.Owner == d })
	})
}
