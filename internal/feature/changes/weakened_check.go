package changes

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"atelier/internal/base/diag"
	"atelier/internal/base/xslices"
	"atelier/internal/check"
)

// A description says what atelier checks in one revision, as lists by name. [describeChecks] writes it, and
// change/weakened-check reports how two of them differ. To watch something else, add a list there.
type description map[string]*watchedList

// A watchedList is one part of a description, such as the values of a setting. Its order doesn't matter.
type watchedList struct {
	// added and removed continue the words "this change", with %s for an item. They are "" for a direction
	// in which atelier can only check more.
	added, removed string
	items          []watchedItem
	// includesAll means that the list has lost nothing, whatever its items are.
	includesAll bool
	// place is where removed items are reported, and items without a place of their own.
	place *diag.Diagnostic
}

// A watchedItem is an item of a list. Items are equal if their keys are.
type watchedItem struct {
	key string
	// text names the item in a message.
	text  string
	place *diag.Diagnostic
}

func (l *watchedList) add(key, text string, place *diag.Diagnostic) {
	l.items = append(l.items, watchedItem{key, text, place})
}

func changeWeakenedCheck(p *check.Pass) {
	base, current := revisionsOf(p)
	before := describeChecks(base)
	after := describeChecks(current)
	after["dates"] = current.restatedDates(base.corpus)
	after["backdated documents"] = current.backdatedDocuments(base.corpus)
	help := "undo this, or ask a reviewer to confirm it, because atelier may now check less"
	if base.corpus.Config.WeakeningNote() != "" {
		help = "undo this, because atelier may now check less. If you want the change, ask an administrator to merge it"
	}
	names := slices.AppendSeq(slices.Collect(maps.Keys(before)), maps.Keys(after))
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		for _, found := range differences(before[name], after[name]) {
			found.Group = name
			p.Report(found.Help("%s", help))
		}
	}
}

// differences returns a finding for each added or removed item of a list that matters. One of the lists may be
// nil. A replaced single value is one finding: from "matrix: a" to "matrix: b", only the latter is named.
func differences(before, after *watchedList) []*diag.Diagnostic {
	list := cmp.Or(after, before)
	before = cmp.Or(before, &watchedList{})
	after = cmp.Or(after, &watchedList{})
	var out []*diag.Diagnostic
	report := func(format string, item watchedItem, place *diag.Diagnostic) {
		found := diag.At(place.File, place.Span, item.key)
		out = append(out, found.Say("this change %s", fmt.Sprintf(format, item.text)))
	}
	if list.added != "" {
		for _, item := range surplus(after.items, before.items) {
			report(list.added, item, cmp.Or(item.place, list.place))
		}
	}
	isReplaced := len(out) == 1 && len(before.items) == 1 && len(after.items) == 1
	if list.removed != "" && !after.includesAll && !isReplaced {
		sameText := func(a, b watchedItem) bool { return a.text == b.text }
		for _, item := range slices.CompactFunc(surplus(before.items, after.items), sameText) {
			report(list.removed, item, list.place)
		}
	}
	return out
}

// surplus returns the items that have no equal among the others. Each other item matches once: for the
// items a, a, b and the others a, b, it returns the second a.
func surplus(items, others []watchedItem) []watchedItem {
	unmatched := map[string]int{}
	for _, other := range others {
		unmatched[other.key]++
	}
	return xslices.Filter(items, func(item watchedItem) bool {
		unmatched[item.key]--
		return unmatched[item.key] < 0
	})
}
