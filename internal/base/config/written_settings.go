package config

import (
	"maps"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
)

// A Setting is one value that the configuration file has.
type Setting struct {
	// Key is the path to the value, such as "severity.link". The items of a list share their key.
	Key string
	// Value is YAML on one line. It is "" for an empty list or a key without a value.
	Value string
}

// Written returns the values in the configuration file, sorted by key. It has no defaults, and it doesn't
// depend on comments or layout. It doesn't know the keys, so it also covers future ones.
//
// For example, "site: {copy: [a, b]}" has the values "a" and "b", both with the key "site.copy".
func (c *Config) Written() []Setting {
	if c.text == nil {
		return nil
	}
	var top map[string]any
	if err := yaml.Unmarshal([]byte(c.text.Text), &top); err != nil {
		return []Setting{{Key: c.File, Value: c.text.Text}} // Parse accepted the text, so keep all of it
	}
	return flatten("", top)
}

func flatten(prefix string, mapping map[string]any) []Setting {
	var out []Setting
	for _, name := range slices.Sorted(maps.Keys(mapping)) {
		key := prefix + name
		switch value := mapping[name].(type) {
		case map[string]any:
			out = append(out, flatten(key+".", value)...)
		case []any:
			if len(value) == 0 {
				out = append(out, Setting{Key: key})
			}
			for _, item := range value {
				out = append(out, Setting{key, inline(item)})
			}
		default:
			out = append(out, Setting{key, inline(value)})
		}
	}
	return out
}

// inline formats a decoded value. A mapping is sorted by key.
func inline(value any) string {
	switch value := value.(type) {
	case nil:
		return ""
	case string:
		return value
	}
	text, _ := yaml.MarshalWithOptions(value, yaml.Flow(true)) // what was decoded can be encoded
	return strings.TrimSpace(string(text))
}
