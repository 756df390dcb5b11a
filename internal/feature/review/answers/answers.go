// Package answers turns a coding agent's answers to a checklist into findings.
package answers

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"atelier/internal/base/diag"
	"atelier/internal/base/source"
	"atelier/internal/check"
	"atelier/internal/check/report"
	"atelier/internal/feature/review"
	"atelier/internal/parse"
)

// An Answer is what a coding agent says about a violation or a principle.
// docs/coding-agents.md describes the format.
type Answer struct {
	Item   string `json:"item"`
	Answer string `json:"answer"`
	// Place is "path:line".
	Place  string `json:"place"`
	Reason string `json:"reason"`
}

// verdicts are the answers that an agent can give, with the severity of their findings.
var verdicts = map[string]diag.Severity{
	"breach":         diag.Warning,
	"cannot tell":    diag.Info,
	"fine":           noFinding,
	"does not apply": noFinding,
}

const noFinding = diag.Severity(255)

// maxLine is the largest line number of an answer.
const maxLine = 1 << 20

// Decode reads one or more JSON lists of answers. Any other text is an error.
func Decode(content []byte) ([]Answer, error) {
	d := json.NewDecoder(bytes.NewReader(content))
	d.DisallowUnknownFields()
	var all []Answer
	for first := true; ; first = false {
		var list []Answer
		switch err := d.Decode(&list); {
		case errors.Is(err, io.EOF) && !first:
			return all, nil
		case err != nil:
			return nil, err
		case list == nil:
			return nil, errors.New("unexpected null")
		}
		all = append(all, list...)
	}
}

// finding returns the finding for an answer, or nil if there is nothing to report.
func (a *Answer) finding(rule *check.Rule, blank *source.File) (*diag.Diagnostic, error) {
	severity, known := verdicts[a.Answer]
	if !known {
		return nil, fmt.Errorf("the answer must be breach, fine, does not apply, or cannot tell, not %q", a.Answer)
	}
	if severity == noFinding {
		return nil, nil
	}
	path, number, _ := strings.Cut(a.Place, ":")
	number, _, _ = strings.Cut(number, ":") // a column may follow
	number, _, _ = strings.Cut(number, "-") // a range is reported at its first line
	line, err := strconv.Atoi(number)
	if err != nil || line < 1 || line > maxLine || !filepath.IsLocal(path) {
		return nil, fmt.Errorf("the place must be a path and a line, such as src/order.ts:12, not %q", a.Place)
	}
	file := *blank
	file.Path = filepath.ToSlash(filepath.Clean(path))
	return &diag.Diagnostic{
		Rule: rule.Name, Severity: severity, Message: rule.Summary, Hint: a.Reason,
		File: &file, Span: file.LineSpan(line),
	}, nil
}

// Findings returns a finding for each breach, and for each question that the agent couldn't decide. name
// is the file of the answers, for errors. It also returns the number of findings that exceptions
// hide. An unknown item is a [review.UnknownError].
func Findings(rules *review.RuleSet, name string, answers []Answer) (found *report.Findings, excepted int, err error) {
	blank := source.NewFile("", bytes.Repeat([]byte("\n"), maxLine)) // the code isn't read: only line numbers matter
	found = &report.Findings{Corpus: rules.Corpus}
	for n, answer := range answers {
		target, err := rules.Resolve(answer.Item)
		var rule *check.Rule
		if err == nil {
			rule = ruleFor(target)
		} else if d, text := rules.AdoptedText(answer.Item); d != nil { // agents also read the text between the rules
			rule = &check.Rule{Name: d.Name + "/" + parse.Slug(text), Severity: diag.Warning, Page: text}
			rule.Summary = "Breach of " + answer.Item
		} else {
			return nil, 0, err
		}
		switch finding, err := answer.finding(rule, blank); {
		case err != nil:
			return nil, 0, fmt.Errorf("answer %d of %s: %w", n+1, name, err)
		case finding == nil:
		case target.ID != "" && rules.Excepts(target, finding.File.Path):
			excepted++
		default:
			found.Diagnostics = append(found.Diagnostics, finding)
			if !slices.ContainsFunc(found.Rules, func(r *check.Rule) bool { return r.Name == rule.Name }) {
				found.Rules = append(found.Rules, rule)
			}
		}
	}
	found.Fingerprints = check.Fingerprints(rules.Corpus, found.Diagnostics)
	return found, excepted, nil
}

// ruleFor describes a violation or a principle for SARIF. The page is the text of the principle.
func ruleFor(t review.Target) *check.Rule {
	rule := &check.Rule{Name: t.ID, Severity: diag.Warning}
	if p := t.Principle; p != nil {
		rule.Summary = "Breach of " + p.Name() + " " + p.Title
		rule.Page = p.Markdown()
		return rule
	}
	v := t.Violations[0]
	rule.Summary = v.Text
	rule.Page = v.Text
	if len(v.Principles) > 0 {
		p := v.Principles[0]
		rule.Page = "This breaches " + p.Name() + " " + p.Title + ".\n\n" + p.Markdown()
	}
	return rule
}
