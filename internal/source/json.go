package source

import (
	"encoding/json"
	"errors"
	"io"
	"strings"
)

// InvalidJSON returns the first syntax error in text and its offset, or nil if text is valid.
func InvalidJSON(text string) (at int, err error) {
	var whole json.RawMessage
	err = json.Unmarshal([]byte(text), &whole)
	var syntax *json.SyntaxError
	switch {
	case err == nil:
		return 0, nil
	case !errors.As(err, &syntax):
		return 0, err
	case int(syntax.Offset) >= len(text) && strings.HasPrefix(syntax.Error(), "unexpected end"):
		return len(text), errors.New("unexpected end of file")
	}
	return max(0, int(syntax.Offset)-1), err
}

// WriteJSON writes a value as indented JSON, with <, >, and & as they are.
func WriteJSON(w io.Writer, value any) error {
	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	return enc.Encode(value)
}
