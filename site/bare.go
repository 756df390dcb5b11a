package site

import (
	"html"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/util"

	"atelier/internal/source"
)

// longestAddress is the maximum length in bytes of a bare URL that becomes a link.
const longestAddress = 2048

// bareAddresses finds bare URLs in the text that starts at a node, using GitHub's rules. Finding them in the
// parser would double the parsing time.
func (r *renderer) bareAddresses(n *ast.Text) []*mark {
	text := r.text()
	start, stop := n.Segment.Start, n.Segment.Stop
	if r.inLink > 0 || !strings.Contains(text[start:stop], "://") && !strings.Contains(text[start:stop], "www.") {
		return nil // nearly all text
	}
	end := stop
	for last := n; end < stop+longestAddress && !last.SoftLineBreak() && !last.HardLineBreak(); {
		next, ok := last.NextSibling().(*ast.Text)
		if !ok || next.Segment.Start != end {
			break
		}
		last, end = next, next.Segment.Stop
	}
	var out []*mark
	for at := start; at < stop; at++ {
		scheme := ""
		if text[at] != 'h' && text[at] != 'H' && text[at] != 'w' {
			continue
		}
		rest := text[at:min(end, at+longestAddress)]
		size := 0
		switch {
		case strings.HasPrefix(rest, "www.") && (at == start || strings.IndexByte(" \t\n*_~(", text[at-1]) >= 0):
			scheme = "http://"
			size = addressLength(rest, 0)
		case at == 0 || !isLetter(text[at-1]):
			if colon := strings.Index(rest[:min(len(rest), len("https://"))], "://"); colon > 0 && isWeb(rest[:colon]) {
				size = addressLength(rest, colon+len("://"))
			}
		}
		if size == 0 {
			continue
		}
		address := html.UnescapeString(string(util.UnescapePunctuations([]byte(rest[:size]))))
		out = append(out, &mark{Span: source.Span{Start: at, End: at + size}, href: scheme + address, class: "external"})
		at += size - 1
	}
	return out
}

func isLetter(c byte) bool { return c|0x20 >= 'a' && c|0x20 <= 'z' }

func isWeb(scheme string) bool {
	return strings.EqualFold(scheme, "http") || strings.EqualFold(scheme, "https")
}

// addressLength returns the length of the URL at the start of text, or 0 if it has no host at the given
// offset.
func addressLength(text string, host int) int {
	const longest = 253 // the limit for a DNS name
	end := host + strings.IndexFunc(text[host:min(len(text), host+longest)]+" ", func(r rune) bool {
		return r < 0x80 && !isLetter(byte(r)) && !(r >= '0' && r <= '9') && r != '-' && r != '_' && r != '.'
	})
	parts := strings.Split(text[host:end], ".")
	if text[host:end] == "" || host == 0 && len(parts) < 3 && strings.Trim(text[len("www."):end], ".") == "" {
		return 0
	}
	if strings.Contains(strings.Join(parts[max(0, len(parts)-2):], ""), "_") {
		return 0
	}
	end += strings.IndexAny(text[end:]+" ", " \t\n<")
	return trimAddress(text[:end])
}

// trimAddress returns the length of a URL without trailing punctuation.
func trimAddress(text string) int {
	open, closed := strings.Count(text, "("), strings.Count(text, ")")
	for end := len(text); end > 0; end-- {
		switch text[end-1] {
		case ')':
			if closed <= open {
				return end
			}
			closed--
		case ';':
			name := strings.TrimRightFunc(text[:end-1], func(r rune) bool { return r < 0x80 && isLetter(byte(r)) })
			if len(name) < end-1 && strings.HasSuffix(name, "&") {
				end = len(name) // an entity
			}
		case '?', '!', '.', ',', ':', '*', '_', '~', '\'', '"':
		default:
			return end
		}
	}
	return 0
}

// withAddresses merges marks with the URLs in a range of text. It drops marks that overlap a URL.
func withAddresses(marks, addresses []*mark, start, stop int) []*mark {
	if len(addresses) == 0 {
		return marks
	}
	var out []*mark
	for _, a := range addresses {
		if a.Start < start || a.Start >= stop {
			continue
		}
		for ; len(marks) > 0 && marks[0].Start < a.End; marks = marks[1:] {
			if marks[0].End <= a.Start {
				out = append(out, marks[0])
			}
		}
		out = append(out, a)
	}
	return append(out, marks...)
}
