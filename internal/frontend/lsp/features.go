package lsp

import (
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"slices"

	"go.lsp.dev/protocol"
	"go.lsp.dev/uri"

	"atelier/internal/base/config"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/feature/ide"
)

// A view is the current state of one document.
type view struct {
	*root
	corpus   *corpus.Corpus
	document *corpus.Document
}

// view returns nil if the file isn't a document of a corpus.
func (s *server) view(ctx context.Context, address uri.URI) *view {
	r, name := s.locate(ctx, address)
	if r == nil {
		return nil
	}
	snapshot := r.monitor.Snapshot(ctx)
	if snapshot == nil || snapshot.Corpus().Document(name) == nil {
		return nil
	}
	return &view{r, snapshot.Corpus(), snapshot.Document(name)}
}

// symbolAt is like [ide.SymbolAt]. v may be nil.
func (v *view) symbolAt(p protocol.Position) (*ide.Symbol, source.Span) {
	if v == nil {
		return nil, source.Span{}
	}
	return ide.SymbolAt(v.corpus, v.document, toOffset(v.document.File, p))
}

func (s *server) hover(ctx context.Context, p *protocol.HoverParams) (any, error) {
	v := s.view(ctx, p.TextDocument.URI)
	symbol, span := v.symbolAt(p.Position)
	if symbol == nil {
		return nil, nil
	}
	text := &protocol.MarkupContent{Kind: protocol.MarkupKindMarkdown, Value: ide.Hover(v.corpus, symbol)}
	return &protocol.Hover{Contents: text, Range: new(toRange(v.document.File, span))}, nil
}

func (s *server) definition(ctx context.Context, p *protocol.DefinitionParams) (any, error) {
	v := s.view(ctx, p.TextDocument.URI)
	symbol, _ := v.symbolAt(p.Position)
	if symbol == nil {
		return nil, nil
	}
	return v.toLocation(symbol.Location), nil
}

func (s *server) references(ctx context.Context, p *protocol.ReferenceParams) (any, error) {
	v := s.view(ctx, p.TextDocument.URI)
	symbol, _ := v.symbolAt(p.Position)
	if symbol == nil {
		return nil, nil
	}
	found := ide.References(v.corpus, symbol)
	if p.Context.IncludeDeclaration {
		found = slices.Insert(found, 0, symbol.Location)
	}
	return xslices.Map(found, v.toLocation), nil
}

var symbolKinds = map[ide.Kind]protocol.SymbolKind{
	ide.File:      protocol.SymbolKindFile,
	ide.Heading:   protocol.SymbolKindString,
	ide.Principle: protocol.SymbolKindClass,
	ide.ID:        protocol.SymbolKindConstant,
}

func (s *server) documentSymbol(ctx context.Context, p *protocol.DocumentSymbolParams) (any, error) {
	v := s.view(ctx, p.TextDocument.URI)
	if v == nil {
		return nil, nil
	}
	outline := ide.Outline(v.corpus, v.document)
	support := s.client.Capabilities.TextDocument
	if support != nil && support.DocumentSymbol != nil &&
		isTrue(support.DocumentSymbol.HierarchicalDocumentSymbolSupport) {
		return xslices.Map(outline, toSymbolTree), nil
	}
	return v.toSymbolList(outline), nil
}

func toSymbolTree(s *ide.Symbol) protocol.DocumentSymbol {
	return protocol.DocumentSymbol{
		Name:           s.Name,
		Kind:           symbolKinds[s.Kind],
		Range:          toRange(s.File, s.Body),
		SelectionRange: toRange(s.File, s.Span),
		Children:       xslices.Map(s.Children, toSymbolTree),
	}
}

func (r *root) toSymbolList(symbols []*ide.Symbol) (list []protocol.SymbolInformation) {
	for _, s := range symbols {
		base := protocol.BaseSymbolInformation{Name: s.Name, Kind: symbolKinds[s.Kind]}
		list = append(list, protocol.SymbolInformation{BaseSymbolInformation: base, Location: r.toLocation(s.Location)})
		list = append(list, r.toSymbolList(s.Children)...)
	}
	return list
}

func (s *server) workspaceSymbol(ctx context.Context, p *protocol.WorkspaceSymbolParams) (any, error) {
	if len(s.roots) == 0 { // no file has been opened yet
		for _, dir := range s.projectFolders() {
			s.locate(ctx, uri.File(filepath.Join(dir, config.FileName)))
		}
	}
	var found []protocol.SymbolInformation
	for _, dir := range slices.Sorted(maps.Keys(s.roots)) {
		if snapshot := s.roots[dir].monitor.Snapshot(ctx); snapshot != nil {
			found = append(found, s.roots[dir].toSymbolList(ide.Search(snapshot.Corpus(), p.Query))...)
		}
	}
	return found, nil
}

var completionKinds = map[ide.Kind]protocol.CompletionItemKind{
	ide.File: protocol.CompletionItemKindFile, ide.Heading: protocol.CompletionItemKindReference,
	ide.Principle: protocol.CompletionItemKindClass, ide.ID: protocol.CompletionItemKindConstant,
}

func (s *server) completion(ctx context.Context, p *protocol.CompletionParams) (any, error) {
	v := s.view(ctx, p.TextDocument.URI)
	if v == nil {
		return nil, nil
	}
	found, span := ide.Complete(v.corpus, v.document, toOffset(v.document.File, p.Position))
	list := &protocol.CompletionList{IsIncomplete: len(found) > 0, Items: []protocol.CompletionItem{}}
	for i, c := range found {
		list.Items = append(list.Items, protocol.CompletionItem{
			Label: c.Text, Kind: completionKinds[c.Kind], Detail: protocol.NewOptional(c.Detail),
			SortText: protocol.NewOptional(fmt.Sprintf("%04d", i)), // P2 comes before P10
			TextEdit: &protocol.TextEdit{Range: toRange(v.document.File, span), NewText: c.Text},
		})
	}
	return list, nil
}

func (s *server) inlayHint(ctx context.Context, p *protocol.InlayHintParams) (any, error) {
	v := s.view(ctx, p.TextDocument.URI)
	if v == nil {
		return nil, nil
	}
	file := v.document.File
	span := source.Span{Start: toOffset(file, p.Range.Start), End: toOffset(file, p.Range.End)}
	hints := ide.InlayHints(v.document, span)
	return xslices.Map(hints, func(h ide.InlayHint) protocol.InlayHint {
		return protocol.InlayHint{
			Position:    toPosition(file, h.Offset),
			Label:       protocol.String(h.Label),
			PaddingLeft: new(true),
		}
	}), nil
}
