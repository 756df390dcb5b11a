package lsp

import (
	"cmp"
	"path/filepath"
	"unicode/utf16"

	"go.lsp.dev/protocol"
	"go.lsp.dev/uri"

	"atelier/internal/base/source"
	"atelier/internal/feature/ide"
)

// toPosition converts a byte offset. The protocol counts lines from 0, and columns in UTF-16 code units.
func toPosition(file *source.File, offset int) protocol.Position {
	offset = min(max(offset, 0), file.Size())
	line := file.Line(offset)
	column := 0
	for _, r := range file.Text[file.LineSpan(line).Start:offset] {
		column += utf16.RuneLen(r)
	}
	return protocol.Position{Line: uint32(line - 1), Character: uint32(column)}
}

// toOffset is the inverse of toPosition. A position after the end of a line or file means that end.
func toOffset(file *source.File, p protocol.Position) int {
	if p.Line >= uint32(file.Lines()) {
		return file.Size()
	}
	line := file.LineSpan(int(p.Line) + 1)
	column := uint32(0)
	for i, r := range file.Slice(line) {
		column += uint32(utf16.RuneLen(r))
		if column > p.Character {
			return line.Start + i
		}
	}
	return line.End
}

func toRange(file *source.File, span source.Span) protocol.Range {
	return protocol.Range{Start: toPosition(file, span.Start), End: toPosition(file, span.End)}
}

func (r *root) toLocation(l ide.Location) protocol.Location {
	return protocol.Location{URI: r.toURI(l.File.Path), Range: toRange(l.File, l.Span)}
}

// toURI converts a path from the root. An open file keeps the editor's spelling.
func (r *root) toURI(name string) uri.URI {
	return cmp.Or(r.buffers[name].uri, uri.File(filepath.Join(r.dir, filepath.FromSlash(name))))
}

// filePath returns the absolute path of a URI, or "" if it doesn't name a file.
func filePath(address uri.URI) string {
	parsed, err := uri.ParseStrict(string(address))
	if err != nil || !parsed.IsFile() || !filepath.IsAbs(parsed.FsPath()) {
		return ""
	}
	return filepath.Clean(parsed.FsPath())
}

// pathIn returns the path from a folder to a file below it, with slashes.
func pathIn(dir, file string) (name string, inside bool) {
	name, err := filepath.Rel(dir, file)
	return filepath.ToSlash(name), err == nil && name != "." && filepath.IsLocal(name)
}
