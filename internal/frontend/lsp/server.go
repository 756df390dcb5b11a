// Package lsp answers editors over the Language Server Protocol. It only translates: findings come
// from a [workspace.Monitor], and all other answers from the packages ide and refactor.
//
// Messages are handled in order, so each request sees the edits before it. Checks run in the
// background. The server never writes a file, because the editor applies all edits.
package lsp

import (
	"context"
	"errors"
	"fmt"
	"io"
	"runtime/debug"
	"sync"

	"go.lsp.dev/jsonrpc2"
	"go.lsp.dev/protocol"

	"atelier/internal/workspace"
)

type server struct {
	options workspace.Options
	version string
	stream  jsonrpc2.Stream
	running sync.WaitGroup

	client   *protocol.InitializeParams // nil until the first request
	shutDown bool
	roots    map[string]*root // by folder
}

// Serve answers one editor until it sends "exit", in ends, or ctx ends. If o.Dir is empty, each file
// belongs to the nearest root, so one server can handle several corpora.
func Serve(ctx context.Context, o workspace.Options, version string, in io.Reader, out io.Writer) error {
	s := &server{options: o, version: version, stream: newStream(in, out), roots: map[string]*root{}}
	ctx, cancel := context.WithCancel(ctx)
	defer s.closeRoots()
	defer cancel()
	s.options.Warnf = func(format string, args ...any) { s.log(ctx, fmt.Sprintf(format, args...)) }
	// The buffer lets an editor finish writing while the server is busy.
	messages := make(chan incoming, 64)
	go s.read(ctx, messages)
	for {
		select {
		case <-ctx.Done():
			return nil
		case next := <-messages:
			if done, err := s.receive(ctx, next); done {
				return err
			}
		}
	}
}

func newStream(in io.Reader, out io.Writer) jsonrpc2.Stream {
	return jsonrpc2.NewHeaderStream(struct {
		io.ReadCloser
		io.Writer
	}{io.NopCloser(in), out})
}

type incoming struct {
	message jsonrpc2.Message
	err     error
}

func (s *server) read(ctx context.Context, messages chan<- incoming) {
	for ctx.Err() == nil {
		message, err := readMessage(ctx, s.stream)
		select {
		case messages <- incoming{message, err}:
		case <-ctx.Done():
		}
	}
}

// readMessage returns a copy of the next message, because the stream reuses its buffer.
func readMessage(ctx context.Context, stream jsonrpc2.Stream) (jsonrpc2.Message, error) {
	message, _, err := stream.Read(ctx)
	if err != nil {
		return nil, err
	}
	return jsonrpc2.DecodeMessage(jsonrpc2.AppendMessage(nil, message))
}

// receive handles one message, and reports whether the session has ended.
func (s *server) receive(ctx context.Context, next incoming) (done bool, err error) {
	switch _, malformed := errors.AsType[*jsonrpc2.Error](next.err); {
	case malformed:
		s.reply(ctx, jsonrpc2.ID{}, nil, next.err)
		return false, nil
	case errors.Is(next.err, io.EOF):
		return true, nil
	case next.err != nil: // without a valid header, the start of the next message is unknown
		return true, fmt.Errorf("cannot read the next message: %w; let your editor start this command", next.err)
	}
	switch m := next.message.(type) {
	case *jsonrpc2.Call:
		result, err := s.dispatch(ctx, m.Method(), m.Params())
		s.reply(ctx, m.ID(), result, err)
	case *jsonrpc2.Notification:
		if m.Method() == protocol.MethodExit {
			return true, nil
		}
		if _, err := s.dispatch(ctx, m.Method(), m.Params()); err != nil && handlers[m.Method()] != nil {
			s.log(ctx, m.Method()+": "+err.Error())
		}
	}
	return false, nil
}

// A handler returns the result of a request, or a [deferred] result.
type handler func(s *server, ctx context.Context, params []byte) (any, error)

// A deferred result waits for a check, so it must not block the messages after it.
type deferred func() (any, error)

var handlers = map[string]handler{
	protocol.MethodInitialize:                 typed((*server).initialize),
	protocol.MethodShutdown:                   (*server).shutdown,
	protocol.MethodTextDocumentDidOpen:        typed((*server).didOpen),
	protocol.MethodTextDocumentDidChange:      typed((*server).didChange),
	protocol.MethodTextDocumentDidClose:       typed((*server).didClose),
	protocol.MethodTextDocumentCodeAction:     typed((*server).codeAction),
	protocol.MethodTextDocumentHover:          typed((*server).hover),
	protocol.MethodTextDocumentDefinition:     typed((*server).definition),
	protocol.MethodTextDocumentReferences:     typed((*server).references),
	protocol.MethodTextDocumentDocumentSymbol: typed((*server).documentSymbol),
	protocol.MethodWorkspaceSymbol:            typed((*server).workspaceSymbol),
	protocol.MethodTextDocumentCompletion:     typed((*server).completion),
	protocol.MethodTextDocumentInlayHint:      typed((*server).inlayHint),
	protocol.MethodTextDocumentPrepareRename:  typed((*server).prepareRename),
	protocol.MethodTextDocumentRename:         typed((*server).rename),
	protocol.MethodWorkspaceWillRenameFiles:   typed((*server).willRenameFiles),
}

