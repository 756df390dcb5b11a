package highlight

import (
	"context"
	"slices"
	"strings"

	"atelier/site/markup"
)

// A session is a record of commands and their output. chroma's lexers for sessions don't know continued commands.
type session struct {
	language  string   // of the commands
	labels    []string // the languages that authors give to such a block
	prompt    string   // before a command
	more      string   // before the next line of a command
	continues string   // at the end of a line, if the command always continues on the next line
}

var sessions = []session{
	{
		language: "bash", prompt: "$ ", more: "> ", continues: `\`,
		labels: []string{
			"", "text", "txt", "sh", "bash", "zsh", "shell", "console", "terminal", "shell-session", "shellsession",
		},
	},
	{
		language: "python", prompt: ">>> ", more: "... ",
		labels: []string{"", "text", "txt", "python", "py", "python3", "pycon"},
	},
}

// sessionOf returns the kind of session that a block shows, or nil if no line starts with a prompt.
func sessionOf(b block) *session {
	for i, s := range sessions {
		if slices.Contains(s.labels, b.language) && strings.Contains("\n"+b.code, "\n"+s.prompt) {
			return &sessions[i]
		}
	}
	return nil
}

// write marks prompts and output, so that the site's Copy button can leave them out.
func (s *session) write(ctx context.Context, w *markup.Writer, code string) {
	open := false // whether the command can continue
	for line := range strings.Lines(code) {
		prompt := promptOf(line, s.prompt)
		if prompt == "" && open {
			prompt = promptOf(line, s.more)
		}
		if prompt == "" && (!open || s.continues == "") {
			open = false
			writeSpan(w, "hl-o", line)
			continue
		}
		writeSpan(w, "hl-p", prompt)
		w.Append(colorTokens(ctx, lexersByName()[s.language], line[len(prompt):]))
		open = strings.HasSuffix(strings.TrimSuffix(line, "\n"), s.continues)
	}
}

// promptOf returns the prompt at the start of a line, or "". Without a command, the prompt has no space.
func promptOf(line, prompt string) string {
	if strings.HasPrefix(line, prompt) {
		return prompt
	}
	if bare := strings.TrimSuffix(prompt, " "); strings.TrimSuffix(line, "\n") == bare {
		return bare
	}
	return ""
}
