// Package check runs rules over a corpus. Package rules and the features each list theirs in a [Catalog].
//
// [Run] first passes each document to the Document function of every [Rule]. These calls are
// concurrent. Then it calls each Corpus function once, stage by stage. Both functions may read any
// document. An editor runs the Document functions for the open file first, to answer sooner.
//
// A rule only reports what it sees, through its [Pass]. The engine applies the settings, ignore comments,
// and the [known.Baseline] afterwards, so ordinary rules ignore them. The rules that judge the comments and
// the baseline themselves run in a later [Stage].
//
// To get one finding per mistake, an error withholds the findings of later tiers at the same
// place: see [diag.Tier]. If that isn't enough, a rule skips the mistakes that another one reports.
//
// A check never changes the corpus, so several can run at once, each with its own baseline. The
// result doesn't depend on the number of processors.
package check
