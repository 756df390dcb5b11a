package lsp

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"

	"go.lsp.dev/protocol"
	"go.lsp.dev/uri"

	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/feature/ide"
	"atelier/internal/feature/refactor"
)

// renamable is like [refactor.SymbolAt]. v may be nil.
func (v *view) renamable(p protocol.Position) (refactor.Symbol, bool) {
	if v == nil {
		return refactor.Symbol{}, false
	}
	return refactor.SymbolAt(v.corpus, v.document.Path, toOffset(v.document.File, p))
}

func (s *server) prepareRename(ctx context.Context, p *protocol.PrepareRenameParams) (any, error) {
	v := s.view(ctx, p.TextDocument.URI)
	symbol, found := v.renamable(p.Position)
	if !found {
		return nil, nil
	}
	// VS Code rejects a range of several lines, such as a wrapped title.
	file := v.document.File
	line := file.LineSpan(file.Line(toOffset(file, p.Position)))
	span := source.Span{Start: max(symbol.Span.Start, line.Start), End: min(symbol.Span.End, line.End)}
	return &protocol.PrepareRenamePlaceholder{Range: toRange(file, span), Placeholder: symbol.Text}, nil
}

func (s *server) rename(ctx context.Context, p *protocol.RenameParams) (any, error) {
	v := s.view(ctx, p.TextDocument.URI)
	symbol, found := v.renamable(p.Position)
	if !found {
		return nil, errors.New("there is nothing to rename here; " +
			"put the cursor on a heading, a citation, a link, or the id of a violation")
	}
	return s.refactor(ctx, v.root, refactor.Rename(symbol.Name, p.NewName), nil)
}

// willRenameFiles updates the references to files that the editor is about to move.
func (s *server) willRenameFiles(ctx context.Context, p *protocol.RenameFilesParams) (any, error) {
	all := &protocol.WorkspaceEdit{}
	for r, moves := range s.movesByRoot(ctx, p.Files) {
		edit, err := s.refactor(ctx, r, refactor.Move(moves), moves)
		if err != nil { // editors hide errors of this request, and move the files anyway
			s.warn(ctx, "The references weren't updated: "+err.Error())
			continue
		}
		maps.Copy(edit.Changes, all.Changes)
		all.Changes = edit.Changes
		all.DocumentChanges = append(all.DocumentChanges, edit.DocumentChanges...)
	}
	return all, nil
}

// movesByRoot returns the old and new paths of the moves that affect a corpus.
func (s *server) movesByRoot(ctx context.Context, files []protocol.FileRename) map[*root]map[string]string {
	moves := map[*root]map[string]string{}
	for _, file := range files {
		r, from := s.locate(ctx, uri.URI(file.OldURI))
		if r == nil {
			continue
		}
		if snapshot := r.monitor.Snapshot(ctx); snapshot == nil || !ide.UsesPath(snapshot.Corpus(), from) {
			continue
		}
		if moves[r] == nil {
			moves[r] = map[string]string{}
		}
		moves[r][from], _ = pathIn(r.dir, filePath(uri.URI(file.NewURI))) // refactor rejects a path outside the root
	}
	return moves
}

// refactor returns the edit for an operation. editorMoves are the files and folders that the editor
// moves itself, after it has applied the edit.
func (s *server) refactor(
	ctx context.Context, r *root, operation refactor.Operation, editorMoves map[string]string,
) (*protocol.WorkspaceEdit, error) {
	snapshot, err := r.workspace.Snapshot(ctx) // the monitor's snapshot may have old settings
	if err != nil {
		return nil, err
	}
	result, err := snapshot.Refactor(ctx, operation)
	if err != nil {
		return nil, err
	}
	changes := source.BeforeMoves(result.Changes, result.Moves)
	edit := s.toWorkspaceEdit(r, xslices.Filter(changes, func(c source.Change) bool { return !c.Delete }))
	maps.DeleteFunc(result.Moves, func(from, _ string) bool { return isMoved(from, editorMoves) })
	if err := s.addFileOperations(r, edit, changes, result.Moves); err != nil {
		return nil, err
	}
	if message := r.workspace.DescribeRemovedText(ctx, result.Changes); message != "" {
		s.warn(ctx, message)
	}
	if len(result.Skipped) > 0 {
		s.warn(ctx, skippedMessage(result.Skipped))
	}
	return edit, nil
}

// isMoved reports whether a path, or a folder above it, is a key of moves.
func isMoved(name string, moves map[string]string) bool {
	return name != "." && (moves[name] != "" || isMoved(path.Dir(name), moves))
}

// addFileOperations creates files before the text edits, and deletes and moves files after them.
func (s *server) addFileOperations(
	r *root, edit *protocol.WorkspaceEdit, changes []source.Change, moves map[string]string,
) (err error) {
	need := func(kind protocol.ResourceOperationKind) string {
		if !slices.Contains(s.editSupport().ResourceOperations, kind) {
			err = fmt.Errorf("your editor can't %s files for a server; run atelier rename instead", kind)
		}
		return string(kind)
	}
	var before, after []protocol.DocumentChange
	for _, c := range changes {
		if c.Delete {
			kind := need(protocol.ResourceOperationKindDelete)
			after = append(after, &protocol.DeleteFile{Kind: kind, URI: r.toURI(c.Path)})
		} else if c.Old == nil {
			kind := need(protocol.ResourceOperationKindCreate)
			before = append(before, &protocol.CreateFile{Kind: kind, URI: r.toURI(c.Path)})
		}
	}
	for _, from := range slices.Sorted(maps.Keys(moves)) {
		kind := need(protocol.ResourceOperationKindRename)
		after = append(after, &protocol.RenameFile{Kind: kind, OldURI: r.toURI(from), NewURI: r.toURI(moves[from])})
	}
	edit.DocumentChanges = slices.Concat(before, edit.DocumentChanges, after)
	return err
}

func skippedMessage(skipped []refactor.Place) string {
	const maxPlaces = 10
	places := xslices.Map(skipped, func(p refactor.Place) string { return fmt.Sprintf("%s:%d", p.Path, p.Line) })
	if len(places) > maxPlaces {
		places = append(places[:maxPlaces], fmt.Sprintf("%d more", len(places)-maxPlaces))
	}
	return "Check these mentions by hand: " + plaintext.List(places, "and")
}
