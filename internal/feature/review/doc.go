// Package review turns a corpus into checklists for code review.
//
// A reviewer checks a change against principles. Violations show what a breach looks like, and they are optional.
// So a [Checklist] is a tree of domains, principles, and violations. Every output only formats that tree:
// the [Export], the generated files, the site, and the files for coding agents.
// An export also has the checklists that people wrote. Each [HandWritten] stays a document of its own.
//
// Start with [NewRuleSet]. It merges the rows of the violation tables, and resolves the exceptions.
// Then call [RuleSet.All], or [RuleSet.Select] with a [Filter].
//
// # Contract
//
// The package never changes the corpus, writes a file, or reads the clock. The corpus is untrusted, so
// outputs for people escape its text. Agents get it as written, without what a reader can't see.
//
// Checklists share data with each other and with the corpus: treat them as read-only.
package review
