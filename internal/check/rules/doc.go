// Package rules contains the rules for the format and for links. Features don't import it.
//
// catalog.go lists each rule under its tier, with its name, severity, and function. docs/rules has the
// page of each rule, and testdata has its test cases. A function usually has the name of its rule:
// manifestMissing checks manifest/missing. The rule's page says what it flags and why, so most of these
// functions have no comment.
//
// A rule reads the corpus and reports findings. It doesn't avoid the findings that follow from an error of
// an earlier tier at the same place, because package check withholds them. Adapters such as eachDomain and
// eachLink select what a function sees.
//
// The checks of tables come from [corpus.Schemas], so a new kind of table needs no new function. One pass over
// a document finds the mistakes of all these rules, and each rule reports its share.
//
// A fix is safe only if the corpus shows what the author meant. A similar spelling isn't enough: see
// typo_or_rewording.go.
package rules
