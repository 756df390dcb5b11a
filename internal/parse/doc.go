// Package parse reads one Markdown file into a [Document], with the location of each part. The
// dialect is GitHub's.
//
// The parser knows nothing about other files. It finds mentions, such as "P4" or a path, and
// package corpus decides what they refer to. So files can be parsed in parallel, and a document
// can be reused while other files change.
//
// # Steps
//
// [Bytes] checks the size and the encoding. [File] does the rest:
//
//  1. Read the YAML front matter.
//  2. Let goldmark build a syntax tree. goldmark_setup.go lists the extensions, and the wrappers
//     that make goldmark agree with GitHub.
//  3. Walk the tree once, and collect sections, tables, links, code blocks, and raw HTML. Each
//     paragraph, heading, and cell becomes a [Block].
//  4. Read what needs the whole file: pairs of tags, generated blocks, each [Mention], each
//     [Definition], and the derivation [Header].
//
// A document doesn't keep the tree. To render one, call [Document.NewTree], and use [NodeOffset]
// to match its nodes with the document's links and HTML.
//
// # Two kinds of offsets
//
// A [source.Span] has byte offsets into the text of the file. But readers see other text: lines are
// joined, markup is gone, and escapes are resolved. That text is a block's [Prose]. Mentions are found
// there, so line wrapping and emphasis don't hide them. A [Range], and the Start and End of a mention,
// are offsets into the prose. [Prose.Span] converts them for a finding or an edit.
//
// # Mistakes
//
// Every text is valid Markdown, so a mistake silently renders as something else. The parser records
// what the author probably meant, such as a [MalformedLink], an [AccidentalList], or an
// [UnclosedComment]. Check rules decide what to report. Only mistakes that keep a part of the file from
// being read, such as invalid front matter or unpaired markers, are findings in [Document.Problems].
//
// # Limits
//
// Parsing never fails, and its time is bounded by the size of the input. For some text, goldmark takes
// quadratic time, so wrappers charge its work to a budget that grows with the size of the file. Unlike a
// timeout, that gives the same result on every machine. If a file exceeds the budget or [MaxFileSize],
// its document has a finding and no content. The same is true for a merge conflict outside of generated blocks.
//
// A document is immutable, and safe for concurrent use. It takes about ten times the memory of its text.
package parse
