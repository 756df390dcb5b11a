// Package importer plans the pinned copy of some domains of another corpus.
package importer

import (
	"cmp"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/internal/base/fuzzy"
	"atelier/internal/base/lockfile"
	"atelier/internal/base/safefs"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/feature/matrix"
	"atelier/internal/parse"
	"atelier/site/routes"
)

// A Source is a corpus to import from.
type Source struct {
	Corpus *corpus.Corpus
	FS     fs.FS
	// Name is the value of the setting import.from.
	Name string
}

// A Copy is the wanted content of [lockfile.Dir].
type Copy struct {
	Lock *lockfile.Lock
	// Files are keyed by their path from the root, and don't include the lock file.
	Files map[string][]byte
	// Renamed maps the requested names of domains that have another name now to that name.
	Renamed map[string]string

	copied map[string]string // the paths in the lock, by path in the source
}

// DependsOn reports whether an error in the source would make the copy wrong. That applies to the copied files, their
// rows in the matrix, the table of former names, the settings, and a core document that atelier doesn't recognize
// because of the error.
func (c *Copy) DependsOn(from *corpus.Corpus, d *diag.Diagnostic) bool {
	document := from.Document(d.File.Path)
	switch {
	case c.copied[d.File.Path] != "":
		return true
	case document == nil:
		return d.File.Path == config.FileName || lockfile.Contains(d.File.Path)
	case document == from.Matrix:
		row := document.TraceTable.RowAt(d.Span.Start)
		isChosen := row != nil && row.Principle() != nil && c.copied[row.Principle().Document.Path] != ""
		return isChosen || (d.Tier == diag.TierSource && c.Lock.Traces != "")
	case document.Kind == corpus.KindManifest:
		inTable := func(t *corpus.Table) bool { return t.Span.Contains(d.Span.Start) }
		return d.Tier == diag.TierSource || slices.ContainsFunc(document.TablesOf(corpus.FormerNamesSchema), inTable)
	}
	return from.Core == nil && document.Domain == nil && config.DomainOf(document.Path) != ""
}

// MayNeed reports whether a file of the source that couldn't be read may belong in the copy. An ordinary page doesn't,
// and neither does a document in the folder of a domain that is left out.
func (c *Copy) MayNeed(from *corpus.Corpus, name string) bool {
	d := from.Document(name)
	if d == nil || c.copied[name] != "" {
		return true
	}
	isLeftOut := d.InFormatDomain() && c.copied[d.Domain.First.Path] == ""
	return d == from.Matrix || (!isLeftOut && !d.IsOrdinaryPage())
}

// Extract copies domains with the core principles, and with their linked files and register
// rows. Domains that the source has imported can be chosen like its own.
// The revision in the lock is a hash of the files.
func Extract(from Source, names []string) (*Copy, error) {
	c := from.Corpus
	e := &extractor{Source: from, chosen: map[*corpus.Domain]bool{}, cited: map[*corpus.Entry]bool{}}
	e.Copy = Copy{Files: map[string][]byte{}, Renamed: map[string]string{}, copied: map[string]string{}}
	e.Lock = &lockfile.Lock{
		Schema: lockfile.Schema, From: from.Name, SiteURL: c.Config.Site.BaseURL, NotCitations: c.Config.NotCitations,
		Files: map[string]string{}, Omitted: map[string]string{},
	}
	for _, name := range names {
		d := c.CurrentDomain(name)
		if d == nil {
			return nil, missingDomain(c, name, len(names) == 1)
		}
		if c.DomainByName(name) == nil {
			e.Renamed[name] = d.Name
		}
		e.chosen[d] = true
	}
	e.copyDomains()
	e.copyTraces()
	e.copyRegisters()
	e.copyFormerNames()
	if err := e.copyAssets(); err != nil {
		return nil, err
	}
	e.pages = routes.Assign(c)
	if err := e.cleanDocuments(); err != nil {
		return nil, err
	}
	e.recordOmitted()
	e.recordWithdrawn()
	e.Lock.Revision = lockfile.Hash(fmt.Append(nil, e.Lock.Files))
	if err := cmp.Or(e.Lock.Validate(), rejectAgentInstructions(e.Lock)); err != nil {
		return nil, fmt.Errorf("the source can't be imported: %w", err)
	}
	return &e.Copy, nil
}

