package corpus

import (
	"context"
	"errors"
	"io/fs"
	"sync"

	"atelier/internal/base/config"
	"atelier/internal/base/parallel"
	"atelier/internal/base/source"
	"atelier/internal/corpus/filetree"
	"atelier/internal/parse"
)

// ErrNoDocuments is returned for an empty corpus, so that checking nothing never succeeds.
var ErrNoDocuments = errors.New("no documents found")

// Load parses the documents of a tree in parallel, and resolves their references. A file that can't be
// read or parsed is a finding, not an error. An unreadable root, a tree without documents, and a tree
// above [config.Config.MaxMegabytes] are errors. Canceling ctx ends it early.
func Load(ctx context.Context, fsys fs.FS, cfg *config.Config) (*Corpus, error) {
	return new(Loader).Load(ctx, fsys, &filetree.Selection{Config: cfg})
}

// A Loader loads successive states of a tree. It parses only the files that have changed, and the
// corpora share the syntax of the others. The zero value is ready for concurrent use.
type Loader struct {
	assets filetree.Cache

	mu    sync.Mutex
	files map[string]parsedFile // from the last load, by path
}

// A parsedFile is the syntax of a file, with what decides whether the next load can reuse it.
type parsedFile struct {
	syntax   *parse.Document
	readable bool
	version  filetree.Version
	settled  bool // any later write will change the version
}

// Load is like the function [Load], but knows the checkout, and reuses the unchanged files of the last call.
func (l *Loader) Load(ctx context.Context, fsys fs.FS, sel *filetree.Selection) (*Corpus, error) {
	t, err := filetree.Walk(fsys, sel, &l.assets)
	if err != nil {
		return nil, err
	}
	if len(t.Documents) == 0 && len(t.Problems) == 0 {
		return nil, ErrNoDocuments
	}
	documents, err := l.parseAll(ctx, t)
	if err != nil {
		return nil, err
	}

	c := newCorpus(t, sel, documents)
	c.findDomains()
	c.defineNames()
	if err := c.resolveReferences(ctx); err != nil {
		return nil, err
	}
	return c, nil
}

// parseAll returns the syntax of the tree's documents in order, and forgets all other files.
func (l *Loader) parseAll(ctx context.Context, t *filetree.Tree) ([]*parse.Document, error) {
	names := t.Documents
	l.mu.Lock()
	defer l.mu.Unlock()
	files := make([]parsedFile, len(names))
	parallel.ForEach(names, func(i int, name string) {
		if ctx.Err() == nil {
			files[i] = l.parseFile(t, name)
		}
	})
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	l.files = make(map[string]parsedFile, len(files))
	documents := make([]*parse.Document, len(files))
	for i, file := range files {
		l.files[names[i]] = file
		documents[i] = file.syntax
	}
	return documents, nil
}

// parseFile returns the file from the last load if its version or its content is unchanged.
func (l *Loader) parseFile(t *filetree.Tree, name string) parsedFile {
	if problem := t.Unreadable[name]; problem != nil {
		return parsedFile{syntax: problem}
	}
	last := l.files[name]
	version, settled := t.Version(name)
	if last.readable && last.settled && last.version == version {
		return last
	}
	content, problem := t.Read(name)
	if problem != nil {
		return parsedFile{syntax: problem}
	}
	file := parsedFile{readable: true, version: version, settled: settled}
	switch {
	case source.Invalid(content) >= 0:
		return parsedFile{syntax: parse.Bytes(name, content)}
	case last.readable && last.syntax.File.Has(content):
		file.syntax = last.syntax
	default:
		file.syntax = parse.File(source.NewFile(name, content))
	}
	return file
}
