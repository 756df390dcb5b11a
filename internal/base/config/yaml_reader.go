package config

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/goccy/go-yaml/ast"
)

// reader walks the YAML tree and sets the configuration.
type reader struct {
	file     string
	config   *Config
	known    Known
	problems []*Error
	// alternatives is the number of globs that were read, see [alternatives].
	alternatives int
}

func (r *reader) errorf(n ast.Node, format string, args ...any) {
	problem := r.errorAt(n, format, args...)
	r.problems = append(r.problems, &problem)
}

// errorAt returns an error at the location of a node.
func (r *reader) errorAt(n ast.Node, format string, args ...any) Error {
	at := n.GetToken().Position
	switch n := n.(type) { // the token of a mapping is its first colon
	case *ast.MappingValueNode:
		at = n.Key.GetToken().Position
	case *ast.MappingNode:
		if len(n.Values) > 0 {
			at = n.Values[0].Key.GetToken().Position
		}
	}
	return Error{r.file, at.Line, at.Column, fmt.Sprintf(format, args...)}
}

func (r *reader) origin(n ast.Node) string {
	at := n.GetToken().Position
	return fmt.Sprintf("%s:%d:%d", r.file, at.Line, at.Column)
}

// pairs returns the keys and values of a mapping. For any other node, it records an error.
func (r *reader) pairs(n ast.Node, what string) []*ast.MappingValueNode {
	var pairs []*ast.MappingValueNode
	switch n := n.(type) {
	case *ast.MappingNode:
		pairs = slices.Clone(n.Values)
	case *ast.MappingValueNode:
		pairs = []*ast.MappingValueNode{n}
	case *ast.NullNode:
	default:
		r.unlike(n, "%s must contain “key: value” pairs", what)
	}
	return slices.DeleteFunc(pairs, func(pair *ast.MappingValueNode) bool {
		switch pair.Key.(type) {
		case *ast.MergeKeyNode, *ast.MappingKeyNode:
			r.errorf(pair.Key, "merge keys and complex keys aren't supported; write “key: value”")
			return true
		}
		return false
	})
}

// unlike records an error for a value of the wrong type.
func (r *reader) unlike(n ast.Node, format string, args ...any) {
	switch n.(type) {
	case *ast.AnchorNode, *ast.AliasNode, *ast.TagNode:
		r.errorf(n, "YAML anchors, aliases, and tags aren't supported; write the value itself")
	default:
		r.errorf(n, format, args...)
	}
}

func (r *reader) text(n ast.Node, what string) (string, bool) {
	switch n := n.(type) {
	case *ast.StringNode:
		return n.Value, true
	case *ast.LiteralNode:
		return strings.TrimRight(n.Value.Value, "\n"), true
	}
	r.unlike(n, "%s must be a string", what)
	return "", false
}

// each calls read for the elements of a list; a single value is a list of one.
func (r *reader) each(n ast.Node, read func(ast.Node)) {
	list, ok := n.(*ast.SequenceNode)
	if !ok {
		if _, null := n.(*ast.NullNode); !null {
			read(n)
		}
		return
	}
	for _, value := range list.Values {
		read(value)
	}
}

// texts appends a text, or a list of texts.
func (r *reader) texts(n ast.Node, what string, to *[]string) {
	r.each(n, func(n ast.Node) {
		if text, ok := r.text(n, "an entry of "+what); ok {
			*to = append(*to, text)
		}
	})
}

// positive reads a whole number above zero.
func (r *reader) positive(n ast.Node, what string, to *int) {
	number, err := strconv.Atoi(n.GetToken().Value)
	if n.Type() != ast.IntegerType || err != nil || number < 1 {
		r.unlike(n, "%s must be a whole number above 0", what)
		return
	}
	*to = number
}
