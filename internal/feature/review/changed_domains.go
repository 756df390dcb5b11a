package review

import (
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

// filesIn returns the changed files in a scope. See [corpus.Corpus.Scope].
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
