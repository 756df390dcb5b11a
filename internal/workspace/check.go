package workspace

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"

	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/check"
	"atelier/internal/check/report"
	"atelier/internal/corpus"
	"atelier/internal/feature/changes"
)

// CheckOptions narrow a check. The zero value means all rules and all files, with the baseline.
type CheckOptions struct {
	// Select and Ignore are names of rules or groups.
	Select, Ignore []string
	// Paths are the files and folders to report on, relative to the root.
	Paths []string
	// Since is a git revision. Findings that its merge base with HEAD already had are left out.
	Since string
	// NoBaseline also reports the findings that the baseline accepts.
	NoBaseline bool
	// Unsafe makes [Snapshot.Fix] also apply the suggested fixes, after the safe ones.
	Unsafe bool
	// Shown, if set, selects the findings that the caller will print. See [check.Options].
	Shown func(*diag.Diagnostic) bool
}

// Check runs the rules. Findings that the baseline accepts are marked, not removed.
func (s *Snapshot) Check(ctx context.Context, o CheckOptions) (*report.Findings, error) {
	c, err := s.newChecker(ctx, o)
	if err != nil {
		return nil, err
	}
	result, err := c.run(ctx, s)
	if err != nil {
		return nil, err
	}
	return c.findings(s, result), nil
}

// FindingsForPages returns what a check of each single file reports, without the findings in the baseline. So a
// finding is neither grouped with one in another file, nor withheld by it.
func (s *Snapshot) FindingsForPages(ctx context.Context) (found []*diag.Diagnostic, err error) {
	isHidden := func(r diag.Related) bool { return config.Hidden(r.File.Path) } // "did you mean" would quote it
	maySuggest := func(d *diag.Diagnostic) bool { return !slices.ContainsFunc(d.Related, isHidden) }
	c, err := s.newChecker(ctx, CheckOptions{Shown: maySuggest})
	if err != nil {
		return nil, err
	}
	c.options.IncludeFollowUps = true
	result, err := c.run(ctx, s)
	byFile := map[string][]*diag.Diagnostic{}
	for _, d := range result.Diagnostics {
		if owner := s.corpus.Document(c.pathOf(d)); owner != nil && owner.Path != d.File.Path {
			d.File = owner.File
			d.Span = source.Span{}
			found = append(found, d)
		} else if !result.Baselined[d] {
			byFile[d.File.Path] = append(byFile[d.File.Path], d)
		}
	}
	for _, name := range s.corpus.Paths() {
		found = append(found, check.Mistakes(s.corpus, byFile[name])...)
	}
	return found, err
}

// Errors returns the errors that matter to the caller and aren't in the baseline. An error that doesn't matter
// can't withhold them.
func (s *Snapshot) Errors(ctx context.Context, matters func(*diag.Diagnostic) bool) ([]*diag.Diagnostic, error) {
	c, err := s.newChecker(ctx, CheckOptions{})
	if err != nil {
		return nil, err
	}
	for {
		result, err := c.run(ctx, s)
		if err != nil {
			return nil, err
		}
		found, _ := c.findings(s, result).NotBaselined()
		all := xslices.Filter(found, func(d *diag.Diagnostic) bool { return d.Severity == diag.Error })
		selected := xslices.Filter(all, matters)
		if len(all) == 0 || len(selected) > 0 || c.options.IncludeFollowUps {
			return selected, nil
		}
		c.options.IncludeFollowUps = true
	}
}

// Fix applies the safe fixes for the findings of [Snapshot.Check] in memory, until none is left. It
// returns the changes, sorted by path, and the findings that remain after them.
//
// If the fixes of a rule in a file never end, or make the corpus unreadable, it starts again without them.
func (s *Snapshot) Fix(ctx context.Context, o CheckOptions) ([]source.Change, *report.Findings, error) {
	c, err := s.newChecker(ctx, o)
	if err != nil {
		return nil, nil, err
	}
	f := &fixer{check: c.run, unsafe: o.Unsafe, failed: map[fixGroup]bool{}}
	fixed, err := f.fix(ctx, s)
	if err != nil {
		return nil, nil, err
	}
	slices.SortFunc(fixed.changes, func(a, b source.Change) int { return strings.Compare(a.Path, b.Path) })
	return fixed.changes, c.findings(fixed.snapshot, fixed.result), nil
}

