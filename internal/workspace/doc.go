// Package workspace owns the loaded corpus. Every front end gets its documents and findings here, so the
// command line, the language server, and the site agree on them.
//
// # Workspaces and snapshots
//
// A [Workspace] is a folder plus overlays, which are unsaved buffers. [Workspace.Snapshot] reads both
// into a [Snapshot], in four steps:
//
//  1. Read the configuration and the baseline. If neither the settings nor the files describe a
//     corpus, treat the folder as plain Markdown.
//  2. Ask git which files it ignores, so that they aren't read or published.
//  3. Load the documents with a [corpus.Loader].
//  4. Verify that the files and domains in the settings exist.
//
// There is nothing to invalidate: each call lists the folder again, and parses only the files that changed.
//
// A snapshot is immutable. Its configuration, documents, and baseline stay the same, whatever
// happens on disk. Other files, such as images, are looked up when they are first needed. So a
// snapshot is valid until its workspace is closed.
//
// [Snapshot.Check] runs the rules. [Snapshot.AtRevision] loads a commit without a checkout. For an
// editor, a [Monitor] takes and checks a new snapshot after each edit.
//
// # Changing files
//
// Features don't write files. They return a list of [source.Change], each with the old and the new
// content of a file. [Snapshot.With] shows the corpus after such changes, so a command can verify its
// result before it writes anything. [Snapshot.Fix] and [Snapshot.Refactor] work
// this way. [Workspace.Apply] then writes the changes if nobody has changed the files.
//
// Each file is replaced atomically, but a list of changes isn't. If the files depend on each other, as in
// a rename, use a [Transaction]. Its journal lets the same command finish after a crash.
//
// Reports and exports can be outside of the root. Write them with [WriteOutput], which refuses the
// symbolic links that a pull request could have added.
//
// # Errors and concurrency
//
// A mistake in a document is a finding. An error means that the configuration or the environment is
// broken, and says what to do. A problem that doesn't stop the work goes to [Options.Warnf].
//
// Workspaces and snapshots are safe for concurrent use.
package workspace