// missingDomain returns the error for a requested domain that the source doesn't have.
func missingDomain(from *corpus.Corpus, name string, isOnlyOne bool) error {
	if d := from.LeftOutOf(name); d != nil {
		help := "remove it from import.domains in atelier.yaml, and update"
		if isOnlyOne {
			help = "to stop importing, run atelier agents sync --for none, " +
				"and delete " + lockfile.Dir + " and the setting import"
		}
		return fmt.Errorf("the domain %q has no rules in force, because %s in the source has the status %s; %s",
			name, d.Path, d.Status().Stage, help)
	}
	known := xslices.Map(from.Domains, func(d *corpus.Domain) string { return d.Name })
	help := cmp.Or(fuzzy.DidYouMean(name, known),
		"; run atelier import to list its domains, and check import.domains in atelier.yaml")
	return fmt.Errorf("the source has no domain named %q%s", name, help)
}

// rejectAgentInstructions returns an error for a file that coding agents load from any folder.
func rejectAgentInstructions(lock *lockfile.Lock) error {
	reserved := []string{"AGENTS.md", "AGENTS.override.md", "CLAUDE.md", "CLAUDE.local.md", "GEMINI.md"}
	for _, name := range slices.Sorted(maps.Keys(lock.Files)) {
		if slices.Contains(reserved, path.Base(name)) {
			return fmt.Errorf("coding agents would follow %s as instructions; rename or exclude it in the source", name)
		}
	}
	return nil
}

type extractor struct {
	Source
	Copy
	chosen map[*corpus.Domain]bool
	cited  map[*corpus.Entry]bool // by the copied documents
	assets []string
	pages  *routes.Table // of the source's site
	size   int64         // of the files so far, in bytes
}

// add copies a file, and returns its path in the lock. A file that the source has imported gets
// another name if the source's own file has taken its path.
func (e *extractor) add(original, content string) string {
	name := lockfile.SourcePath(original)
	for e.Lock.Files[name] != "" {
		name = path.Join(path.Dir(name), "upstream-"+path.Base(name))
	}
	e.setContent(name, content)
	e.copied[original] = name
	e.size += int64(len(content))
	return name
}

func (e *extractor) setContent(name, content string) {
	e.Files[lockfile.LocalPath(name)] = []byte(content)
	e.Lock.Files[name] = lockfile.Hash([]byte(content))
}

// addDocument is like add, and notes what the document depends on.
func (e *extractor) addDocument(d *corpus.Document) string {
	if name := e.copied[d.Path]; name != "" {
		return name // two domains select rules in it
	}
	for _, ref := range d.References {
		if ref.Asset && ref.Link != nil {
			e.assets = append(e.assets, ref.Path)
		}
		for _, entry := range ref.Entries {
			e.cited[entry] = true
		}
	}
	return e.add(d.Path, d.File.Text)
}

// recordWithdrawn sets [lockfile.Lock.Withdrawn].
func (e *extractor) recordWithdrawn() {
	folders := map[string]bool{}
	for name := range e.copied {
		folders[path.Dir(name)] = true
	}
	for _, d := range e.Corpus.Documents {
		if len(d.LeftOut) > 0 && folders[path.Dir(d.Path)] && d.Status().IsWithdrawn() {
			e.Lock.Withdrawn = append(e.Lock.Withdrawn, d.Path)
		}
	}
}

func (e *extractor) copyDomains() {
	if e.Corpus.Core != nil {
		e.Lock.Core = e.addDocument(e.Corpus.Core)
	}
	for _, d := range e.Corpus.Domains {
		locked := lockfile.Domain{Name: d.Name, Path: lockfile.SourcePath(d.Path)}
		if !e.chosen[d] {
			e.Lock.OmittedDomains = append(e.Lock.OmittedDomains, locked)
			continue
		}
		locked.Collection = d.Collection
		locked.Documents = xslices.Map(d.Documents, e.addDocument)
		for _, selector := range d.Selectors {
			selector.Files = xslices.Map(selector.Files, func(name string) string { return e.copied[name] })
			locked.Selectors = append(locked.Selectors, selector)
		}
		e.Lock.Domains = append(e.Lock.Domains, locked)
	}
}

// copyTraces writes the rows of the source's matrix for the chosen principles that have no other row.
func (e *extractor) copyTraces() {
	var rows strings.Builder
	for _, d := range e.Corpus.Domains {
		for _, p := range d.Principles {
			if e.chosen[d] && p.Trace != nil && p.Trace.Document != p.Document {
				folder := parse.Escape(lockfile.SourcePath(d.Path))
				fmt.Fprintf(&rows, "| %s | %s | %s |\n", folder, parse.Escape(p.ID()+" "+p.Title), matrix.TraceCells(p))
			}
		}
	}
	if rows.Len() > 0 {
		const head = "# Traces\n\n| Domain | P-rule | Core | Why |\n| --- | --- | --- | --- |\n"
		e.Lock.Traces = e.add("traces.md", head+rows.String())
	}
}