// runRules returns the unfiltered result of all rules.
func (s *Snapshot) runRules(ctx context.Context, o check.Options) (check.Result, error) {
	return check.Run(ctx, s.corpus, allRules(), o)
}

// A checker has the resolved [CheckOptions], which stay the same for all rounds of fixes.
type checker struct {
	options check.Options
	paths   []string
	// entryPaths has the path in each entry of the baseline, by fingerprint.
	entryPaths map[string]string
}

func (s *Snapshot) newChecker(ctx context.Context, o CheckOptions) (c *checker, err error) {
	c = &checker{paths: o.Paths, entryPaths: map[string]string{}}
	c.options.Today = s.workspace.Today()
	if !o.Unsafe { // otherwise, every suggestion is needed for its fix
		c.options.Shown = o.Shown
	}
	c.options.Chosen, err = check.Select(allRules(), o.Select, o.Ignore)
	if err != nil {
		return nil, err
	}
	if !o.NoBaseline && s.HasBaseline() {
		c.options.Baseline, err = s.baseline()
		if err != nil {
			return nil, err
		}
		for _, e := range c.options.Baseline.Entries {
			c.entryPaths[e.Fingerprint] = e.Path
		}
	}
	if o.Since == "" {
		return c, nil
	}
	base, err := s.checkBase(ctx, o.Since)
	if errors.Is(err, corpus.ErrNoDocuments) {
		return c, nil // every finding is new
	}
	if err != nil {
		return nil, err
	}
	if o.NoBaseline {
		base.Baseline = nil
	}
	c.options, err = changes.Since(ctx, base, allRules(), c.options)
	return c, err
}

// run checks a snapshot, and keeps the findings that the options select.
func (c *checker) run(ctx context.Context, s *Snapshot) (check.Result, error) {
	options := c.options
	options.InScope = func(d *diag.Diagnostic) bool { return c.covers(s, d) }
	if base := options.Base; base != nil {
		base.OldPaths = changes.RenamedPaths(base.Corpus, s.corpus)
	}
	if options.Baseline != nil && !options.Baseline.File.Has(s.baselineFile.content) { // a fix has changed it
		var err error
		if options.Baseline, err = s.baseline(); err != nil {
			return check.Result{}, err
		}
	}
	result, err := check.Run(ctx, c.corpusOf(s), allRules(), options)
	return result.Filter(func(i int) bool { return c.covers(s, result.Diagnostics[i]) }), err
}

// corpusOf returns the corpus to check. In a change, existing documents keep their dates, and aren't planned.
func (c *checker) corpusOf(s *Snapshot) *corpus.Corpus {
	if c.options.Base == nil {
		return s.corpus
	}
	before := c.options.Base.Corpus
	return changes.WithOldDates(before, s.corpus.WithoutPlansFor(before))
}

func (c *checker) findings(s *Snapshot, result check.Result) *report.Findings {
	findings := report.New(c.corpusOf(s), allRules(), result)
	findings.Within = c.within
	findings.Origin = sync.OnceValue(func() string { return string(s.workspace.Origin(context.Background())) })
	return findings
}

func (c *checker) within(name string) bool {
	return len(c.paths) == 0 || slices.ContainsFunc(c.paths, func(prefix string) bool { return isWithin(name, prefix) })
}

// covers reports whether a finding belongs to the selected paths.
func (c *checker) covers(s *Snapshot, d *diag.Diagnostic) bool {
	if strings.HasPrefix(d.Rule, "change/") && s.corpus.Document(d.File.Path) == nil {
		return true // settings and deleted files affect every path
	}
	return c.within(c.pathOf(d)) && !s.corpus.Checkout.Omits(d.File.Path)
}

// pathOf returns the file that a finding belongs to. For a stale baseline entry, that is the file that it names.
func (c *checker) pathOf(d *diag.Diagnostic) string {
	if d.Rule == "baseline/stale" {
		return c.entryPaths[d.Target]
	}
	return d.File.Path
}
