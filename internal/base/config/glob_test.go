package config

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestAlternatives(t *testing.T) {
	for glob, want := range map[string]int{
		"a/**/*.md": 1, "a,b": 1, "{a,b}": 2, "{a}": 1, "{a,b}/{c,d,e}": 6, "{a,{b,c}d,e}": 4, "{a,b{c,d}{e,f}}": 5,
		`\{a,b}`: 1, "[{]a,b": 1, `{a\,b,c}`: 2, "{[,],a}": 2, strings.Repeat("{a,a}", 60): maxGlobs + 1,
	} {
		if got := alternatives(glob); got != want {
			t.Errorf("%s: got %d, want %d", glob, got, want)
		}
	}
}

// TestCostlyGlobs checks that no glob of a configuration that is accepted takes long,
// whatever the paths are.
func TestCostlyGlobs(t *testing.T) {
	deep, long := strings.Repeat("a/", 100)+"c.md", strings.Repeat(strings.Repeat("a", 250)+"/", 16)+"c.md"
	accepted := 0
	for _, glob := range []string{
		strings.Repeat("{a,a}", 40) + "b.md", strings.Repeat("{a,a}", 6) + "b.md", "{a," + strings.Repeat("{a,", 40) + "b" + strings.Repeat("}", 41),
		"**/" + strings.Repeat("a/", 200) + "b", "**/" + strings.Repeat("*/", 29) + "b", strings.Repeat("**/a*/", 15) + "b", "**/" + strings.Repeat("*a", 240) + "b",
		strings.Repeat("*{a,a}", 6) + "b", strings.Repeat("{**/,*}", 6) + "b", strings.Repeat("**", 250),
	} {
		text := fmt.Sprintf("exclude: [%q]\n", glob)
		c, err := Parse("x.yaml", []byte(text), known)
		if err != nil {
			if !strings.HasPrefix(err.Error(), "x.yaml:1:11: ") {
				t.Errorf("the fault has no place: %v", err)
			}
			continue
		}
		accepted++
		for _, path := range []string{deep, long, strings.Repeat("a", 255)} {
			start := time.Now()
			for range 10 {
				Match(c.Exclude, path)
			}
			if took := time.Since(start) / 10; took > 100*time.Millisecond {
				t.Errorf("%s takes %v for one path", glob, took)
			}
		}
	}
	if accepted < 5 {
		t.Errorf("only %d globs were accepted", accepted)
	}
}

// TestManyGlobs checks that all globs of a file count, in whatever list they are.
func TestManyGlobs(t *testing.T) {
	var text strings.Builder
	text.WriteString("paths:\n")
	for i := range 15 {
		fmt.Fprintf(&text, "  \"%d/{%s}\": a\n", i, strings.Repeat("x,", 70))
	}
	_, err := Parse("x.yaml", []byte(text.String()), known)
	if err == nil || !strings.Contains(err.Error(), "x.yaml:16:3: the configuration has more than 1000 globs") || strings.Count(err.Error(), "\n") > 0 {
		t.Errorf("got %v", err)
	}
}

// TestNearestGlob checks that what is suggested for a glob without files matches some.
func TestNearestGlob(t *testing.T) {
	paths := []string{"domains/a/y.md", "domains/b/x.md", "docs/x.md", "{a,a}/{a,a}/z.md"}
	for glob, want := range map[string]string{
		"domains/a/x.md": "domains/b/x.md", "domain/**/*.md": "domains/**/*.md", "domains/a/yy.md": "domains/a/y.md", "domains/a/*.txt": "",
	} {
		c, err := Parse("x.yaml", fmt.Appendf(nil, "ignores: [{rule: link, paths: [%q], reason: b}]\n", glob), known)
		if err != nil {
			t.Fatal(err)
		}
		suggested := suggestGlobs(glob, paths)
		if (want != "" && !strings.Contains(strings.Join(suggested, " "), want)) || (want == "" && len(suggested) > 0) {
			t.Errorf("for %s %q are suggested, want %s", glob, suggested, want)
		}
		if err := c.ValidateGlobs(paths, nil); err == nil || strings.Count(err.Error(), fmt.Sprintf("%q", glob)) != 1 {
			t.Errorf("%s: got %v", glob, err)
		}
	}
}
