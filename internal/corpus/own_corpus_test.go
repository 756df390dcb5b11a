package corpus

import (
	"context"
	_ "embed"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"atelier/internal/config"
	"atelier/internal/parse"
)

// guides are the documents of this repository's corpus that people read from
// beginning to end.
func guides(t *testing.T) []*Document {
	t.Helper()
	c, err := Load(context.Background(), os.DirFS("../.."), config.Default())
	if err != nil {
		t.Fatal(err)
	}
	var out []*Document
	for _, d := range c.Documents {
		if strings.HasPrefix(d.Path, "domains/") || strings.HasPrefix(d.Path, "languages/") {
			out = append(out, d)
		}
	}
	if len(out) == 0 {
		t.Fatal("the corpus has no documents")
	}
	return out
}

// Limits for the length of a text, so that it is clear at the first reading.
const (
	longBlock         = 100 // words of a paragraph or list item
	longBlocksShare   = 0.05
	longSentence      = 25 // words
	longSentenceShare = 0.10
)

// TestShortTexts keeps paragraphs and sentences short. Principles have no long
// paragraph at all, because people read them most.
func TestShortTexts(t *testing.T) {
	for _, d := range guides(t) {
		var blocks, longBlocks, sentences, longSentences int
		var longest string
		for _, b := range d.Blocks {
			if b.Kind != parse.ParagraphBlock || b.Header || b.Generated {
				continue
			}
			text := readAloud(b.Prose)
			blocks++
			if words(text) > longBlock {
				longBlocks++
			}
			for _, s := range parse.Sentences(text, nil) {
				if words(text[s.Start:s.End]) < 3 {
					continue
				}
				sentences++
				if words(text[s.Start:s.End]) > longSentence {
					longSentences++
				}
				if words(text[s.Start:s.End]) > words(longest) {
					longest = text[s.Start:s.End]
				}
			}
		}
		allowed := int(longBlocksShare * float64(blocks))
		if strings.HasSuffix(d.Path, "/first-principles.md") {
			allowed = 0
		}
		if longBlocks > allowed {
			t.Errorf("%s: %d paragraphs with more than %d words; expected at most %d", d.Path, longBlocks, longBlock, allowed)
		}
		if allowed := int(longSentenceShare * float64(sentences)); longSentences > allowed {
			t.Errorf("%s: %d of %d sentences with more than %d words; expected at most %d\nthe longest: %s",
				d.Path, longSentences, sentences, longSentence, allowed, longest)
		}
	}
}

// readAloud replaces each code span with one word.
func readAloud(p *parse.Prose) string {
	var b strings.Builder
	at := 0
	for _, code := range p.Code() {
		b.WriteString(p.Text[at:code.Start])
		b.WriteString("Code")
		at = code.End
	}
	b.WriteString(p.Text[at:])
	return b.String()
}

var word = regexp.MustCompile(`[\pL\pN][\pL\pN'’.,/-]*`)

func words(text string) int { return len(word.FindAllString(text, -1)) }

//go:embed testdata/official-addresses.txt
var officialAddresses string

// TestOfficialAddresses accepts only links to the maker, author, or publisher of
// a source. It needs no network.
func TestOfficialAddresses(t *testing.T) {
	var patterns []string
	for line := range strings.Lines(officialAddresses) {
		if line = strings.TrimSpace(line); line != "" && !strings.HasPrefix(line, "#") {
			patterns = append(patterns, strings.ReplaceAll(regexp.QuoteMeta(line), `\*`, `\S*`))
		}
	}
	official := regexp.MustCompile(`^https://(?:` + strings.Join(patterns, "|") + `)$`)
	links := 0
	for _, d := range guides(t) {
		for _, l := range d.Links {
			if !strings.Contains(l.Destination, "//") {
				continue
			}
			links++
			if !official.MatchString(l.Destination) {
				t.Errorf("%s:%d: %s isn’t a known official address; link to the source itself, then add its pattern to internal/corpus/testdata/official-addresses.txt",
					d.Path, d.File.Line(l.Span.Start), l.Destination)
			}
		}
	}
	if links == 0 {
		t.Error("no document links to a source")
	}
}

