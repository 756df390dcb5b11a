package site

import (
	"html"
	"strings"
)

// highlight returns code as HTML, with a span around each token that has a color. If the language isn't in
// languageTable, there are no colors. The time grows in proportion to the code.
func highlight(name, code string) string {
	l := languages()[strings.ToLower(name)]
	for _, s := range []session{
		{language: languages()["shell"], prompt: "$ ", more: "> ", unended: `\`},
		{language: languages()["python"], prompt: ">>> ", more: "... "},
	} {
		if (l == nil || l == s.language) && strings.Contains("\n"+code, "\n"+s.prompt) {
			return s.html(code)
		}
	}
	if l == nil {
		return html.EscapeString(code)
	}
	return l.html(code)
}

func (l *language) html(code string) string {
	var b strings.Builder
	b.Grow(2 * len(code))
	s := scanner{language: l, code: code}
	plain := 0 // the start of the code that isn't written yet
	for i := 0; i < len(code); {
		end, class := s.token(i)
		if class != "" {
			b.WriteString(html.EscapeString(code[plain:i]))
			writeToken(&b, class, code[i:end])
			plain = end
		}
		i = end
	}
	b.WriteString(html.EscapeString(code[plain:]))
	return b.String()
}

func writeToken(b *strings.Builder, class, text string) {
	if text == "" {
		return
	}
	b.WriteString(`<span class="`)
	b.WriteString(class)
	b.WriteString(`">`)
	b.WriteString(html.EscapeString(text))
	b.WriteString("</span>")
}

// A scanner finds the tokens of code.
type scanner struct {
	*language
	code     string
	declared int // the start of the name that the previous keyword declares
}

// token returns the end and the class of the token at i. A token without a color has no class.
func (s *scanner) token(i int) (end int, class string) {
	c := s.code[i]
	if c == ' ' {
		return len(s.code) - len(strings.TrimLeft(s.code[i:], " ")), ""
	}
	if end := s.comment(i); end > i {
		return end, "hl-c"
	}
	switch {
	case strings.IndexByte(s.quotes, c) >= 0 && (!s.tags || strings.HasSuffix(s.code[:i], "=")):
		end := s.stringEnd(i)
		if s.key == ":" && s.isKey(end) {
			return end, "hl-f"
		}
		return end, "hl-s"
	case c == '@' || c != ':' && s.inName(c):
		end := s.wordEnd(i)
		return end, s.word(i, end)
	case c == '\'' && strings.HasPrefix(s.code[min(i+2, len(s.code)):], "'"):
		return i + 3, "hl-s" // a character in a language such as Rust, where 'a can also be a lifetime
	}
	return i + 1, ""
}

// comment returns the end of the comment at i, or i if there is none. A comment that ends with its line must follow
// a space, so that https://example.org has none.
func (s *scanner) comment(i int) int {
	for _, start := range s.commentStarts {
		if !strings.HasPrefix(s.code[i:], start) {
			continue
		}
		if end := commentEnds[start]; end != "" {
			return after(s.code, i+len(start), end)
		}
		if i == 0 || strings.IndexByte(" \t\n", s.code[i-1]) >= 0 {
			line, _, _ := strings.Cut(s.code[i:], "\n")
			return i + len(line)
		}
	}
	return i
}

// commentEnds has the ends of comments that can have several lines.
var commentEnds = map[string]string{"/*": "*/", "<!--": "-->", "<#": "#>", "#[": "]", "#![": "]"}

// after returns the place after the next mark, or the end of the code.
func after(code string, i int, mark string) int {
	if n := strings.Index(code[i:], mark); n >= 0 {
		return i + n + len(mark)
	}
	return len(code)
}

// stringEnd returns the end of the string that starts at i.
func (s *scanner) stringEnd(i int) int {
	quote := s.code[i]
	if triple := s.code[i:min(i+3, len(s.code))]; triple == `"""` || triple == `'''` {
		return after(s.code, i+3, triple)
	}
	long := s.long || quote == '`'
	escapes := strings.IndexByte(s.raw, quote) < 0
	for end := i + 1; end < len(s.code); end++ {
		switch c := s.code[end]; {
		case c == quote:
			return end + 1
		case c == '\n' && !long:
			return end
		case c == '\\' && escapes:
			end++
		}
	}
	return len(s.code)
}

// wordEnd returns the end of the name or number that starts at i.
func (s *scanner) wordEnd(i int) int {
	end := i + 1
	for end < len(s.code) && (s.inName(s.code[end]) || isDigit(s.code[i]) && s.isPoint(end)) {
		end++
	}
	if end > i+1 && s.code[end-1] == ':' { // after a key
		end--
	}
	return end
}

func (s *scanner) inName(c byte) bool {
	return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || isDigit(c) || c == '_' || c >= 0x80 ||
		strings.IndexByte(s.letters, c) >= 0
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }

// isPoint reports whether the byte at i is a decimal point.
func (s *scanner) isPoint(i int) bool {
	return s.code[i] == '.' && i+1 < len(s.code) && isDigit(s.code[i+1])
}

// word returns the class of a name or number.
func (s *scanner) word(i, end int) string {
	word, before, next := s.code[i:end], s.code[:i], s.code[end:]
	class := s.colors[word]
	switch {
	case isDigit(word[0]) && !s.tags:
		return "hl-n"
	case class != "" && !strings.HasSuffix(before, "."):
		if class == "hl-k" && declares(word) {
			s.declared = end + 1
		}
		return class
	case s.tags && strings.HasPrefix(next, "="), word[0] == '@' && len(word) > 1 && !s.inName('@'):
		return "hl-b"
	case s.startsTag(before):
		return "hl-f"
	case !s.tags && (i > 0 && i == s.declared || strings.HasPrefix(next, "(") || s.isKey(end)):
		return "hl-f"
	}
	return ""
}

// declares reports whether the name of a function or a type follows a keyword.
func declares(keyword string) bool {
	switch keyword {
	case "class", "def", "enum", "fn", "fun", "func", "function", "interface", "message", "object", "protocol", "record",
		"service", "struct", "trait", "type":
		return true
	}
	return false
}

// startsTag reports whether code ends with the start of a tag. In List<String>, the < has another meaning.
func (s *scanner) startsTag(code string) bool {
	outer, found := strings.CutSuffix(code, "<")
	return strings.HasSuffix(code, "</") || found && (s.tags || outer == "" || !s.inName(outer[len(outer)-1]))
}

// isKey reports whether a value follows.
func (s *scanner) isKey(end int) bool {
	return s.key != "" && strings.HasPrefix(strings.TrimLeft(s.code[end:], " "), s.key)
}

// A session is a record of commands and their output. Prompts mark the commands.
type session struct {
	language *language
	prompt   string // before a command
	more     string // before the next line of a command
	unended  string // at the end of a line, if the command always continues on the next line
}

func (s session) html(code string) string {
	var b strings.Builder
	open := false // whether the command can continue
	for line := range strings.SplitAfterSeq(code, "\n") {
		prompt := promptOf(line, s.prompt)
		if prompt == "" && open {
			prompt = promptOf(line, s.more)
		}
		if prompt == "" && (!open || s.unended == "") {
			open = false
			writeToken(&b, "hl-o", line)
			continue
		}
		writeToken(&b, "hl-p", prompt)
		b.WriteString(s.language.html(line[len(prompt):]))
		open = strings.HasSuffix(strings.TrimSuffix(line, "\n"), s.unended)
	}
	return b.String()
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
