package lsp

import (
	"context"
	"maps"
	"reflect"
	"slices"

	"go.lsp.dev/protocol"

	"atelier/internal/base/diag"
	"atelier/internal/base/plaintext"
	"atelier/internal/base/xslices"
	"atelier/internal/feature/ide"
	"atelier/internal/workspace"
)

// publish sends the findings of a report, and clears the files that no longer have any.
func (s *server) publish(ctx context.Context, r *root, report workspace.Report) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if ctx.Err() != nil {
		return // a buffer is newer than the report
	}
	if report.Only != "" {
		s.publishFile(ctx, r, report.Only, report.Findings[report.Only])
		return
	}
	names := slices.Collect(maps.Keys(report.Findings))
	names = slices.AppendSeq(slices.AppendSeq(names, maps.Keys(r.published)), maps.Keys(r.buffers))
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		s.publishFile(ctx, r, name, report.Findings[name])
	}
	if report.Err != nil && !r.failing {
		s.warn(ctx, report.Err.Error())
	}
	r.failing = report.Err != nil
}

// publishFile sends the findings of a file, unless the editor already has them for this version.
func (s *server) publishFile(ctx context.Context, r *root, name string, findings []*diag.Diagnostic) {
	params := &protocol.PublishDiagnosticsParams{URI: r.toURI(name), Diagnostics: xslices.Map(findings, r.toDiagnostic)}
	b, isOpen := r.buffers[name]
	if isOpen {
		params.Version.Set(b.version)
	}
	if !reflect.DeepEqual(params, r.published[name]) {
		s.notify(ctx, protocol.MethodTextDocumentPublishDiagnostics, params)
	}
	r.published[name] = params
	if !isOpen && len(findings) == 0 {
		delete(r.published, name)
	}
}

var severities = map[diag.Severity]protocol.DiagnosticSeverity{
	diag.Error:   protocol.DiagnosticSeverityError,
	diag.Warning: protocol.DiagnosticSeverityWarning,
	diag.Info:    protocol.DiagnosticSeverityInformation,
}

func (r *root) toDiagnostic(d *diag.Diagnostic) protocol.Diagnostic {
	message := plaintext.SafeLine(d.Message)
	if d.Hint != "" {
		message += "\nhelp: " + plaintext.SafeLine(d.Hint)
	}
	for _, line := range d.Snippet {
		message += "\n" + plaintext.SafeLine(line)
	}
	out := protocol.Diagnostic{
		Range:    toRange(d.File, d.Span),
		Severity: severities[d.Severity],
		Source:   protocol.NewOptional("atelier"),
		Message:  protocol.String(message),
	}
	if d.Rule != "" {
		out.Code = protocol.String(d.Rule)
	}
	for _, related := range d.Related {
		out.RelatedInformation = append(out.RelatedInformation, protocol.DiagnosticRelatedInformation{
			Location: r.toLocation(ide.Location{File: related.File, Span: related.Span}),
			Message:  plaintext.SafeLine(related.Message),
		})
	}
	return out
}

// codeAction offers fixes. It waits for the full check, because only that can tell whether a fix is safe.
func (s *server) codeAction(ctx context.Context, p *protocol.CodeActionParams) (any, error) {
	r, name := s.locate(ctx, p.TextDocument.URI)
	wantsFixes := len(p.Context.Only) == 0 || slices.Contains(p.Context.Only, protocol.CodeActionKindQuickFix)
	if r == nil || !wantsFixes {
		return nil, nil
	}
	edits := r.edits
	return deferred(func() (any, error) {
		report, err := r.monitor.Report(ctx)
		r.mu.Lock()
		defer r.mu.Unlock()
		if err != nil || r.edits != edits {
			return nil, protocol.ErrContentModified
		}
		fixes := ide.QuickFixes(report.Findings, name, int(p.Range.Start.Line)+1, int(p.Range.End.Line)+1)
		return xslices.Map(fixes, func(fix ide.QuickFix) protocol.CodeAction {
			return protocol.CodeAction{
				Title:       plaintext.SafeLine(fix.Title),
				Kind:        new(protocol.CodeActionKindQuickFix),
				IsPreferred: new(fix.Safe),
				Diagnostics: []protocol.Diagnostic{r.toDiagnostic(fix.Finding)},
				Edit:        s.toWorkspaceEdit(r, diag.Changes(fix.Edits)),
			}
		}), nil
	}), nil
}
