package check

import (
	"maps"
	"math"
	"slices"

	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
	"atelier/internal/source"
)

// An Outcome is what a check found, after configuration and comments have had
// their say.
type Outcome struct {
	Diagnostics []*diag.Diagnostic
	// Fingerprints are those of Diagnostics.
	Fingerprints []string
	// Suppressed are the findings that a comment silences, with its reason.
	Suppressed []Suppressed
	// Baselined are the findings of Diagnostics that the baseline accepts.
	Baselined map[*diag.Diagnostic]bool
}

// Options are the choices of a check.
type Options struct {
	// Chosen are the rules whose findings are wanted; nil wants all.
	Chosen []*Rule
	// Baseline accepts findings; it may be nil.
	Baseline *Baseline
	// Known, if it is set, tells the findings that are not shown because they were there
	// before a change.
	Known func(*corpus.Corpus, []*diag.Diagnostic) map[*diag.Diagnostic]bool
	// Withheld asks for the findings that follow from others as well.
	Withheld bool
	// Cancelled, where it is set, is asked before each rule. Once it says yes
	// no more rules run, and the outcome means nothing.
	Cancelled func() bool
}

// A Suppressed finding is one that a comment in its document silences.
type Suppressed struct {
	*diag.Diagnostic
	// Reason is what the comment says.
	Reason string
}

// Check runs rules over a corpus. All of them run, so that what is withheld
// does not depend on what is shown. The configuration takes findings out and
// changes severities, comments silence what they name, and the baseline marks
// what it accepts. None of these findings withholds others.
func Check(c *corpus.Corpus, all []*Rule, o Options) Outcome {
	in := Inspect(all, o.Cancelled)
	in.Part(c)
	return in.Outcome(c, o)
}

// Outcome is what an inspection found, like that of [Check], once all parts of the corpus are
// inspected.
func (in *Inspection) Outcome(c *corpus.Corpus, o Options) Outcome {
	all := in.rules
	chosen := o.Chosen
	if chosen == nil {
		chosen = all
	}
	early := source.Filter(all, func(r *Rule) bool { return !r.Late && !r.Last })
	late := source.Filter(all, func(r *Rule) bool { return r.Late && !r.Last })
	last := source.Filter(all, func(r *Rule) bool { return r.Last })
	var active []*Rule
	for _, r := range chosen {
		if s, set := c.Config.SeverityOf(r.Name); !set || s != diag.Off {
			active = append(active, r)
		}
	}
	on := func(d *diag.Diagnostic) bool {
		s, set := c.Config.SeverityOf(d.Rule)
		return (!set || s != diag.Off) && !c.Config.Ignored(d.Rule, d.File.Path)
	}
	wanted := func(d *diag.Diagnostic) bool {
		return on(d) && slices.ContainsFunc(active, func(r *Rule) bool { return r.Name == d.Rule })
	}
	var out Outcome
	var found []*diag.Diagnostic
	used, silencers := map[*parse.Ignore]bool{}, silencers{}
	for _, d := range in.run(c, early, &Pass{Rules: all, catalogue: all}) {
		ig := silencers.of(c, d)
		switch {
		case !on(d):
		case ig == nil:
			found = append(found, d)
		case wanted(d):
			used[ig] = true
			out.Suppressed = append(out.Suppressed, Suppressed{d, ig.Reason})
		}
	}
	further := func(rules []*Rule) []*diag.Diagnostic {
		found := in.run(c, rules, &Pass{Rules: active, catalogue: all, used: used, Baseline: o.Baseline})
		return slices.DeleteFunc(found, func(d *diag.Diagnostic) bool { return !wanted(d) })
	}
	found = append(found, further(late)...)
	for _, d := range found {
		setSeverity(c, d) // before anything is withheld, which only errors do
	}
	diag.Sort(found)
	if o.Baseline != nil {
		fingerprints := Fingerprints(c, found)
		o.Baseline.rename(c, found, fingerprints)
		out.Baselined = o.Baseline.accept(found, fingerprints)
	}
	if !o.Withheld {
		unseen := map[*diag.Diagnostic]bool{}
		maps.Copy(unseen, out.Baselined)
		if o.Known != nil {
			maps.Copy(unseen, o.Known(c, found))
		}
		found = withhold(c, found, unseen)
	}
	out.Diagnostics = append(source.Filter(found, wanted), further(last)...)
	diag.Sort(out.Diagnostics)
	for _, d := range out.Diagnostics {
		setSeverity(c, d)
	}
	for _, s := range out.Suppressed {
		setSeverity(c, s.Diagnostic)
	}
	if !in.Unnamed {
		out.Fingerprints = Fingerprints(c, out.Diagnostics)
	}
	return out
}

// setSeverity gives a finding the severity that the configuration sets for its
// rule.
func setSeverity(c *corpus.Corpus, d *diag.Diagnostic) {
	if s, ok := c.Config.SeverityOf(d.Rule); ok {
		d.Severity = s
	}
}

// silencers are the comments of documents that silence findings, found by document
// and rule: a document may have as many of them as findings.
type silencers map[silencer][]reach

type silencer struct {
	document *corpus.Document
	rule     string
}

// A reach is a comment and the offsets of the findings that it silences. Those of a
// document are sorted by their start, and last is the greatest end so far.
type reach struct {
	*parse.Ignore
	start, last int
}

// of is the comment that silences a finding, the first one if there are several, or
// nil. One without a reason silences nothing.
func (s silencers) of(c *corpus.Corpus, d *diag.Diagnostic) *parse.Ignore {
	doc := c.Document(d.File.Path)
	if doc == nil || doc.File != d.File {
		return nil
	}
	key := silencer{doc, d.Rule}
	reaches, known := s[key]
	if !known {
		reaches = reachesOf(doc, d.Rule)
		s[key] = reaches
	}
	i, _ := slices.BinarySearchFunc(reaches, d.Span.Start, func(r reach, at int) int { return r.last - at })
	if i < len(reaches) && reaches[i].start <= d.Span.Start {
		return reaches[i].Ignore
	}
	return nil
}

func reachesOf(doc *corpus.Document, rule string) []reach {
	var out []reach
	for _, ig := range doc.Ignores {
		now, _ := Current(ig.Rule)
		switch {
		case now != rule || ig.Reason == "":
		case ig.Whole:
			out = append(out, reach{ig, 0, math.MaxInt})
		case ig.Target.Len() > 0:
			out = append(out, reach{ig, ig.Target.Start, ig.Target.End})
		}
	}
	slices.SortStableFunc(out, func(a, b reach) int { return a.start - b.start })
	for i := 1; i < len(out); i++ {
		out[i].last = max(out[i].last, out[i-1].last)
	}
	return out
}

// Keep is the outcome with only the findings that keep chooses, by their index.
func (out Outcome) Keep(keep func(i int) bool) Outcome {
	kept := Outcome{Suppressed: out.Suppressed, Baselined: out.Baselined}
	for i, d := range out.Diagnostics {
		if keep(i) {
			kept.Diagnostics = append(kept.Diagnostics, d)
			if out.Fingerprints != nil {
				kept.Fingerprints = append(kept.Fingerprints, out.Fingerprints[i])
			}
		}
	}
	return kept
}

// Matters reports whether a finding is an error or a warning.
func Matters(d *diag.Diagnostic) bool { return d.Severity >= diag.Warning }
