package report

import (
	"cmp"
	"io"
	"net/url"
	"slices"
	"strings"
	"unicode/utf8"

	"atelier/internal/base/diag"
	"atelier/internal/base/jsonio"
	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
	"atelier/internal/check"
)

// An object is a JSON object that occurs too rarely to need its own type.
type object = map[string]any

// These types are the part of SARIF 2.1.0 that findings need. SARIF libraries would add
// every default and dozens of empty arrays.
type sarifText struct {
	Text string `json:"text"`
}

type sarifResult struct {
	RuleID              string            `json:"ruleId"`
	RuleIndex           int               `json:"ruleIndex"`
	Level               string            `json:"level"`
	Message             sarifText         `json:"message"`
	Locations           []sarifLocation   `json:"locations"`
	RelatedLocations    []sarifLocation   `json:"relatedLocations,omitempty"`
	PartialFingerprints map[string]string `json:"partialFingerprints"`
	Fixes               []sarifFix        `json:"fixes,omitempty"`
	Suppressions        []object          `json:"suppressions,omitempty"`
	BaselineState       string            `json:"baselineState,omitempty"`
}

type sarifLocation struct {
	ID               int            `json:"id,omitempty"`
	PhysicalLocation *sarifPhysical `json:"physicalLocation,omitempty"`
	Message          *sarifText     `json:"message,omitempty"`
}

type sarifPhysical struct {
	ArtifactLocation sarifArtifact `json:"artifactLocation"`
	Region           *sarifRegion  `json:"region,omitempty"`
}

type sarifArtifact struct {
	URI string `json:"uri"`
}

type sarifRegion struct {
	StartLine   int `json:"startLine"`
	StartColumn int `json:"startColumn"`
	EndLine     int `json:"endLine"`
	EndColumn   int `json:"endColumn"`
}

type sarifFix struct {
	Description     sarifText     `json:"description"`
	ArtifactChanges []sarifChange `json:"artifactChanges"`
}

type sarifChange struct {
	ArtifactLocation sarifArtifact      `json:"artifactLocation"`
	Replacements     []sarifReplacement `json:"replacements"`
}

type sarifReplacement struct {
	DeletedRegion   sarifRegion `json:"deletedRegion"`
	InsertedContent *sarifText  `json:"insertedContent,omitempty"`
}

const sarifSchema = "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json"

// maxSARIFResults is the size of the largest run that GitHub accepts.
const maxSARIFResults = 25_000

// SARIFWarning says how many findings the SARIF format leaves out, or returns "" if all of them fit.
func SARIFWarning(f *Findings) string {
	excess := len(f.Diagnostics) + len(f.Suppressed) - maxSARIFResults
	if excess <= 0 {
		return ""
	}
	return "The SARIF output leaves out " + plaintext.Count(excess, "finding") +
		", because GitHub accepts at most 25,000. To get all of them, use --format json."
}

// sarifRank orders results by importance: open findings by severity, then baselined ones, then suppressed ones.
func sarifRank(r sarifResult) int {
	levels := []string{"error", "warning", "note"}
	switch {
	case r.Suppressions != nil:
		return len(levels) + 1
	case r.BaselineState == "unchanged":
		return len(levels)
	}
	return slices.Index(levels, r.Level)
}

// sarif writes one run, with the page of each rule as its help. Suppressed and baselined
// findings are included and marked, so that a viewer can show them.
func sarif(w io.Writer, f *Findings, o Options) error {
	rules := []object{}
	results := []sarifResult{}
	index := map[string]int{}
	for i, r := range f.Rules {
		index[r.Name] = i
		rules = append(rules, object{
			"id":                   r.Name,
			"shortDescription":     sarifText{r.Summary},
			"fullDescription":      sarifText{ruleDescription(r)},
			"help":                 object{"text": r.Page, "markdown": r.Page},
			"defaultConfiguration": object{"level": levelOf(r.Severity, "note")},
		})
	}
	for i, d := range f.Diagnostics {
		result := sarifFinding(o.Prefix, d, f.Fingerprints[i], index[d.Rule])
		if f.Baselined[d] {
			result.BaselineState = "unchanged"
		} else if f.Baselined != nil {
			result.BaselineState = "new"
		}
		results = append(results, result)
	}
	for i, s := range f.Suppressed {
		result := sarifFinding(o.Prefix, s.Diagnostic, f.SuppressedFingerprints[i], index[s.Diagnostic.Rule])
		result.Suppressions = []object{{"kind": "inSource", "justification": s.Reason}}
		results = append(results, result)
	}
	run := object{
		"tool":       object{"driver": object{"name": "atelier", "rules": rules}},
		"columnKind": "unicodeCodePoints",
		"results":    results,
	}
	if warning := SARIFWarning(f); warning != "" {
		slices.SortStableFunc(results, func(a, b sarifResult) int { return sarifRank(a) - sarifRank(b) })
		run["results"] = results[:maxSARIFResults]
		notification := object{"level": "warning", "message": sarifText{warning}}
		invocation := object{"executionSuccessful": true, "toolExecutionNotifications": []object{notification}}
		run["invocations"] = []object{invocation}
	}
	return jsonio.Write(w, struct {
		Schema  string   `json:"$schema"`
		Version string   `json:"version"`
		Runs    []object `json:"runs"`
	}{sarifSchema, "2.1.0", []object{run}})
}