// copyRegisters copies each register that has a row for the chosen domains, without its other rows. Plans in a
// hidden folder stay in the source.
func (e *extractor) copyRegisters() {
	needed := map[*corpus.Document]bool{}
	deletions := map[*corpus.Document][]diag.Edit{}
	keepIf := func(keep bool, d *corpus.Document, row source.Span) {
		if keep {
			needed[d] = true
			return
		}
		line := d.File.LineSpan(d.File.Line(row.Start))
		line.End = min(line.End+len("\n"), len(d.File.Text))
		deletions[d] = append(deletions[d], diag.Edit{File: d.File, Span: line})
	}
	for _, a := range e.Corpus.AntiPatterns {
		keepIf(e.chosen[a.Domain] || a.Domain == nil, a.Document, a.Span)
	}
	for _, d := range e.Corpus.OtherViolationSources() {
		for _, v := range xslices.Filter(d.ViolationRows, (*corpus.Violation).IsAntiPattern) {
			keepIf(e.chosen[v.Domain()] || v.Domain() == e.Corpus.CoreDomain(), d, v.Span)
		}
	}
	for _, register := range e.Corpus.Registers {
		for _, entry := range register.Entries {
			keepIf(e.cited[entry], register.Document, entry.Row.Span)
		}
	}
	for _, d := range slices.Backward(e.Corpus.Documents) { // the source's own files first
		if needed[d] && e.copied[d.Path] == "" && !d.InHiddenFolder() {
			content, _ := diag.Apply(d.File, deletions[d])
			e.add(d.Path, source.NewFile(d.Path, content).Text)
		}
	}
}

// copyFormerNames writes the table of former names with the paths of the copy.
func (e *extractor) copyFormerNames() {
	if len(e.Corpus.FormerNames) == 0 {
		return
	}
	cell := func(n corpus.Name) string {
		if n.Kind == corpus.PathName {
			n.Path = lockfile.Dir + "/" + lockfile.SourcePath(n.Path)
		}
		return parse.Escape(n.String())
	}
	var b strings.Builder
	b.WriteString("# Former Names\n\n| Former | Now | Why |\n| --- | --- | --- |\n")
	for _, f := range e.Corpus.FormerNames {
		fmt.Fprintf(&b, "| %s | %s | %s |\n", cell(f.Former), cell(f.Now), parse.Escape(f.Why))
	}
	e.Lock.FormerNames = e.add("former-names.md", b.String())
}

// copyAssets copies the linked files, and the license, which usually must stay with a copy.
func (e *extractor) copyAssets() error {
	for _, name := range []string{"LICENSE", lockfile.LocalPath("LICENSE")} {
		if _, err := safefs.StatFile(e.FS, name, safefs.MaxFileSize); err == nil && !e.Corpus.Config.GitIgnores(name) {
			e.assets = append(e.assets, name)
		}
	}
	for _, name := range e.assets {
		if e.copied[name] != "" || e.size > lockfile.MaxSize {
			continue
		}
		content, err := safefs.ReadFile(e.FS, name, safefs.MaxFileSize)
		if err != nil {
			return fmt.Errorf("cannot read %s in the source: %w", name, safefs.Cause(err))
		}
		e.add(name, string(content))
	}
	if e.size > lockfile.MaxSize {
		return fmt.Errorf("the copy would be larger than %d MiB; import fewer domains", lockfile.MaxSize>>20)
	}
	return nil
}

// recordOmitted lists the names that weren't copied, with their pages in the site of the source.
func (e *extractor) recordOmitted() {
	c := e.Corpus
	pages := e.pages
	omit := func(name, page string) { e.Lock.Omitted[strings.TrimSuffix(lockfile.SourcePath(name), ".md")] = page }
	if c.Import != nil {
		e.Lock.OmittedDomains = append(e.Lock.OmittedDomains, c.Import.OmittedDomains...)
		for name := range maps.Keys(c.Import.Omitted) {
			omit(name, "")
		}
	}
	for _, d := range xslices.Filter(c.Domains, func(d *corpus.Domain) bool { return !e.chosen[d] }) {
		omit(d.Path, pages.Document(d.First))
		for _, document := range d.Documents {
			omit(document.Path, pages.Document(document))
		}
		for _, p := range d.Principles {
			page, _ := pages.Principle(p)
			omit(p.Name(), page)
		}
	}
	for _, a := range c.AntiPatterns {
		if c.AntiPattern(a.ID) == a && a.Domain != nil && !e.chosen[a.Domain] {
			omit(a.ID, pages.Document(a.Document))
		}
	}
}