// numbered are sources that a text names by their number. The page of a source
// starts with one of its addresses, in which $1 is the number.
var numbered = []struct {
	name      *regexp.Regexp
	documents string // the folder whose documents use this name
	addresses []string
}{
	{regexp.MustCompile(`\bRFC (\d+)\b`), "", []string{"https://www.rfc-editor.org/rfc/rfc$1"}},
	{regexp.MustCompile(`\bPEP (\d+)\b`), "", []string{"https://peps.python.org/pep-0$1/"}},
	{regexp.MustCompile(`\bKIP-(\d+)\b`), "", []string{"https://cwiki.apache.org/confluence/display/KAFKA/KIP-$1", "https://kafka.apache.org/"}},
	{regexp.MustCompile(`\b(CVE-\d+-\d+)\b`), "", []string{"https://nvd.nist.gov/vuln/detail/$1"}},
	{regexp.MustCompile(`\b([1-4]\.[1-5]\.\d+)\b`), "domains/accessibility/", []string{"https://www.w3.org/TR/WCAG22/#"}},
	{regexp.MustCompile(`\bWCAG ([1-4]\.[1-5]\.\d+)\b`), "", []string{"https://www.w3.org/TR/WCAG22/#"}},
}

// TestNumberedSourcesAreLinked wants a link where a document first names a
// standard, a proposal, a vulnerability, or a criterion.
func TestNumberedSourcesAreLinked(t *testing.T) {
	named := 0
	for _, d := range guides(t) {
		n, missing := firstMentions(d)
		named += n
		for _, m := range missing {
			t.Error(m)
		}
	}
	if named == 0 {
		t.Error("no document names a source")
	}
}

func TestFirstMentions(t *testing.T) {
	c, err := Load(context.Background(), fstest.MapFS{"domains/x/y.md": {
		Data: []byte("# X\n\n[RFC 1](https://www.rfc-editor.org/rfc/rfc1), then RFC 1, `RFC 2`, and RFC\n3. [RFC 4](https://www.rfc-editor.org/rfc/rfc44)\n"),
	}}, config.Default())
	if err != nil {
		t.Fatal(err)
	}
	n, missing := firstMentions(c.Documents[0])
	if n != 3 || len(missing) != 2 || !strings.Contains(missing[0], "RFC 3") || !strings.Contains(missing[1], "RFC 4") {
		t.Errorf("firstMentions = %d, %q; expected 3, with RFC 3 and RFC 4 missing", n, missing)
	}
}

// firstMentions counts the numbered sources that a document names, and lists
// those without a link to their page.
func firstMentions(d *Document) (named int, missing []string) {
	seen := map[string]bool{}
	for _, b := range d.Blocks {
		if b.Kind == parse.HeadingBlock || b.Generated {
			continue
		}
		for _, source := range numbered {
			if !strings.HasPrefix(d.Path, source.documents) {
				continue
			}
			for _, m := range source.name.FindAllStringSubmatchIndex(b.Prose.Text, -1) {
				name := b.Prose.Text[m[0]:m[1]]
				if _, code := b.Prose.InCode(m[0]); code || seen[name] {
					continue
				}
				seen[name] = true
				named++
				if link, ok := b.Prose.InLink(m[0]); !ok || !leadsTo(link.Link.Destination, source.addresses, b.Prose.Text[m[2]:m[3]]) {
					missing = append(missing, fmt.Sprintf("%s:%d: “%s” has no link to its official page where it first occurs",
						d.Path, d.File.Line(b.Prose.Span(m[0], m[1]).Start), name))
				}
			}
		}
	}
	return named, missing
}

// leadsTo reports whether a link starts with one of the addresses of a source and
// does not continue its number.
func leadsTo(destination string, addresses []string, number string) bool {
	for _, a := range addresses {
		rest, ok := strings.CutPrefix(destination, strings.ReplaceAll(a, "$1", number))
		if ok && (!strings.HasSuffix(a, "$1") || rest == "" || rest[0] < '0' || rest[0] > '9') {
			return true
		}
	}
	return false
}
