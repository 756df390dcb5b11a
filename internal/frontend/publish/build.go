// Package publish turns snapshots into a site, either in a folder or as a live preview.
package publish

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync/atomic"

	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/internal/base/plaintext"
	"atelier/internal/base/repourl"
	"atelier/internal/base/term"
	"atelier/internal/check/report"
	"atelier/internal/workspace"
	"atelier/site"
	"atelier/site/highlight"
	"atelier/site/outdir"
)

// ErrCorpusHasErrors means that [BuildOptions.Strict] stopped a build.
var ErrCorpusHasErrors = errors.New("the corpus has errors")

// BuildOptions configure [Build].
type BuildOptions struct {
	// Dir is the output folder. The default is _site in the corpus root.
	Dir string
	// URL replaces the configured URL of the site.
	URL string
	// Strict writes nothing if the corpus has errors that aren't in the baseline.
	Strict bool
	// ShowFindings puts the findings on the pages.
	ShowFindings bool
	// Progress may be nil.
	Progress *term.Progress
}

// A BuildResult describes a build. Its notes are valid even if the build failed.
type BuildResult struct {
	Dir   string
	Files int
	// Notes tell the user about problems that didn't stop the build.
	Notes []string
	// Warnings are about mistakes in the site that the build couldn't avoid.
	Warnings []string
	// Findings are set if the build failed with [ErrCorpusHasErrors]. Only the errors have their whole text.
	Findings *report.Findings
	// HistoryErr is the reason why pages have no dates, or nil.
	HistoryErr error
}

// Build replaces the output folder with the site of a snapshot. Open the workspace with
// [workspace.Options.Publishing].
func Build(ctx context.Context, s *workspace.Snapshot, o BuildOptions) (result BuildResult, err error) {
	options, err := siteOptions(s.Corpus().Config.Site, o.URL)
	if err != nil {
		return result, err
	}
	result.Dir, err = s.SiteFolder(o.Dir)
	if err != nil {
		return result, err
	}
	o.Progress.Begin("checking the corpus")
	pending := make(chan history, 1)
	go func() { pending <- readHistory(ctx, s.Workspace().Dir()) }()
	shown := func(d *diag.Diagnostic) bool { return o.Strict && d.Severity == diag.Error }
	findings, err := s.Check(ctx, workspace.CheckOptions{Shown: shown})
	if err == nil && o.ShowFindings {
		options.Findings, err = s.FindingsForPages(ctx)
	}
	h := <-pending
	if err != nil {
		return result, err
	}
	h.addTo(&options)
	result.HistoryErr = h.err
	found, _ := findings.NotBaselined()
	if site.Broken(found) && o.Strict {
		result.Findings = findings
		return result, ErrCorpusHasErrors
	}
	if site.Broken(found) {
		hint := "to see the errors, run atelier check" + s.Workspace().RootFlag()
		result.Notes = append(result.Notes, report.Summary(findings)+"; "+hint)
	}
	result.Notes = append(result.Notes, leftOut(s.Corpus().Published())...)
	options.Highlighter = new(highlight.Highlighter)
	err = result.write(ctx, s, options, o.Progress)
	if stopped := options.Highlighter.Err(); stopped != nil {
		result.Notes = append(result.Notes, stopped.Error())
	}
	return result, err
}

// write renders a site into Dir, and sets Files and Warnings.
func (r *BuildResult) write(
	ctx context.Context, s *workspace.Snapshot, options site.Options, progress *term.Progress,
) error {
	progress.Begin("rendering")
	if progress != nil {
		options.Progress = progress.Count
	}
	planned, err := site.Prepare(s.Corpus(), s.FS(), options)
	if err != nil {
		return err
	}
	if err := s.CheckSiteNotInput(r.Dir, planned.Paths()); err != nil {
		return err
	}
	var files atomic.Int64
	err = outdir.Write(r.Dir, func(sink outdir.Sink) error {
		return planned.Each(ctx, func(path string, write func(io.Writer) error) error {
			files.Add(1)
			return sink(path, write)
		})
	})
	r.Files = int(files.Load())
	if pointers := planned.LFSPointers(); len(pointers) > 0 && err == nil {
		r.Warnings = append(r.Warnings, fmt.Sprintf("The site has only a Git LFS pointer for %s, such as %s.\n"+
			"Run git lfs pull, and build again. In a workflow, add “lfs: true” to the checkout.",
			plaintext.Count(len(pointers), "file"), pointers[0]))
	}
	return err
}

// siteOptions converts the settings. If url isn't empty, it replaces the configured URL.
func siteOptions(configured config.Site, url string) (site.Options, error) {
	if url == "" {
		url = configured.BaseURL
	}
	baseURL, err := siteURL(url)
	if err != nil {
		return site.Options{}, err
	}
	return site.Options{
		Title:      configured.Title,
		URL:        baseURL,
		Repository: repourl.Repository(configured.Repository),
		Synonyms:   configured.Synonyms,
		Exports:    configured.Exports,
	}, nil
}

// siteURL validates the URL of a site, and makes it end in a slash.
func siteURL(baseURL string) (string, error) {
	if baseURL == "" {
		return "", nil
	}
	if err := config.ValidateBaseURL(baseURL); err != nil {
		return "", fmt.Errorf("invalid site URL: %w", err)
	}
	return strings.TrimSuffix(baseURL, "/") + "/", nil
}
