package config

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/goccy/go-yaml"
)

var plainScalar = regexp.MustCompile(`^[\w./-]+$`)

// yamlString quotes a text unless YAML reads it as the same string.
func yamlString(text string) string {
	var value any
	if plainScalar.MatchString(text) && yaml.Unmarshal([]byte(text), &value) == nil && value == text {
		return text
	}
	return strconv.Quote(text)
}

// AddSetting appends a setting to a configuration file that doesn't have it. It keeps all other text.
// The caller must parse the result, because the file may use flow style.
func AddSetting(content []byte, key, value string) []byte {
	text, newline := withLastNewline(content)
	return []byte(text + key + ": " + yamlString(value) + newline)
}

// withLastNewline returns a text that is empty or ends with a line ending, and the line ending that it uses.
func withLastNewline(content []byte) (text, newline string) {
	text = string(content)
	newline = "\n"
	if strings.Contains(text, "\r\n") {
		newline = "\r\n"
	}
	if text != "" && !strings.HasSuffix(text, "\n") {
		text += newline
	}
	return text, newline
}