// typed returns a handler that decodes the parameters for a method.
func typed[P any](method func(*server, context.Context, *P) (any, error)) handler {
	return func(s *server, ctx context.Context, raw []byte) (any, error) {
		var params P
		if err := protocol.Unmarshal(raw, &params); err != nil {
			return nil, jsonrpc2.NewError(jsonrpc2.InvalidParams, err.Error())
		}
		return method(s, ctx, &params)
	}
}

func (s *server) dispatch(ctx context.Context, method string, params []byte) (result any, err error) {
	defer func() {
		if problem := recover(); problem != nil {
			result = nil
			err = jsonrpc2.Errorf(jsonrpc2.InternalError, "this is a bug in atelier: %v\n%s", problem, debug.Stack())
		}
	}()
	switch isInitialize := method == protocol.MethodInitialize; {
	case s.client == nil && !isInitialize:
		return nil, jsonrpc2.NewError(jsonrpc2.ServerNotInitialized, `send "initialize" first`)
	case s.shutDown, s.client != nil && isInitialize:
		return nil, jsonrpc2.ErrInvalidRequest
	case handlers[method] == nil:
		return nil, jsonrpc2.ErrMethodNotFound
	}
	return handlers[method](s, ctx, params)
}

func (s *server) reply(ctx context.Context, id jsonrpc2.ID, result any, err error) {
	if wait, ok := result.(deferred); ok {
		s.running.Go(func() {
			result, err := wait()
			s.reply(ctx, id, result, err)
		})
		return
	}
	var encoded []byte
	if err == nil {
		encoded, err = protocol.Marshal(result)
	}
	if _, hasCode := errors.AsType[*jsonrpc2.Error](err); err != nil && !hasCode {
		err = jsonrpc2.NewError(jsonrpc2.Code(protocol.LSPErrorCodesRequestFailed), err.Error())
	}
	_, _ = s.stream.Write(ctx, jsonrpc2.NewResponse(id, encoded, err)) // if the editor is gone, the input ends too
}

func (s *server) notify(ctx context.Context, method string, params any) {
	if encoded, err := protocol.Marshal(params); err == nil {
		_, _ = s.stream.Write(ctx, jsonrpc2.NewNotification(method, encoded))
	}
}

func (s *server) log(ctx context.Context, message string) {
	params := &protocol.LogMessageParams{Type: protocol.MessageTypeWarning, Message: message}
	s.notify(ctx, protocol.MethodWindowLogMessage, params)
}

func (s *server) warn(ctx context.Context, message string) {
	params := &protocol.ShowMessageParams{Type: protocol.MessageTypeWarning, Message: message}
	s.notify(ctx, protocol.MethodWindowShowMessage, params)
}

func (s *server) initialize(_ context.Context, p *protocol.InitializeParams) (any, error) {
	s.client = p
	allFiles := protocol.FileOperationRegistrationOptions{
		Filters: []protocol.FileOperationFilter{
			{Scheme: new("file"), Pattern: protocol.FileOperationPattern{Glob: "**/*"}},
		},
	}
	const yes = protocol.Boolean(true)
	return &protocol.InitializeResult{
		ServerInfo: protocol.ServerInfo{Name: "atelier", Version: protocol.NewOptional(s.version)},
		Capabilities: protocol.ServerCapabilities{
			TextDocumentSync: &protocol.TextDocumentSyncOptions{
				OpenClose: new(true),
				Change:    new(protocol.TextDocumentSyncKindFull),
			},
			CodeActionProvider: &protocol.CodeActionOptions{
				CodeActionKinds: []protocol.CodeActionKind{protocol.CodeActionKindQuickFix},
			},
			CompletionProvider:      &protocol.CompletionOptions{TriggerCharacters: []string{"/", "#"}},
			HoverProvider:           yes,
			DefinitionProvider:      yes,
			ReferencesProvider:      yes,
			DocumentSymbolProvider:  yes,
			WorkspaceSymbolProvider: yes,
			InlayHintProvider:       yes,
			RenameProvider:          &protocol.RenameOptions{PrepareProvider: new(true)},
			Workspace: &protocol.WorkspaceOptions{
				FileOperations: &protocol.FileOperationOptions{WillRename: allFiles},
			},
		},
	}, nil
}

func (s *server) shutdown(context.Context, []byte) (any, error) {
	s.shutDown = true
	return nil, nil
}
