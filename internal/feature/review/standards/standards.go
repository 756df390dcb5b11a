// Package standards recognizes the ids of CWE and OWASP entries, and knows their official pages.
package standards

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// An Entry is a weakness in the CWE list, or a risk in an OWASP Top 10 list.
type Entry struct {
	// ID has the form "CWE-89", "OWASP A05:2025", "OWASP API1:2023", or "OWASP LLM01:2025".
	ID string `json:"id"`
	// Title is empty for entries outside the CWE Top 25 and the current OWASP lists.
	Title string `json:"title,omitempty"`
	// URL is the official page. It is empty for an OWASP entry without a title.
	URL string `json:"url,omitempty"`
}

// A Citation is the id of an entry in a text. Start and End are byte offsets.
type Citation struct {
	Entry
	Start, End int
}

var idForm = regexp.MustCompile(`\b(?:CWE-[1-9]\d{0,4}|OWASP (?:A|API|LLM)\d\d?:\d{4})\b`)

// Find returns the citations in a text, in order.
func Find(text string) []Citation {
	if !strings.Contains(text, "CWE-") && !strings.Contains(text, "OWASP ") {
		return nil
	}
	var out []Citation
	for _, at := range idForm.FindAllStringIndex(text, -1) {
		id := strings.Clone(text[at[0]:at[1]])
		out = append(out, Citation{Entry{id, titles[id], pageURL(id)}, at[0], at[1]})
	}
	return out
}

// CommonName returns the name that people use: "SQL Injection" for a title that ends with
// "('SQL Injection')". For other entries, it returns the title without parentheses.
func (e Entry) CommonName() string {
	title, rest, _ := strings.Cut(e.Title, " (")
	if strings.HasPrefix(rest, "'") {
		return strings.Trim(rest, "')")
	}
	return title
}

// Names returns the ways to refer to an entry: its titles, which can be empty, and its id with and
// without "OWASP" and the year.
func (e Entry) Names() []string {
	undated, _, _ := strings.Cut(e.ID, ":")
	return []string{
		e.Title, e.CommonName(), e.ID, undated,
		strings.TrimPrefix(e.ID, "OWASP "), strings.TrimPrefix(undated, "OWASP "),
	}
}

func pageURL(id string) string {
	if number, ok := strings.CutPrefix(id, "CWE-"); ok {
		return "https://cwe.mitre.org/data/definitions/" + number + ".html"
	}
	title := titles[id]
	slug := strings.ToLower(strings.ReplaceAll(title, " ", "-"))
	code, year, _ := strings.Cut(strings.TrimPrefix(id, "OWASP "), ":")
	switch {
	case title == "":
		return ""
	case code == "LLM01": // the only page of its list without the year
		return "https://genai.owasp.org/llmrisk/llm01-" + slug + "/"
	case strings.HasPrefix(code, "LLM"):
		return fmt.Sprintf("https://genai.owasp.org/llmrisk/%s%s-%s/", strings.ToLower(code), year, slug)
	case strings.HasPrefix(code, "API"):
		rank, _ := strconv.Atoi(strings.TrimPrefix(code, "API")) // idForm allows only digits
		return fmt.Sprintf("https://owasp.org/API-Security/editions/%s/en/0xa%x-%s/", year, rank, slug)
	}
	return fmt.Sprintf("https://owasp.org/Top10/%s/%s_%s-%s/", year, code, year, strings.ReplaceAll(title, " ", "_"))
}