// ruleDescription returns the "What it flags" section of a rule's page as one paragraph.
func ruleDescription(r *check.Rule) string {
	_, rest, _ := strings.Cut(r.Page, "\n## What it flags\n")
	text, _, _ := strings.Cut(rest, "\n## ")
	return cmp.Or(plaintext.OneLine(text), r.Summary)
}

func sarifFinding(prefix string, d *diag.Diagnostic, fingerprint string, index int) sarifResult {
	r := sarifResult{
		RuleID:              d.Rule,
		RuleIndex:           index,
		Level:               levelOf(d.Severity, "note"),
		Message:             sarifText{sentence(d)},
		Locations:           []sarifLocation{{PhysicalLocation: sarifPlace(prefix, d.File, d.Span)}},
		PartialFingerprints: map[string]string{"atelier/v1": fingerprint},
	}
	for i, rel := range d.Related {
		r.RelatedLocations = append(r.RelatedLocations, sarifLocation{
			ID:               i + 1,
			PhysicalLocation: sarifPlace(prefix, rel.File, rel.Span),
			Message:          &sarifText{rel.Message},
		})
	}
	if d.Fix != nil && d.Fix.Safe && len(d.Fix.Edits) > 0 {
		r.Fixes = []sarifFix{sarifFixOf(prefix, d.Fix)}
	}
	return r
}

// sentence joins the message, the hint, and the lines of the snippet of a finding.
func sentence(d *diag.Diagnostic) string {
	return strings.Join(append([]string{messageAndHint(d)}, d.Snippet...), "\n")
}

// messageAndHint is like [sentence], without the snippet.
func messageAndHint(d *diag.Diagnostic) string {
	if d.Hint == "" {
		return d.Message
	}
	return withPeriod(d.Message) + " " + withPeriod(upperFirst(d.Hint))
}

// withPeriod adds a period to a text that doesn't end with punctuation.
func withPeriod(text string) string {
	if r, _ := utf8.DecodeLastRuneInString(text); strings.ContainsRune(".?!…:", r) {
		return text
	}
	return text + "."
}

func sarifPlace(prefix string, file *source.File, span source.Span) *sarifPhysical {
	return &sarifPhysical{
		ArtifactLocation: sarifArtifact{sarifURI(prefix + file.Path)},
		Region:           new(sarifRange(file, span)),
	}
}

func sarifRange(file *source.File, span source.Span) sarifRegion {
	start := file.Position(span.Start)
	end := file.Position(span.End)
	return sarifRegion{StartLine: start.Line, StartColumn: start.Column, EndLine: end.Line, EndColumn: end.Column}
}

// sarifURI returns a path as a relative URI reference. A colon in its first part would
// read as the end of a scheme.
func sarifURI(path string) string {
	parts := strings.Split(path, "/")
	for i, part := range parts {
		parts[i] = strings.ReplaceAll(url.PathEscape(part), ":", "%3A")
	}
	return strings.Join(parts, "/")
}

func sarifFixOf(prefix string, fix *diag.Fix) sarifFix {
	out := sarifFix{Description: sarifText{fix.Title}}
	at := map[string]int{}
	for _, e := range fix.Edits {
		i, ok := at[e.File.Path]
		if !ok {
			i = len(out.ArtifactChanges)
			at[e.File.Path] = i
			out.ArtifactChanges = append(out.ArtifactChanges,
				sarifChange{ArtifactLocation: sarifArtifact{sarifURI(prefix + e.File.Path)}})
		}
		replacement := sarifReplacement{DeletedRegion: sarifRange(e.File, e.Span)}
		if e.Text != "" {
			replacement.InsertedContent = &sarifText{e.Text}
		}
		out.ArtifactChanges[i].Replacements = append(out.ArtifactChanges[i].Replacements, replacement)
	}
	return out
}
