// Package source represents the text of files, with spans, positions, excerpts, and changes.
//
// All offsets are offsets into the normalized text: without a byte-order mark, and with LF line ends. Edits and
// machine formats need the offsets on disk, which [File.Original] returns.
package source

import (
	"bytes"
	"path"
	"slices"
	"strings"
	"unicode/utf8"
)

// BOM is the UTF-8 byte-order mark, which is ordinary input at the start of a file.
const BOM = "\uFEFF"

// A Span is a half-open range of byte offsets into the normalized text of a file.
type Span struct {
	Start, End int
}

// Len returns the number of bytes the span covers.
func (s Span) Len() int { return s.End - s.Start }

// Contains reports whether offset is within the span.
func (s Span) Contains(offset int) bool { return s.Start <= offset && offset < s.End }

// Encloses reports whether other is entirely within the span.
func (s Span) Encloses(other Span) bool { return s.Start <= other.Start && other.End <= s.End }

// A Position is a 1-based line and column. Columns count Unicode code points.
type Position struct {
	Line, Column int
}

// A File is the text of one corpus file.
type File struct {
	// Path is slash-separated and relative to the corpus root.
	Path string
	// Text is the normalized text: no byte-order mark, LF line ends.
	Text string
	// IsNew means that the file doesn't exist, so an edit creates it.
	IsNew bool
	// LineEnd is the first line ending on disk ("\n", "\r\n", or "\r"), so edits can match it.
	LineEnd  string
	content  string  // the bytes on disk; Text is a part of them unless they have a CR
	lines    []int32 // offset of the start of each line in Text
	original []int   // offset of the start of each line on disk; nil if the file has no CR
	runes    []int   // number of code points before each step-th byte, for long lines
}

// step is the distance in bytes between the entries of File.runes.
const step = 256

// NewFile normalizes content and indexes its lines. It accepts any bytes; use
// [Invalid] first to learn whether they are text at all.
func NewFile(name string, content []byte) *File {
	f := &File{Path: path.Clean(name), content: string(content), LineEnd: "\n"}
	f.Text = strings.TrimPrefix(f.content, BOM)
	if strings.Contains(f.Text, "\r") {
		f.normalize()
	}
	f.lines = make([]int32, 1, strings.Count(f.Text, "\n")+1)
	for line := range strings.Lines(f.Text) {
		if line[len(line)-1] == '\n' {
			f.lines = append(f.lines, f.lines[len(f.lines)-1]+int32(len(line)))
		}
	}
	f.countRunes()
	return f
}

// normalize replaces CRLF and CR with LF, and records where each line starts on disk.
func (f *File) normalize() {
	f.original = []int{len(f.content) - len(f.Text)}
	for i := range len(f.content) {
		loneCR := f.content[i] == '\r' && !strings.HasPrefix(f.content[i:], "\r\n")
		if f.content[i] == '\n' || loneCR {
			f.original = append(f.original, i+1)
		}
	}
	f.LineEnd = f.content[strings.IndexAny(f.content, "\r\n"):f.original[1]]
	f.Text = strings.ReplaceAll(strings.ReplaceAll(f.Text, "\r\n", "\n"), "\r", "\n")
}

// Invalid returns the offset of the first NUL or invalid UTF-8 byte, or -1.
func Invalid(content []byte) int {
	nul := bytes.IndexByte(content, 0)
	if utf8.Valid(content) {
		return nul
	}
	for i := 0; i < len(content); {
		if content[i] == 0 {
			return i
		}
		r, n := utf8.DecodeRune(content[i:])
		if r == utf8.RuneError && n == 1 {
			return i
		}
		i += n
	}
	return -1
}

// line returns the 0-based index of the line that contains offset.
func (f *File) line(offset int) int {
	next, _ := slices.BinarySearch(f.lines, int32(offset+1))
	return next - 1
}

func (f *File) clamp(offset int) int { return max(0, min(offset, len(f.Text))) }

// Position returns the line and column of a byte offset, which is clamped to the text.
func (f *File) Position(offset int) Position {
	offset = f.clamp(offset)
	n := f.line(offset)
	start := int(f.lines[n])
	if offset-start <= step || f.runes == nil {
		return Position{Line: n + 1, Column: utf8.RuneCountInString(f.Text[start:offset]) + 1}
	}
	return Position{Line: n + 1, Column: f.runesBefore(offset) - f.runesBefore(start) + 1}
}

