// Package mcpserver answers coding agents over the Model Context Protocol. Each call of a tool uses
// a new snapshot of one workspace, and no tool writes.
package mcpserver

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"atelier/internal/base/term"
	"atelier/internal/workspace"
)

// Serve reads one request per line from in, and writes responses to out, until in or ctx ends.
func Serve(ctx context.Context, w *workspace.Workspace, version string, in io.Reader, out io.Writer) error {
	server := mcp.NewServer(&mcp.Implementation{Name: "atelier", Version: version}, nil)
	t := tools{w}
	addTool(server, "principles", "Returns this team's engineering rules. Before you finish or review a change, "+
		"call it without ids. If you get an index, call it again with each principle that the change could breach, "+
		"to get its whole text. Check them one by one, in addition to your usual review.", t.principles)
	addTool(server, "explain", "Explains a rule by its id: what it says, why, and what breaches it. "+
		"For a word, lists the rules about it.", t.explain)
	addTool(server, "check", "Finds mistakes in the rule documents themselves, such as broken links.", t.check)
	return server.Run(ctx, newLineTransport(in, out))
}

// addTool adds a tool that only reads and answers with a text.
func addTool[In any](server *mcp.Server, name, description string, answer func(context.Context, In) (string, error)) {
	annotations := &mcp.ToolAnnotations{ReadOnlyHint: true, OpenWorldHint: new(bool)}
	tool := &mcp.Tool{Name: name, Description: description, Annotations: annotations}
	handle := func(ctx context.Context, _ *mcp.CallToolRequest, in In) (*mcp.CallToolResult, any, error) {
		text, err := answer(ctx, in)
		if err != nil {
			return nil, nil, errors.New(term.Sanitize(err.Error()))
		}
		return &mcp.CallToolResult{Content: []mcp.Content{&mcp.TextContent{Text: term.Sanitize(text)}}}, nil, nil
	}
	mcp.AddTool(server, tool, handle)
}

// truncate cuts a text at the last blank line that fits, or else after a line, and says so.
func truncate(text string, limit int) string {
	if len(text) <= limit {
		return text
	}
	end := strings.LastIndex(text[:limit], "\n\n") + 1
	if end < limit/10 {
		end = strings.LastIndex(text[:limit], "\n") + 1
	}
	return fmt.Sprintf("%s\nThe atelier command prints %d more lines.\n", text[:end], strings.Count(text[end:], "\n"))
}
