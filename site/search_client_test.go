package site

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"atelier/site/search"
)

// searchCases has the test cases that Go and JavaScript share.
type searchCases struct {
	Words []struct {
		Text         string
		Words, Terms []string
	}
	// Stems are groups of words with the same stem.
	Stems []struct {
		Stem  string
		Words []string
	}
	Units []struct {
		Page                  int
		Kind                  search.Kind
		Label                 string
		IDs                   []string
		Title, Headings, Body string
	}
	Rankings []ranking
}

// A ranking is a query with the tiers and labels of its expected results.
type ranking struct {
	Query string
	Want  []string
	// Only limits how many results are compared. Zero means all.
	Only int
}

// A searchResult is a result from the client.
type searchResult struct {
	URL   string `json:"url"`
	Tier  int    `json:"tier"`
	Score int    `json:"score"`
	Label string `json:"label"`
}

// A searchAnswer has the results of a query, and the scripts that the client loaded for the first results.
type searchAnswer struct {
	First     []string       `json:"first"`
	Results   []searchResult `json:"results"`
	Missing   []string       `json:"missing"`
	Corrected [][2]string    `json:"corrected"`
}

// clientOutput has the words and stems of each text, and the answer to each query.
type clientOutput struct {
	Words, Stems [][]string
	Answers      []searchAnswer
}

// readCases reads the table.
func readCases(t testing.TB, name string) *searchCases {
	t.Helper()
	var table searchCases
	readJSON(t, name, &table)
	return &table
}

// readJSON reads a file of test data.
func readJSON(t testing.TB, name string, into any) {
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

// Index returns the index of the table's units.
func (table *searchCases) Index() *search.Index {
	pages := map[int][]*search.Unit{}
	for i, u := range table.Units {
		pages[u.Page] = append(pages[u.Page], &search.Unit{
			Kind: u.Kind, Address: fmt.Sprintf("#unit-%d", i), Label: u.Label,
			IDs: u.IDs, Title: u.Title, Headings: u.Headings, Body: u.Body,
		})
	}
	index := search.New(nil)
	for page := range len(pages) {
		index.Add(search.Page{URL: fmt.Sprintf("folder/page%d.html", page), Title: pages[page][0].Label}, pages[page])
	}
	return index
}

// Check compares results with the expected ones.
func (c ranking) Check(t testing.TB, results []searchResult) {
	t.Helper()
	got := []string{}
	for _, r := range results {
		got = append(got, fmt.Sprintf("%d %s", r.Tier, r.Label))
	}
	if c.Only > 0 {
		got = got[:min(c.Only, len(got))]
		c.Want = c.Want[:min(c.Only, len(c.Want))]
	}
	if diff := cmp.Diff(c.Want, got); diff != "" {
		t.Errorf("%q (-want +got):\n%s", c.Query, diff)
	}
}

// runNode runs the client in Node.js to answer queries and split texts into words. Without Node.js, it skips
// the test, or fails it if ATELIER_REQUIRE_ALL=1.
func runNode(t testing.TB, client []byte, shards []search.Shard, harness string, texts, queries []string) clientOutput {
	t.Helper()
	node, err := exec.LookPath("node")
	if err != nil {
		if os.Getenv("ATELIER_REQUIRE_ALL") == "1" {
			t.Fatal("no node to run the client with, and ATELIER_REQUIRE_ALL=1")
		}
		t.Skip("no node to run the client with")
	}
	dir := t.TempDir()
	files := map[string][]byte{"search.js": client}
	for _, s := range shards {
		files[s.Name+".js"] = s.Script()
	}
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	input, err := json.Marshal(map[string][]string{"texts": texts, "queries": queries})
	if err != nil {
		t.Fatal(err)
	}
	var stderr bytes.Buffer
	// Each query has its own context, which ends too soon to benefit from optimization.
	command := exec.Command(node, "--no-opt", harness, filepath.Join(dir, "search.js"), dir)
	command.Stdin, command.Stderr = bytes.NewReader(input), &stderr
	output, err := command.Output()
	if err != nil {
		t.Fatalf("node: %v\n%s", err, stderr.String())
	}
	var result clientOutput
	if err := json.Unmarshal(output, &result); err != nil {
		t.Fatal(err)
	}
	return result
}

func TestWords(t *testing.T) {
	for _, c := range readCases(t, "search/testdata/cases.json").Words {
		if diff := cmp.Diff(c.Words, append([]string{}, search.Words(c.Text)...)); diff != "" {
			t.Errorf("words of %q (-want +got):\n%s", c.Text, diff)
		}
		if diff := cmp.Diff(c.Terms, slices.AppendSeq([]string{}, search.Terms(c.Text))); diff != "" {
			t.Errorf("terms of %q (-want +got):\n%s", c.Text, diff)
		}
	}
}

// TestShards checks that shards do not depend on anything but the units.
func TestShards(t *testing.T) {
	cases := readCases(t, "search/testdata/cases.json")
	first := slices.Collect(cases.Index().Shards())
	for range 5 {
		if !slices.Equal(first, slices.Collect(cases.Index().Shards())) {
			t.Fatal("two indexes of the same units differ")
		}
	}
	if names := len(slices.Collect(search.New(nil).Shards())); names != 2 {
		t.Errorf("an index of nothing has %d shards, want the directory and the spelling", names)
	}
}
