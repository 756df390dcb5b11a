package mcpserver

import (
	"context"
	"strings"

	"atelier/internal/check/report"
	"atelier/internal/corpus"
	"atelier/internal/feature/explain"
	"atelier/internal/feature/review"
	"atelier/internal/workspace"
)

// The arguments of the tools.
type (
	principlesArguments struct {
		IDs []string `json:"ids,omitempty" jsonschema:"principles (api P4), domains, or violations; omit for the index"`
	}
	explainArguments struct {
		Name string `json:"name" jsonschema:"an id (offset-pagination), a principle (api P4), a domain, or a word"`
	}
	checkArguments struct {
		Paths []string `json:"paths,omitempty" jsonschema:"documents or folders of the corpus; all if empty"`
	}
)

// The longest answers, in bytes.
const (
	maxPrinciplesSize = 80_000
	maxCheckSize      = 8000
	maxExplainSize    = 3000
)

type tools struct{ workspace *workspace.Workspace }

func (t tools) principles(ctx context.Context, in principlesArguments) (string, error) {
	s, err := t.workspace.Snapshot(ctx)
	if err != nil {
		return "", err
	}
	if err := s.RequirePrinciples(); err != nil {
		return "", err
	}
	text, err := review.NewRuleSet(s.Corpus()).On(t.workspace.Today()).Describe(in.IDs)
	return truncate(text, maxPrinciplesSize) + lines(s.UnreadWarnings()...), review.Suggest(err)
}

func (t tools) explain(ctx context.Context, in explainArguments) (string, error) {
	var warnings []string
	options := explain.Options{Compact: true}
	text, err := explain.Lookup(workspace.Rules(), in.Name, options, func() (*corpus.Corpus, error) {
		s, err := t.workspace.Snapshot(ctx)
		if err != nil {
			return nil, err
		}
		warnings = s.UnreadWarnings()
		return s.Corpus(), nil
	})
	return truncate(text+lines(warnings...), maxExplainSize), err
}

func (t tools) check(ctx context.Context, in checkArguments) (string, error) {
	s, err := t.workspace.Snapshot(ctx)
	if err != nil {
		return "", err
	}
	paths, err := s.ResolvePaths(in.Paths)
	if err != nil {
		return "", err
	}
	findings, err := s.Check(ctx, workspace.CheckOptions{Paths: paths})
	if err != nil {
		return "", err
	}
	var b strings.Builder
	err = report.Write(&b, "concise", findings, report.Options{})
	return truncate(b.String()+lines(s.ScopeNotes()...), maxCheckSize) + lines(report.Summary(findings)), err
}

// lines puts each message that isn't empty on its own line.
func lines(messages ...string) string {
	var b strings.Builder
	for _, message := range messages {
		if message != "" {
			b.WriteString(message + "\n")
		}
	}
	return b.String()
}
