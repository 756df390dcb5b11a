// Package svg makes SVG files safe to publish.
//
// A browser runs the scripts of an SVG file that a reader opens, and a static site can't send a policy to prevent
// it. Checking a file isn't enough, because a browser may read the same bytes differently, for example in another
// encoding. So [Sanitize] writes a new file from the tokens that it has checked.
package svg

import (
	"bytes"
	"crypto/sha256"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"unicode"

	"golang.org/x/text/encoding/charmap"
)

// MaxSize is the size in bytes of the largest file that callers should pass to this package.
const MaxSize = 16 << 20

var errInvalid = errors.New("it isn't valid XML in UTF-8, so atelier can't check it for scripts")

// Sanitize returns the image as UTF-8 that has only elements, attributes, and escaped text. If the file isn't XML or
// could run a script, the error gives the reason as a clause, such as "it contains the <script> element".
func Sanitize(content []byte) ([]byte, error) {
	var out bytes.Buffer
	decoder := xml.NewDecoder(bytes.NewReader(bytes.TrimLeft(content, byteOrderMark)))
	decoder.CharsetReader = decodeLatin1
	for {
		token, err := decoder.RawToken() // unlike Token, it keeps the prefixes of namespaces
		if err == io.EOF {
			return bytes.TrimLeft(out.Bytes(), byteOrderMark), nil
		}
		if err != nil {
			return nil, errInvalid
		}
		if err := checkToken(token); err != nil {
			return nil, err
		}
		writeToken(&out, token)
	}
}

// decodeLatin1 converts the encodings that drawing programs declare. Browsers read them all as Windows-1252.
func decodeLatin1(charset string, input io.Reader) (io.Reader, error) {
	if !slices.Contains([]string{"iso-8859-1", "us-ascii", "windows-1252"}, strings.ToLower(charset)) {
		return nil, errInvalid
	}
	if _, undecoded := input.(*bytes.Reader); !undecoded { // a second declaration
		return nil, errInvalid
	}
	return charmap.Windows1252.NewDecoder().Reader(input), nil
}

const byteOrderMark = "\ufeff"

// A Checker remembers by content whether [Sanitize] accepts a file. The zero value is ready for concurrent use.
type Checker struct{ results sync.Map }

// Check returns the error that [Sanitize] returns for the content.
func (c *Checker) Check(content []byte) error {
	key := sha256.Sum256(content)
	result, known := c.results.Load(key)
	if !known {
		_, result = Sanitize(content)
		c.results.Store(key, result)
	}
	err, _ := result.(error)
	return err
}

var escaper = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;", `"`, "&quot;", "\r", "&#13;")

// writeToken writes a tag or text. It omits comments, the XML declaration, and the DOCTYPE.
func writeToken(out *bytes.Buffer, token xml.Token) {
	switch token := token.(type) {
	case xml.StartElement:
		out.WriteString("<" + qualifiedName(token.Name))
		for _, a := range token.Attr {
			out.WriteString(" " + qualifiedName(a.Name) + `="` + escaper.Replace(a.Value) + `"`)
		}
		out.WriteByte('>')
	case xml.EndElement:
		out.WriteString("</" + qualifiedName(token.Name) + ">")
	case xml.CharData:
		out.WriteString(escaper.Replace(string(token)))
	}
}

func qualifiedName(name xml.Name) string {
	if name.Space == "" {
		return name.Local
	}
	return name.Space + ":" + name.Local
}

// activeElements are the SVG and HTML elements that run scripts or load pages.
var activeElements = []string{
	"script", "handler", "listener", "iframe", "frame", "object", "embed", "applet",
	"link", "meta", "base", "form", "portal",
}

func checkToken(token xml.Token) error {
	switch token := token.(type) {
	case xml.StartElement:
		element := strings.ToLower(token.Name.Local)
		if slices.Contains(activeElements, element) {
			return fmt.Errorf("it contains the <%s> element, which can run scripts", element)
		}
		for _, a := range token.Attr {
			if isActiveAttribute(element, a) {
				return fmt.Errorf("its “%s” attribute can run scripts", a.Name.Local)
			}
		}
	case xml.ProcInst:
		if token.Target != "xml" {
			return fmt.Errorf("it contains the <?%s> processing instruction, which can run scripts", token.Target)
		}
	case xml.Directive:
		if bytes.ContainsAny(token, "[") {
			return errors.New("its DOCTYPE defines entities, which can hide scripts")
		}
	}
	return nil
}

// urlAttributes can set the URL of an element, directly or by animation.
var urlAttributes = []string{"href", "to", "from", "by", "values"}

func isActiveAttribute(element string, a xml.Attr) bool {
	name := strings.ToLower(a.Name.Local)
	value := normalizeURL(a.Value)
	isHandler := strings.HasPrefix(name, "on")
	setsHandler := name == "attributename" && strings.HasPrefix(value, "on")
	hasScriptURL := strings.Contains(value, "javascript:") || strings.Contains(value, "vbscript:") ||
		strings.Contains(value, "data:text/html")
	// XML in a data URL is safe in <image>, but not in <use>.
	_, data, _ := strings.Cut(value, "data:")
	embedsXML := element != "image" && slices.Contains(urlAttributes, name) && strings.Contains(data, "xml")
	return isHandler || setsHandler || hasScriptURL || embedsXML
}

// normalizeURL removes the differences that browsers ignore in a scheme: case, spaces, and control characters.
func normalizeURL(value string) string {
	return strings.Map(func(r rune) rune {
		if r <= ' ' {
			return -1
		}
		return unicode.ToLower(r)
	}, value)
}
