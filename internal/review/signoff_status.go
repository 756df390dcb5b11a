package review

import (
	"maps"
	"slices"

	"atelier/internal/base/textdiff"
	"atelier/internal/corpus"
)

// A State tells whether an item is accepted.
type State string

// The states of items.
const (
	Open     State = "open"
	Accepted State = "accepted"
	Reopened State = "reopened"
)

// States are all states, in the order of a listing.
var States = []State{Reopened, Open, Accepted}

// A Status is an item with its state.
type Status struct {
	Item  *Item
	State State
	// Signoff is the sign-off of an accepted or reopened item.
	Signoff *Signoff
	// Changes list the differences from the accepted text.
	Changes []string
}

// Statuses returns the state of each item, and the sign-offs whose item no longer exists.
func (s Signoffs) Statuses(items []*Item) (statuses []Status, gone []*Signoff) {
	left := maps.Clone(s)
	for _, i := range items {
		delete(left, i.ID)
		status := Status{Item: i, State: Open, Signoff: s[i.ID]}
		if status.Signoff != nil {
			status.State = Accepted
			if status.Changes = changesSince(status.Signoff, i); len(status.Changes) > 0 {
				status.State = Reopened
			}
		}
		statuses = append(statuses, status)
	}
	for _, id := range slices.Sorted(maps.Keys(left)) {
		gone = append(gone, left[id])
	}
	return statuses, gone
}

// changesSince lists how an item differs from its sign-off.
func changesSince(s *Signoff, i *Item) []string {
	wording, principles := i.signedContent()
	var out []string
	if wording != s.Text {
		out = append(out, string(i.Kind)+": "+wordDiff(s.Text, wording))
	}
	var fresh []*corpus.Principle
	left := slices.Clone(s.Principles)
	for _, p := range principles { // the same text under another name is the same principle
		text := principleText(p)
		if at := slices.IndexFunc(left, func(a AcceptedPrinciple) bool { return a.Text == text }); at >= 0 {
			left = slices.Delete(left, at, at+1)
		} else {
			fresh = append(fresh, p)
		}
	}
	for _, p := range fresh {
		at := slices.IndexFunc(left, func(a AcceptedPrinciple) bool { return a.Name == principleName(p) })
		if at < 0 {
			out = append(out, "also breaches "+principleName(p)+" "+briefTitle(p))
			continue
		}
		out = append(out, principleName(p)+": "+wordDiff(left[at].Text, principleText(p)))
		left = slices.Delete(left, at, at+1)
	}
	for _, a := range left {
		out = append(out, "no longer breaches "+a.Name)
	}
	return out
}

// wordDiff shows what changed from one text to another, with a few unchanged words
// around it and "…" for the rest.
func wordDiff(before, after string) string {
	return textdiff.Text(textdiff.Shorten(textdiff.Words(before, after)))
}
