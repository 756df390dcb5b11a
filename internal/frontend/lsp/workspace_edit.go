package lsp

import (
	"strings"

	"go.lsp.dev/protocol"
	"go.lsp.dev/uri"

	"atelier/internal/base/source"
	"atelier/internal/base/textdiff"
	"atelier/internal/base/xslices"
)

// editSupport returns what the editor can do in a workspace edit.
func (s *server) editSupport() protocol.WorkspaceEditClientCapabilities {
	if w := s.client.Capabilities.Workspace; w != nil && w.WorkspaceEdit != nil {
		return *w.WorkspaceEdit
	}
	return protocol.WorkspaceEditClientCapabilities{}
}

// toWorkspaceEdit converts changes to the text of files. If the editor supports versions, it can
// reject the edit for a buffer that has changed in the meantime.
func (s *server) toWorkspaceEdit(r *root, changes []source.Change) *protocol.WorkspaceEdit {
	edit := &protocol.WorkspaceEdit{}
	support := s.editSupport()
	if !isTrue(support.DocumentChanges) && len(support.ResourceOperations) == 0 {
		edit.Changes = map[uri.URI][]protocol.TextEdit{}
		for _, c := range changes {
			edit.Changes[r.toURI(c.Path)] = toTextEdits(c)
		}
		return edit
	}
	for _, c := range changes {
		document := &protocol.TextDocumentEdit{}
		document.TextDocument.URI = r.toURI(c.Path)
		if b, isOpen := r.buffers[c.Path]; isOpen {
			document.TextDocument.Version = &b.version
		}
		for _, e := range toTextEdits(c) {
			document.Edits = append(document.Edits, &e)
		}
		edit.DocumentChanges = append(edit.DocumentChanges, document)
	}
	return edit
}

// toTextEdits returns small edits, so that the cursor and the marks stay in place.
func toTextEdits(c source.Change) []protocol.TextEdit {
	before := source.NewFile(c.Path, c.Old)
	after := source.NewFile(c.Path, c.New)
	return xslices.Map(textdiff.Edits(before.Text, after.Text), func(e textdiff.Edit) protocol.TextEdit {
		return protocol.TextEdit{
			Range:   toRange(before, source.Span{Start: e.Start, End: e.End}),
			NewText: strings.ReplaceAll(e.Text, "\n", after.LineEnd),
		}
	})
}

func isTrue(capability *bool) bool { return capability != nil && *capability }
