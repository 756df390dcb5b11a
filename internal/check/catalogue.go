package check

import (
	"errors"
	"fmt"
	"slices"
	"unicode/utf8"

	"atelier/internal/config"
	"atelier/internal/corpus"
	"atelier/internal/source"
)

// Select returns the selected rules and groups (all by default), minus the ignored ones. Old names
// still work, and unknown names are errors. Ignoring a removed rule has no effect.
func Select(rules []*Rule, selected, ignored []string) ([]*Rule, error) {
	chosen, err := currentNames(rules, selected)
	if err != nil {
		return nil, err
	}
	if i := slices.Index(chosen, ""); i >= 0 {
		_, message := Current(selected[i])
		return nil, errors.New(message)
	}
	skipped, err := currentNames(rules, ignored)
	if err != nil {
		return nil, err
	}
	return source.Filter(rules, func(r *Rule) bool {
		return (len(chosen) == 0 || covers(chosen, r)) && !covers(skipped, r)
	}), nil
}

// currentNames maps rule and group names to their current names, or to "" if they were removed.
func currentNames(rules []*Rule, names []string) ([]string, error) {
	out := make([]string, len(names))
	for i, name := range names {
		out[i], _ = Current(name)
		if out[i] != "" && !slices.Contains(ruleNames(rules), out[i]) {
			return nil, fmt.Errorf("unknown rule or group %q%s", name, DidYouMean(name, ruleNames(rules)))
		}
	}
	return out, nil
}

// KnownNames returns the names of rules and groups, for reading a configuration.
func KnownNames(rules []*Rule) config.Known {
	return config.Known{Rules: ruleNames(rules), Current: Current, DidYouMean: DidYouMean}
}

func covers(names []string, r *Rule) bool {
	return slices.Contains(names, r.Name) || slices.Contains(names, r.Group())
}

func ruleNames(rules []*Rule) []string {
	var names []string
	for _, r := range rules {
		if !slices.Contains(names, r.Group()) {
			names = append(names, r.Group())
		}
		names = append(names, r.Name)
	}
	return names
}

// DidYouMean returns "; did you mean X?" for the closest candidate, or "" if none is close.
func DidYouMean(name string, candidates []string) string {
	if near := Nearest(name, candidates); near != "" {
		return fmt.Sprintf("; did you mean %q?", near)
	}
	return ""
}

// Nearest returns the closest candidate, or "". Up to a third of the letters may differ. In a short
// name, two may differ, but never all.
func Nearest(name string, candidates []string) string {
	letters := utf8.RuneCountInString(name)
	best, bound := "", min(max(2, letters/3)+1, letters)
	for _, c := range candidates {
		if d := corpus.EditDistance(name, c, bound); d < bound {
			best, bound = c, d
		}
	}
	return best
}
