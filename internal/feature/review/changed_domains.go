package review

import (
	"slices"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/xslices"
)

// A Change is a set of changed files. Generated, vendored, and lock files never count.
type Change struct {
	// reviewed are all files that count, and sources are those that a domain without paths applies to.
	reviewed, sources []string
}

// NewChange returns the change to some files. Their paths are relative to the root of the repository.
func NewChange(paths []string) *Change {
	reviewed := xslices.Filter(unique(paths), func(path string) bool { return !config.Match(unreviewedFiles, path) })
	sources := xslices.Filter(reviewed, func(path string) bool { return !config.Match(nonSourceFiles, path) })
	return &Change{reviewed, sources}
}

// narrowTo drops the principles that apply to none of the changed files, and sets Files and General.
func (d *Domain) narrowTo(change *Change) {
	if !d.Selected() { // its principles have no paths of their own
		d.Files = change.filesIn(d.Paths)
		d.General = len(d.Paths) == 0
		return
	}
	applies := map[string]bool{} // by scope, which many principles share
	d.Principles = slices.DeleteFunc(d.Principles, func(p *Principle) bool {
		scope := strings.Join(p.Paths, "\n")
		if _, known := applies[scope]; !known {
			files := change.filesIn(p.Paths)
			applies[scope] = len(files) > 0
			d.Files = append(d.Files, files...)
		}
		return !applies[scope]
	})
	d.Files = unique(d.Files)
	d.General = !slices.ContainsFunc(d.Principles, func(p *Principle) bool { return len(p.Paths) > 0 })
}

// filesIn returns the changed files in a scope. See [corpus.Corpus.Scopes].
func (c *Change) filesIn(globs []string) []string {
	if len(globs) == 0 {
		return c.sources
	}
	return xslices.Filter(c.reviewed, func(path string) bool { return config.Match(globs, path) })
}

// unreviewedFiles are written by programs, or come from elsewhere.
var unreviewedFiles = []string{
	"**/{vendor,node_modules,third_party,thirdparty,dist,__snapshots__,locale,locales,i18n,translations,lang}/**",
	"**/*.{lock,snap,svg,map,sum,po,pot,csv,ipynb,patch,diff}",
	"**/*.min.{js,css}",
	"**/*{.pb,.gen,_gen,_generated,.generated}.*",
	"**/*_pb2*.py*",
	"**/{package-lock.json,pnpm-lock.yaml,npm-shrinkwrap.json,go.work.sum,gradlew,gradlew.bat,mvnw}",
	"**/{db/schema.rb,structure.sql,schema.rs}",
	"**/{proto,protobuf,generated,__generated__}/**/*.{ts,js,py}",
	"**/{down,*.down,*_down}.sql",
	"**/{CHANGELOG,ChangeLog,CHANGES,HISTORY}*",
	"**/.atelier/rules/**",
	"**/{.atelier/agents.json,.atelier-baseline.json,atelier-review/SKILL.md,atelier-*.instructions.md,atelier-*.mdc}",
	"**/{packages.lock.json,.terraform.lock.hcl,Package.resolved,*.lockfile,*.lockb,pylock.toml}",
}

// nonSourceFiles are documents, metadata, and binary files. All others are source files, so that no
// language is left out.
var nonSourceFiles = []string{
	"**/*.{md,mdx,markdown,mdc,rst,adoc,txt}",
	"**/{LICENSE,LICENSE-*,COPYING,NOTICE,AUTHORS,README,CODEOWNERS}",
	"**/{.*ignore,.gitattributes,.editorconfig,.mailmap,atelier.yaml}",
	"**/*.{png,jpg,jpeg,gif,webp,avif,ico,pdf,woff,woff2,ttf,otf,mp3,mp4,webm,zip,gz}",
}
