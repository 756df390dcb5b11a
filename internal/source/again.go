package source

import (
	"hash/maphash"
	"strings"
	"sync"
	"weak"
)

// again reads the text of a file a second time.
type again struct {
	read    func(path string) []byte
	changed func(path string)
	sum     uint64 // of the bytes that were parsed
	size    int    // of the text

	mu   sync.Mutex
	file weak.Pointer[File]
}

var seed = maphash.MakeSeed()

// Forget frees the text. A method that needs it calls read. If the bytes aren't the same as
// before, it calls changed and uses a blank text, so its result must be discarded.
//
// Nobody else may use the file during Forget or [File.Recall].
func (f *File) Forget(read func(path string) []byte, changed func(path string)) {
	*f = File{Path: f.Path, LineEnd: f.LineEnd, again: &again{
		read: read, changed: changed, sum: maphash.String(seed, f.content), size: len(f.Text),
	}}
}

// Recall undoes [File.Forget].
func (f *File) Recall() { *f = *f.whole() }

// whole returns the file with its text.
func (f *File) whole() *File {
	if f.again == nil {
		return f
	}
	return f.again.load(f.Path)
}

func (a *again) load(path string) *File {
	a.mu.Lock()
	defer a.mu.Unlock()
	file := a.file.Value()
	if file == nil {
		content := a.read(path)
		if maphash.Bytes(seed, content) != a.sum {
			a.changed(path)
			content = []byte(strings.Repeat(" ", a.size))
		}
		file = NewFile(path, content)
		a.file = weak.Make(file)
	}
	return file
}
