package workspace

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"

	"atelier/internal/base/config"
	"atelier/internal/base/git"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus/filetree"
	"atelier/site/outdir"
)

// usePlain configures a tree of plain Markdown with the given files.
func usePlain(sel *filetree.Selection, fsys fs.FS, files []string) {
	var sites []string // they have a copy of each document
	for _, file := range files {
		if folder, name := path.Split(file); name == outdir.MarkerFile && folder != "" {
			sites = append(sites, path.Clean(folder))
		}
	}
	corpora := slices.DeleteFunc(nestedCorpora(fsys, files), func(folder string) bool {
		return slices.ContainsFunc(sites, func(site string) bool { return filetree.InFolder(folder, site) })
	})
	isIncluded := func(folder string) bool { return !sel.Excluded(path.Join(folder, config.FileName)) }
	sel.Corpora = xslices.Filter(corpora, isIncluded)
	sel.SetFiles(files)
	sel.UsePlain(slices.Concat(corpora, sites))
}

// listFiles returns the files in a folder that git doesn't ignore. Without git, it skips
// hidden folders and dependencies.
func listFiles(ctx context.Context, dir string, fsys *overlayFS) ([]string, error) {
	if repository, err := git.Open(ctx, dir); err == nil {
		if files, err := repository.Files(ctx); err == nil {
			return fsys.mergePaths(files), nil
		}
	}
	files, err := walkFiles(ctx, fsys, maxEntries)
	if errors.Is(err, errTooManyFiles) {
		return nil, fmt.Errorf("%s has more than %d files and isn't in a git repository; "+
			"name the folder of your documents with -C", dir, maxEntries)
	}
	return files, err
}

// maxEntries limits the search for files, because a home folder may contain millions.
const maxEntries = 50_000

var errTooManyFiles = errors.New("too many files")

func walkFiles(ctx context.Context, fsys fs.FS, limit int) ([]string, error) {
	var files []string
	seen := 0
	plain := &filetree.Selection{Config: &config.Config{Plain: true}}
	err := fs.WalkDir(fsys, ".", func(name string, entry fs.DirEntry, err error) error {
		seen++
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case seen > limit:
			return errTooManyFiles
		case err != nil:
			return nil // check the readable folders anyway
		case !entry.IsDir():
			files = append(files, name)
		case name != "." && filetree.Skips(plain, name):
			return fs.SkipDir
		}
		return nil
	})
	return files, err
}

// nestedCorpora returns the subfolders that are separate corpora.
func nestedCorpora(fsys fs.FS, files []string) []string {
	var out []string
	seen := map[string]bool{".": true}
	for _, file := range files {
		folder, name := path.Split(file)
		folder = path.Clean(folder)
		switch name {
		case config.FileName, config.Default().Manifest:
		case config.PrinciplesFile: // of DIR/domains/NAME
			for folder != "." && !slices.Contains([]string{"domains", "languages"}, path.Base(folder)) {
				folder = path.Dir(folder)
			}
			folder = path.Dir(folder)
		default:
			continue
		}
		if sub, err := fs.Sub(fsys, folder); err == nil && !seen[folder] && isCorpusFS(sub) {
			out = append(out, folder)
		}
		seen[folder] = true
	}
	return out
}
