// Package searchtest runs the search client in tests.
package searchtest

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"atelier/site/search"
)

//go:embed run.js
var runner []byte

// A Result is a result from the client.
type Result struct {
	URL     string  `json:"url"`
	Tier    int     `json:"tier"`
	Score   float64 `json:"score"`
	Label   string  `json:"label"`
	Excerpt string  `json:"excerpt"`
	// Violation is the id of a violation, or else its label. It is "" for other kinds.
	Violation string `json:"violation"`
	// Marked has the highlighted parts of the excerpt, separated by spaces.
	Marked string `json:"marked"`
}

// An Answer has the results of a query, and the scripts that the client loaded for the first results.
type Answer struct {
	First     []string    `json:"first"`
	Results   []Result    `json:"results"`
	Missing   []string    `json:"missing"`
	Corrected [][2]string `json:"corrected"`
	// Weak means that the reader is warned that the results match only a small part of the query.
	Weak bool `json:"weak"`
}

// Output has the words and stems of each text, and the answer to each query.
type Output struct {
	Words, Stems [][]string
	Answers      []Answer
}

// ReadJSON reads a file of test data.
func ReadJSON(t testing.TB, name string, into any) {
	t.Helper()
	data, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	d := json.NewDecoder(bytes.NewReader(data))
	d.DisallowUnknownFields()
	if err := d.Decode(into); err != nil {
		t.Fatalf("%s: %v", name, err)
	}
}

// Run runs the client in Node.js to answer queries and split texts into words. Without Node.js, it skips
// the test, or fails it if ATELIER_REQUIRE_ALL=1.
func Run(t testing.TB, index *search.Index, texts, queries []string) Output {
	t.Helper()
	return run(t, index, map[string]any{"texts": texts, "queries": queries})
}

// RunCold is like [Run], but starts a new client for each query, so that [Answer.First] shows its whole cost.
func RunCold(t testing.TB, index *search.Index, queries []string) []Answer {
	t.Helper()
	return run(t, index, map[string]any{"queries": queries, "cold": true}).Answers
}

func run(t testing.TB, index *search.Index, request map[string]any) Output {
	t.Helper()
	node, err := exec.LookPath("node")
	if err != nil {
		if os.Getenv("ATELIER_REQUIRE_ALL") == "1" {
			t.Fatal("no node to run the client with, and ATELIER_REQUIRE_ALL=1")
		}
		t.Skip("no node to run the client with")
	}
	client, err := search.Client()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	files := map[string][]byte{"search.js": client, "run.js": runner}
	for _, s := range index.Shards() {
		files[s.Name+".js"] = s.Script()
	}
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	input, err := json.Marshal(request)
	if err != nil {
		t.Fatal(err)
	}
	var stderr bytes.Buffer
	// Most runs end too soon to benefit from optimization.
	command := exec.Command(node, "--no-opt", filepath.Join(dir, "run.js"), filepath.Join(dir, "search.js"), dir)
	command.Stdin = bytes.NewReader(input)
	command.Stderr = &stderr
	output, err := command.Output()
	if err != nil {
		t.Fatalf("node: %v\n%s", err, stderr.String())
	}
	var result Output
	if err := json.Unmarshal(output, &result); err != nil {
		t.Fatal(err)
	}
	return result
}