// runesBefore returns the number of code points that start before an offset.
func (f *File) runesBefore(offset int) int {
	return f.runes[offset/step] + runeStarts(f.Text[offset-offset%step:offset])
}

func runeStarts(text string) int {
	n := 0
	for i := range len(text) {
		if utf8.RuneStart(text[i]) {
			n++
		}
	}
	return n
}

// countRunes indexes files with long lines, so that computing a column stays cheap.
func (f *File) countRunes() {
	long := false
	for i := range f.lines {
		long = long || f.LineSpan(i+1).Len() > 4*step
	}
	if !long {
		return
	}
	f.runes = append(f.runes, 0)
	for at := step; at <= len(f.Text); at += step {
		f.runes = append(f.runes, f.runes[len(f.runes)-1]+runeStarts(f.Text[at-step:at]))
	}
}

// Line returns the 1-based number of the line that contains offset.
func (f *File) Line(offset int) int {
	return f.line(f.clamp(offset)) + 1
}

// Lines returns the number of lines; an empty file has one.
func (f *File) Lines() int { return len(f.lines) }

// WholeLines extends a span to the start of its first line and the end of its last line.
func (f *File) WholeLines(span Span) Span {
	return Span{Start: f.LineSpan(f.Line(span.Start)).Start, End: f.LineSpan(f.Line(span.End)).End}
}

// LineSpan returns the span of a 1-based line, without its line ending.
func (f *File) LineSpan(line int) Span {
	if line < 1 || line > len(f.lines) {
		return Span{len(f.Text), len(f.Text)}
	}
	start := int(f.lines[line-1])
	end := len(f.Text)
	if line < len(f.lines) {
		end = int(f.lines[line]) - 1
	}
	return Span{start, end}
}

// Original returns the offset on disk of an offset into the normalized text.
func (f *File) Original(offset int) int {
	offset = f.clamp(offset)
	if f.original == nil {
		return offset + len(f.content) - len(f.Text) // the byte-order mark
	}
	n := f.line(offset)
	return f.original[n] + offset - int(f.lines[n])
}

// Content returns a copy of the bytes that were read. Apply the offsets from [File.Original] only
// to these bytes, because the file on disk may have changed.
func (f *File) Content() []byte { return []byte(f.content) }

// Has reports whether the file has exactly this content.
func (f *File) Has(content []byte) bool { return f.content == string(content) }

// Slice returns the normalized text of a span.
func (f *File) Slice(s Span) string {
	return f.Text[f.clamp(s.Start):max(f.clamp(s.Start), f.clamp(s.End))]
}

// An Excerpt is the line of a finding and the part to underline.
type Excerpt struct {
	Line int    // 1-based
	Text string // without the line ending
	// Start and End bound the part to underline, in bytes of Text. A span
	// over several lines is underlined to the end of the first.
	Start, End int
}

// Excerpt cuts out the first line of a span.
func (f *File) Excerpt(s Span) Excerpt {
	start := f.clamp(s.Start)
	number := f.line(start) + 1
	line := f.LineSpan(number)
	end := max(start, min(f.clamp(s.End), line.End))
	return Excerpt{Line: number, Text: f.Slice(line), Start: start - line.Start, End: end - line.Start}
}

// Size returns the length of the normalized text.
func (f *File) Size() int { return len(f.Text) }

// From returns the normalized text from offset to the end.
func (f *File) From(offset int) string {
	return f.Text[f.clamp(offset):]
}

// Offset returns the offset of a line and a column in code points, both starting at 1. If the line is
// shorter, it returns the end of the line.
func (f *File) Offset(line, column int) int {
	span := f.LineSpan(min(line, f.Lines()))
	for i := range f.Slice(span) {
		if column <= 1 {
			return span.Start + i
		}
		column--
	}
	return span.End
}

// Narrow reduces a span to the first occurrence of a text, if there is one.
func (f *File) Narrow(within Span, text string) Span {
	at := strings.Index(f.Slice(within), text)
	if text == "" || at < 0 {
		return within
	}
	return Span{Start: within.Start + at, End: within.Start + at + len(text)}
}
