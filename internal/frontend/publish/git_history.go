package publish

import (
	"cmp"
	"context"

	"atelier/internal/base/git"
	"atelier/internal/base/repourl"
	"atelier/site"
)

// history has what git knows about a corpus: its place, and the dates of its documents or why they are missing.
type history struct {
	folder  string
	origin  repourl.Repository
	changes map[string]site.Change
	err     error
}

// readHistory asks git when each document was changed last. A corpus outside of
// a repository, or in a shallow clone, has no dates.
func readHistory(ctx context.Context, dir string) history {
	r, err := git.Open(ctx, dir)
	if err != nil {
		return history{err: err}
	}
	changes, err := r.LastChanges(ctx)
	out := history{folder: r.Prefix(), origin: r.Origin(ctx), err: err, changes: map[string]site.Change{}}
	for name, c := range changes {
		out.changes[name] = site.Change{Time: c.Time, Commit: c.Commit}
	}
	return out
}

// addTo completes the options of a site. A configured repository takes precedence over the remote.
func (h *history) addTo(options *site.Options) {
	options.Repository = cmp.Or(options.Repository, h.origin)
	options.Folder = h.folder
	options.Changes = h.changes
}
