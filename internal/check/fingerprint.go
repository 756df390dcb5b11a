package check

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"hash"
	"strings"

	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
	"atelier/internal/source"
)

// Fingerprints identifies findings across revisions. A fingerprint covers the rule, the path,
// the text of the block, the target, and the order among otherwise equal findings. Lines are no
// part of it, nor is how the block is wrapped.
func Fingerprints(c *corpus.Corpus, ds []*diag.Diagnostic) []string {
	return FingerprintsAs(c, ds, nil)
}

// FingerprintsAs are the fingerprints that findings have under other paths: those
// that files had in another revision, by the path that they have now.
func FingerprintsAs(c *corpus.Corpus, ds []*diag.Diagnostic, before map[string]string) []string {
	setPassages(c, ds)
	out := make([]string, len(ds))
	ordinals := map[[sha256.Size]byte]int{}
	// A passage may be long and hold many findings: it is hashed once for each rule.
	type start struct {
		rule, path string
		passage    *string
	}
	started := map[start]hash.Cloner{}
	for i, d := range ds {
		at := start{d.Rule, d.File.Path, d.Passage}
		if started[at] == nil {
			path := cmp.Or(before[d.File.Path], d.File.Path)
			h := sha256.New().(hash.Cloner)
			fmt.Fprintf(h, "%s\x00%s\x00%s\x00", d.Rule, path, *d.Passage)
			started[at] = h
		}
		h, _ := started[at].Clone() // never fails for SHA-256
		fmt.Fprint(h, source.OneLine(d.Target))
		key := [sha256.Size]byte(h.Sum(nil))
		ordinals[key]++
		fmt.Fprintf(h, "\x00%d", ordinals[key])
		out[i] = hex.EncodeToString(h.Sum(nil)[:16])
	}
	return out
}

// setPassages gives findings the text that they stand in: a paragraph, heading, or cell, or, for
// one in no block, its line.
func setPassages(c *corpus.Corpus, ds []*diag.Diagnostic) {
	texts := map[*parse.Block]*string{}
	for _, d := range ds {
		if d.Passage != nil {
			continue
		}
		b := blockOf(c, d)
		if b == nil {
			text := strings.Clone(source.OneLine(d.File.Slice(d.File.LineSpan(d.File.Line(d.Span.Start)))))
			d.Passage = &text
			continue
		}
		if texts[b] == nil {
			text := strings.Clone(source.OneLine(b.Prose.Text))
			texts[b] = &text
		}
		d.Passage = texts[b]
	}
}

// blockOf is the block that a finding starts in, or nil. A finding at a list marker uses the
// block of the item that follows.
func blockOf(c *corpus.Corpus, d *diag.Diagnostic) *parse.Block {
	doc := c.Document(d.File.Path)
	if doc == nil {
		return nil
	}
	text := doc.Text()
	for _, offset := range []int{d.Span.Start, d.Span.End, d.Span.End + 1} {
		if b := text.BlockAt(offset); b != nil {
			return b
		}
	}
	return nil
}
