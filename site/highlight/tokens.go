package highlight

import (
	"cmp"
	"context"
	"html/template"
	"strings"
	"sync"
	"time"

	"github.com/alecthomas/chroma/v2"
	"github.com/alecthomas/chroma/v2/lexers"
	"github.com/dlclark/regexp2/v2"

	"atelier/site/markup"
)

// lexersByName has chroma's lexers by lowercase name, alias, and file extension. For an unknown name, lexers.Get
// would try every file pattern.
var lexersByName = sync.OnceValue(func() map[string]chroma.Lexer {
	// chroma silently skips a match that takes 250 ms, so a busy machine would get other colors. With a slower
	// clock, a match times out only after we have given up on its block.
	regexp2.SetTimeoutCheckPeriod(maxBlockTime + time.Second)

	byName := map[string]chroma.Lexer{}
	for _, lexer := range lexers.GlobalLexerRegistry.Lexers {
		for _, pattern := range lexer.Config().Filenames {
			if extension, ok := strings.CutPrefix(pattern, "*."); ok && byName[extension] == nil {
				byName[extension] = lexer
			}
		}
	}
	for _, name := range lexers.Names(true) {
		byName[strings.ToLower(name)] = lexers.Get(name)
	}
	// Without a prompt, these blocks contain commands.
	for _, name := range []string{"console", "terminal", "shell-session", "shellsession"} {
		byName[name] = byName["bash"]
	}
	return byName
})

// colorTokens returns code with a span around each token that has a color. If the lexer fails, doesn't advance, or
// changes the text, the code is plain.
func colorTokens(ctx context.Context, lexer chroma.Lexer, code string) (result template.HTML) {
	defer func() {
		if recover() != nil { // chroma's iterators report errors this way
			result = markup.Text(code)
		}
	}()
	next, err := lexer.Tokenise(&chroma.TokeniseOptions{State: "root"}, code+"\n")
	if err != nil {
		return markup.Text(code)
	}
	const maxTokensPerByte = 16 // tokens can be empty
	var w markup.Writer
	start := 0
	end := 0
	class := "" // the tokens that aren't written yet
	for count := 0; end < len(code); count++ {
		token := next()
		text := token.Value[:min(len(token.Value), len(code)-end)]
		stuck := token == chroma.EOF || count > maxTokensPerByte*len(code)
		if stuck || ctx.Err() != nil || !strings.HasPrefix(code[end:], text) {
			return markup.Text(code)
		}
		if own := classOf(token.Type); own != class && text != "" {
			writeSpan(&w, class, code[start:end])
			start = end
			class = own
		}
		end += len(text)
	}
	writeSpan(&w, class, code[start:end])
	return w.HTML()
}

func writeSpan(w *markup.Writer, class, text string) {
	if class == "" || text == "" {
		w.Text(text)
	} else {
		w.Element("span", text, markup.Class(class))
	}
}

// classes maps token types and their categories to the classes of the site's style sheet.
var classes = map[chroma.TokenType]string{
	chroma.Comment: "hl-c",
	chroma.Keyword: "hl-k", chroma.OperatorWord: "hl-k", chroma.GenericDeleted: "hl-k",
	chroma.LiteralString: "hl-s", chroma.GenericInserted: "hl-s",
	chroma.LiteralNumber: "hl-n",
	chroma.NameFunction:  "hl-f", chroma.NameClass: "hl-f", chroma.NameTag: "hl-f",
	chroma.GenericHeading: "hl-f", chroma.GenericSubheading: "hl-f",
	chroma.KeywordType: "hl-b", chroma.NameBuiltin: "hl-b", chroma.NameAttribute: "hl-b", chroma.NameDecorator: "hl-b",
}

func classOf(t chroma.TokenType) string {
	return cmp.Or(classes[t], classes[t.SubCategory()], classes[t.Category()])
}
