// Package site renders a corpus as a static site.
//
// [Prepare] plans the files. [Site.Each] then renders all of them for a build, and [Site.Render] renders one for
// a preview. Both produce the same bytes, on every machine. The package writes nothing to disk: see package outdir.
//
// # Design
//
// This package only lists the files of a site, in files.go. Four packages produce them:
//
//   - pages renders the HTML pages. It uses markdown, highlight, and markup.
//   - theme has the templates, styles, and scripts.
//   - export writes the files for programs: Markdown, llms.txt, the model, and the sitemap.
//   - search has the search index and its client, and search/indexer fills the index.
//
// Pages, exports, and the indexer don't know each other. They take titles, URLs, and anchors from package catalog, so
// their links agree. The catalog builds on routes, which assigns the URLs, and on nav, which orders the documents.
//
// Two packages deliver a site: outdir writes it to a folder, and preview serves it over HTTP. Package sitetest has
// helpers for tests, and the tests in browser open the pages in Chromium.
//
// # Contract
//
// A [Site] is immutable and safe for concurrent use. After an edit, prepare a new one. Images and other linked
// files are read only when they are requested, so the file system must stay open as long as the site is in use.
//
// Pages have relative links, except for the 404 page, and are readable without JavaScript. The corpus is
// untrusted: its text is escaped, and its HTML and SVG are sanitized. A corpus with findings still has a site.
package site
