package workspace

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/fuzzy"
	"atelier/internal/base/safefs"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/feature/scaffold"
)

// An Adoption is the plan for setting up atelier in an existing repository. It doesn't include the baseline.
type Adoption struct {
	// Proposals are the ways to read the rules in the named paths, the best one first.
	Proposals []scaffold.Proposal
	// WithoutRules has the named paths in which the best proposal selects nothing.
	WithoutRules []string
	// Settings is the change of the configuration file. Its path is "" if the file stays as it is.
	Settings source.Change
	// After is the snapshot with these settings.
	After *Snapshot
}

// PlanAdoption proposes the settings for a repository. args are the files and folders with rules, as a user typed
// them. Without any, it selects no rules.
func (s *Snapshot) PlanAdoption(ctx context.Context, args []string) (*Adoption, error) {
	a := &Adoption{After: s}
	settings := s.configFile.content
	if cfg := s.corpus.Config; cfg.Plain && cfg.File == "" {
		settings = []byte(scaffold.PlainConfig)
	} else if len(args) == 0 {
		return a, nil
	}
	var err error
	if len(args) > 0 {
		a.Proposals, err = s.propose(ctx, settings, args)
		if err != nil {
			return nil, err
		}
		best := a.Proposals[0]
		settings = config.AddSelector(settings, best.Selector)
		a.WithoutRules = xslices.Filter(args, func(arg string) bool {
			glob, _ := s.globOf(arg) // propose has checked it
			return len(narrowGlobs([]string{glob}, best.Paths)) == 0
		})
	}
	a.Settings = source.Change{Path: config.FileName, Old: s.configFile.content, New: settings}
	a.After, err = s.With(ctx, []source.Change{a.Settings})
	return a, err
}

// propose returns at least one proposal, each with its globs.
func (s *Snapshot) propose(ctx context.Context, settings []byte, args []string) ([]scaffold.Proposal, error) {
	probe := config.Selector{Each: "file"}
	for _, arg := range args {
		glob, err := s.globOf(arg)
		if err != nil {
			return nil, err
		}
		probe.Files = append(probe.Files, glob)
	}
	// The paths may not be documents yet.
	edited := config.AddSelector(settings, probe)
	_, err := s.workspace.parseConfig(inputFile{content: edited})
	if err != nil || s.workspace.options.ConfigFile != "" {
		return nil, fmt.Errorf("cannot edit %s; add an entry such as this one yourself:\n%s",
			cmp.Or(s.workspace.options.ConfigFile, config.FileName), config.AddSelector(nil, probe))
	}
	probed, err := s.With(ctx, []source.Change{{Path: config.FileName, Old: s.configFile.content, New: edited}})
	if err != nil {
		return nil, err
	}
	documents := xslices.Filter(probed.corpus.Documents, func(d *corpus.Document) bool {
		return d.Selectable() && probe.Matches(d.Path)
	})
	for _, d := range documents {
		if known := s.Document(d.Path); known != nil && len(known.Selected) > 0 {
			return nil, fmt.Errorf("%s already selects rules in %s; change that entry, or name other files",
				config.FileName, d.Path)
		}
	}
	proposals := scaffold.Propose(documents)
	if len(proposals) == 0 {
		return nil, fmt.Errorf("found no rules in %s; name Markdown files that aren't ignored, hidden, "+
			"or already in atelier's own format", strings.Join(args, ", "))
	}
	for i := range proposals {
		p := &proposals[i]
		p.Selector.Files = narrowGlobs(probe.Files, p.Paths)
		for _, name := range p.Excluded {
			if p.Selector.Matches(name) {
				p.Selector.Files = append(p.Selector.Files, "!"+config.LiteralGlob(name))
			}
		}
	}
	return proposals, nil
}

// globOf returns the glob for a file or folder that a user typed.
func (s *Snapshot) globOf(arg string) (string, error) {
	name, err := s.workspace.corpusPath(arg)
	if err != nil {
		return "", err
	}
	info, err := fs.Stat(s.files, name)
	switch {
	case err != nil:
		return "", fmt.Errorf("%s doesn't exist%s", arg, fuzzy.DidYouMean(name, s.corpus.Paths()))
	case info.IsDir():
		return path.Join(config.LiteralGlob(name), "**/*.md"), nil
	}
	return config.LiteralGlob(name), nil
}

// narrowGlobs drops the globs that match none of the paths, and "**" if no path needs it.
func narrowGlobs(globs, paths []string) []string {
	var narrowed []string
	for _, glob := range globs {
		matched := xslices.Filter(paths, func(name string) bool { return config.MatchDocument([]string{glob}, name) })
		flat := strings.Replace(glob, "**/", "", 1)
		isNested := func(name string) bool { return !config.MatchDocument([]string{flat}, name) }
		if !slices.ContainsFunc(matched, isNested) {
			glob = flat
		}
		if len(matched) > 0 && !slices.Contains(narrowed, glob) {
			narrowed = append(narrowed, glob)
		}
	}
	return narrowed
}

var siteLine = regexp.MustCompile(`(?m)^/?_site/?\r?$`)

// IgnoreSite returns the change that makes git ignore the default folder of the site. It returns none if .gitignore
// already has such a line, or isn't a regular file.
func (s *Snapshot) IgnoreSite() []source.Change {
	old, err := safefs.ReadFile(s.files, ".gitignore", safefs.MaxFileSize)
	if (err != nil && !errors.Is(err, fs.ErrNotExist)) || siteLine.Match(old) {
		return nil
	}
	text := string(old)
	if text != "" && !strings.HasSuffix(text, "\n") {
		text += "\n"
	}
	return []source.Change{{Path: ".gitignore", Old: old, New: []byte(text + "/_site/\n")}}
}
