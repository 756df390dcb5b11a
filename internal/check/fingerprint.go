package check

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"hash"
	"slices"

	"atelier/internal/base/diag"
	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// Fingerprints identifies findings across revisions. A fingerprint covers the rule, path, block
// text, target, and position among identical findings. Line numbers and wrapping don't affect it.
func Fingerprints(c *corpus.Corpus, ds []*diag.Diagnostic) []string {
	return fingerprintsAs(c, ds, nil)
}

// PlaceFingerprints returns, for each finding, one fingerprint per place. A finding without [diag.Diagnostic.Places]
// has only its own fingerprint. before maps renamed files to their old paths, and may be nil.
func PlaceFingerprints(c *corpus.Corpus, ds []*diag.Diagnostic, before map[string]string) [][]string {
	out := make([][]string, len(ds))
	ordinals := map[string]int{}
	for i, own := range fingerprintsAs(c, ds, before) {
		if len(ds[i].Places) == 0 {
			out[i] = []string{own}
		}
		for _, place := range ds[i].Places {
			path := cmp.Or(before[place.File.Path], place.File.Path)
			name := cmp.Or(before[place.Name], place.Name) // it may be the target of a link
			key := ds[i].Rule + "\x00" + path + "\x00" + plaintext.OneLine(name)
			ordinals[key]++
			sum := sha256.Sum256(fmt.Appendf(nil, "%s\x00%d", key, ordinals[key]))
			out[i] = append(out[i], hex.EncodeToString(sum[:16]))
		}
	}
	return out
}

// HasNewPlace reports whether one of a finding's [PlaceFingerprints] is new. If only some of them are, it moves the
// finding to the first new place, because that is the one to fix.
func HasNewPlace(d *diag.Diagnostic, fingerprints []string, isOld func(fingerprint string) bool) bool {
	i := slices.IndexFunc(fingerprints, func(fingerprint string) bool { return !isOld(fingerprint) })
	if i >= 0 && slices.ContainsFunc(fingerprints, isOld) {
		d.File = d.Places[i].File
		d.Span = d.Places[i].Span
		d.Message = d.Places[i].Message
	}
	return i >= 0
}

func fingerprintsAs(c *corpus.Corpus, ds []*diag.Diagnostic, before map[string]string) []string {
	out := make([]string, len(ds))
	ordinals := map[[sha256.Size]byte]int{}
	// A long passage can have many findings, so hash it once per rule.
	type start struct {
		rule string
		passage
	}
	started := map[start]hash.Cloner{}
	for i, d := range ds {
		at := start{d.Rule, passageOf(c, d)}
		if started[at] == nil {
			path := cmp.Or(before[d.File.Path], d.File.Path)
			h := sha256.New().(hash.Cloner)
			fmt.Fprintf(h, "%s\x00%s\x00%s\x00", d.Rule, path, at.text())
			started[at] = h
		}
		h, _ := started[at].Clone() // never fails for SHA-256
		fmt.Fprint(h, plaintext.OneLine(d.Target))
		key := [sha256.Size]byte(h.Sum(nil))
		ordinals[key]++
		fmt.Fprintf(h, "\x00%d", ordinals[key])
		out[i] = hex.EncodeToString(h.Sum(nil)[:16])
	}
	return out
}

// A passage is the text that a finding is in: its block, or else its line.
type passage struct {
	file  *source.File
	block *parse.Block
	line  int
}

func passageOf(c *corpus.Corpus, d *diag.Diagnostic) passage {
	if doc := c.Document(d.File.Path); doc != nil {
		if b := blockOf(doc, d); b != nil {
			return passage{file: d.File, block: b}
		}
	}
	return passage{file: d.File, line: d.File.Line(d.Span.Start)}
}

func (p passage) text() string {
	if p.block != nil {
		return plaintext.OneLine(p.block.Prose.Text)
	}
	return plaintext.OneLine(p.file.Slice(p.file.LineSpan(p.line)))
}

// blockOf returns a finding's block, or nil. A finding at a list marker gets the item's block.
func blockOf(doc *corpus.Document, d *diag.Diagnostic) *parse.Block {
	for _, offset := range []int{d.Span.Start, d.Span.End, d.Span.End + 1} {
		if b := doc.BlockAt(offset); b != nil {
			return b
		}
	}
	return nil
}
