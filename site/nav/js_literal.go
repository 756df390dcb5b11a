package nav

import (
	"strings"

	"github.com/tdewolff/parse/v2"
	"github.com/tdewolff/parse/v2/js"

	"atelier/internal/base/source"
)

// A literal is a string, an array, or an object in JavaScript. Any other expression is an empty literal.
type literal struct {
	key   string // if it is a field of an object
	text  string
	span  source.Span // of the text, without quotes
	items []literal   // the elements or fields
}

func (v literal) field(key string) literal {
	for _, item := range v.items {
		if item.key == key {
			return item
		}
	}
	return literal{}
}

// maxLiteralDepth bounds the recursion. Deeper values are skipped.
const maxLiteralDepth = 64

// objectLiterals returns the objects that a script assigns or exports, or the object in a JSON file.
// It uses only a lexer, so that it also reads TypeScript.
func objectLiterals(script string) (objects []literal) {
	s := &scanner{lexer: js.NewLexer(parse.NewInputString(script)), token: "="}
	for s.token != "" {
		previous := s.token
		s.next()
		if s.token == "{" && (previous == "=" || previous == "default") {
			objects = append(objects, s.container(0))
		}
	}
	return objects
}

type scanner struct {
	lexer *js.Lexer
	kind  js.TokenType
	token string // "" at the end and after an error
	end   int    // the offset after the token
}

// next reads a token. It stops for good at the first error, after which the lexer can be past the end of the text.
func (s *scanner) next() {
	if s.token == "" {
		return
	}
	for {
		kind, text := s.lexer.Next()
		s.kind = kind
		s.token = string(text)
		s.end += len(text)
		switch kind {
		case js.WhitespaceToken, js.LineTerminatorToken, js.CommentToken, js.CommentLineTerminatorToken:
			continue
		case js.ErrorToken:
			s.token = ""
		}
		return
	}
}

// container reads an array or an object, from its opening bracket.
func (s *scanner) container(depth int) (v literal) {
	isObject := s.token == "{"
	for more := true; more; more = s.token == "," {
		s.next()
		key := ""
		if isObject {
			key = s.text()
			s.skipExpression()
			if s.token != ":" {
				continue
			}
			s.next()
		}
		item := s.value(depth)
		item.key = key
		for s.token == ":" { // the rest of a conditional expression
			s.next()
			s.skipExpression()
		}
		v.items = append(v.items, item)
	}
	s.next()
	return v
}

func (s *scanner) value(depth int) (v literal) {
	switch {
	case s.isString():
		v = literal{text: s.text(), span: source.Span{Start: s.end - len(s.token) + 1, End: s.end - 1}}
		s.next()
	case depth < maxLiteralDepth && (s.token == "[" || s.token == "{"):
		v = s.container(depth + 1)
	}
	isCast := s.token == "as" || s.token == "satisfies"
	if s.skipExpression() && !isCast {
		return literal{} // the literal was only an operand
	}
	return v
}

// skipExpression moves to the next comma, colon, or closing bracket outside of brackets. It reports whether it moved.
func (s *scanner) skipExpression() (moved bool) {
	for depth := 0; s.token != ""; s.next() {
		switch s.token {
		case "(", "[", "{":
			depth++
		case ")", "]", "}":
			depth--
		}
		isSeparator := depth == 0 && (s.token == "," || s.token == ":")
		if depth < 0 || isSeparator {
			break
		}
		moved = true
	}
	return moved
}

func (s *scanner) isString() bool {
	return len(s.token) >= 2 && (s.kind == js.StringToken || s.kind == js.TemplateToken)
}

var unescapeQuotes = strings.NewReplacer(`\'`, `'`, `\"`, `"`, `\\`, `\`)

// text returns the token without quotes.
func (s *scanner) text() string {
	if s.isString() {
		return unescapeQuotes.Replace(s.token[1 : len(s.token)-1])
	}
	return s.token
}
