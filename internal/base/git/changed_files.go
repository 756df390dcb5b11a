package git

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
)

// ChangedFiles returns the sorted paths of the files in which the working tree differs from a commit,
// relative to the top of the repository. It includes deleted files, both names of a renamed file, and
// new files that git doesn't ignore.
func (r *Repository) ChangedFiles(ctx context.Context, commit string) ([]string, error) {
	out, err := r.withoutFilters(ctx).run(ctx,
		"diff", "--name-only", "-z", "--no-renames", "--no-relative", "--ignore-submodules=dirty", commit, "--")
	if err != nil {
		return nil, err
	}
	untracked, err := r.listIgnored(ctx, nil, "ls-files", "--others", "--exclude-standard", "--full-name", "-z", ":/")
	if err != nil {
		return nil, err
	}
	paths := append(splitNames(string(out)), untracked...)
	slices.Sort(paths)
	return slices.Compact(paths), nil
}

// ErrLongDiff comes with the lines that [Repository.ChangedLines] read before it reached its limit.
var ErrLongDiff = fmt.Errorf("the diff is longer than %d MiB", maxDiffSize>>20)

// maxDiffSize is how many bytes of a diff [Repository.ChangedLines] reads.
const maxDiffSize = 8 << 20

// ChangedLines returns the lines that the working tree adds to a commit or removes from it, by the paths of
// [Repository.ChangedFiles]. It leaves out untracked files, binary files, files above 1 MiB, and the rest of a diff
// after [maxDiffSize]. git runs no filter, external diff, or text conversion, and fetches nothing for a partial clone.
func (r *Repository) ChangedLines(ctx context.Context, commit string) (map[string][]string, error) {
	command := r.withoutFilters(ctx).command(ctx, "-c", "core.bigFileThreshold=1m", "-c", "protocol.allow=never",
		"diff", "--unified=0", "--no-ext-diff", "--no-textconv", "--no-color", "--no-prefix", "--no-renames",
		"--no-relative", "--ignore-submodules=all", commit, "--")
	out, err := command.StdoutPipe()
	if err == nil {
		err = command.Start()
	}
	if err != nil {
		return nil, err
	}
	diff, _ := io.ReadAll(io.LimitReader(out, maxDiffSize)) // Wait reports a failure
	_ = out.Close()                                         // this ends git if the diff is longer
	switch err := command.Wait(); {
	case len(diff) == maxDiffSize:
		return parseChangedLines(string(diff)), ErrLongDiff
	case err != nil:
		return nil, fmt.Errorf("git diff: %w", err)
	}
	return parseChangedLines(string(diff)), nil
}

// parseChangedLines reads a diff without prefixes and renames, in which each header has the same path twice.
func parseChangedLines(diff string) map[string][]string {
	lines := map[string][]string{}
	name := ""
	inHunk := false
	for line := range strings.Lines(diff) {
		switch names, isHeader := strings.CutPrefix(line, "diff --git "); {
		case isHeader:
			name = strings.Join(ParseNameList(names[len(names)/2:]), "")
			inHunk = false
		case line[0] == '@':
			inHunk = true
		case inHunk && (line[0] == '+' || line[0] == '-'):
			lines[name] = append(lines[name], strings.TrimRight(line[1:], "\r\n"))
		}
	}
	return lines
}

// ChangedBetween is like [Repository.ChangedFiles], for two commits.
func (r *Repository) ChangedBetween(ctx context.Context, from, to string) ([]string, error) {
	out, err := r.run(ctx, "diff", "--name-only", "-z", "--no-renames", "--no-relative", from, to, "--")
	return slices.Sorted(slices.Values(splitNames(string(out)))), err
}

// withoutFilters returns the repository with its filter programs turned off. Otherwise, git runs
// them when it compares the working tree.
func (r *Repository) withoutFilters(ctx context.Context) *Repository {
	keys, _ := r.run(ctx, "config", "-z", "--name-only", "--get-regexp", `^filter\.`) // it fails if there is none
	plain := *r
	plain.env = append(slices.Clone(r.env), "ATELIER_EMPTY=")
	for _, key := range splitNames(string(keys)) {
		// Unlike -c, this option allows an equals sign in the name of a filter.
		plain.options = append(plain.options, "--config-env="+key+"=ATELIER_EMPTY")
	}
	return &plain
}
