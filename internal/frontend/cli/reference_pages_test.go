package cli

import (
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/bmatcuk/doublestar/v4"
	"github.com/goccy/go-yaml"
	"github.com/spf13/cobra"

	"atelier/internal/base/config"
	"atelier/internal/base/plaintext"
)

var update = flag.Bool("update", false, "write the generated pages, and the records of TestNoCommandDamagesText")

// TestGeneratedPages checks that the pages about commands and settings are up to date.
// With -update, it writes them.
func TestGeneratedPages(t *testing.T) {
	for path, want := range map[string]string{
		"../../../docs/commands.md": commandsPage(),
		"../../../docs/settings.md": settingsPage(t),
	} {
		if *update {
			if err := os.WriteFile(path, []byte(want), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		got, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if string(got) != want {
			t.Errorf("%s is outdated; run go test ./internal/frontend/cli -run TestGeneratedPages -update", path)
		}
	}
}

const commandsIntroduction = `# Commands

This page has the help for every command. The flags of ` + "`atelier`" + ` itself work with all commands.

A command exits with 0 if it succeeds, with 2 if it fails, and with 130 if you interrupt it. Some commands also exit
with 1, as described below.

JSON output has a schema: [check](schema/findings.schema.json), [config](schema/settings.schema.json),
[diff](schema/diff.schema.json), [model](schema/model.schema.json), [phase status](schema/phases.schema.json),
[review export](schema/checklist.schema.json), and [rules](schema/rules.schema.json).
Paths are relative to the corpus root. Lines and columns start at 1, and columns count Unicode code points.
`

// commandsPage has the help for every command, without the parts that all of them share.
func commandsPage() string {
	var b strings.Builder
	b.WriteString(commandsIntroduction)
	for _, c := range allCommands(newRoot(&environment{})) {
		if c.Hidden || (c.HasParent() && c.Parent().Name() == "completion") {
			continue
		}
		fmt.Fprintf(&b, "\n## %s\n\n```text\n%s\n```\n", c.CommandPath(), shortHelp(c))
	}
	return b.String()
}

// shortHelp returns the parts of the help that only this command has.
func shortHelp(c *cobra.Command) string {
	parts := []string{c.Long}
	if strings.Contains(c.Use, " ") {
		parts = append(parts, "Usage: "+strings.TrimSuffix(c.UseLine(), " [flags]"))
	}
	parts = append(parts, "Examples:\n"+c.Example)
	if flags := c.LocalFlags().FlagUsagesWrapped(plaintext.LineWidth); flags != "" {
		parts = append(parts, "Flags:\n"+strings.TrimRight(hideSwitchValues(flags), "\n"))
	}
	if meaning := c.Annotations[exitOne]; meaning != "" {
		parts = append(parts, "Exit code 1:\n  "+meaning)
	}
	return strings.Join(parts, "\n\n")
}

// A setting is what the schema of atelier.yaml says about a key.
type setting struct {
	Description string
	Properties  map[string]setting
	Items       *setting
	Examples    []any
}

const settingsIntroduction = `# Settings

atelier works without settings. To change one, create the file ` + "`atelier.yaml`" + ` in the folder of your corpus. Run
` + "`atelier config`" + ` to print the current settings and the source of each value.

You can write a single value instead of a list. YAML anchors aren't allowed.

For completion and validation in your editor, copy [the schema](schema/config.schema.json) and add its path to the first
line of ` + "`atelier.yaml`" + `:

    # yaml-language-server: $schema=config.schema.json
`

func settingsSchema(t *testing.T) setting {
	t.Helper()
	text, err := os.ReadFile("../../../docs/schema/config.schema.json")
	if err != nil {
		t.Fatal(err)
	}
	var schema setting
	if err := json.Unmarshal(text, &schema); err != nil {
		t.Fatal(err)
	}
	return schema
}

// settingsPage describes the keys of atelier.yaml from its schema, and their defaults.
func settingsPage(t *testing.T) string {
	schema := settingsSchema(t)
	defaults := map[string]string{}
	for _, value := range config.Default().Values() {
		defaults[value.Key] = value.Text
	}
	var b strings.Builder
	b.WriteString(settingsIntroduction)
	for _, name := range slices.Sorted(maps.Keys(schema.Properties)) {
		s := schema.Properties[name]
		fmt.Fprintf(&b, "\n## %s\n\n%s\n", name, s.Description)
		if value := defaults[name]; value != "" && value != "–" {
			fmt.Fprintf(&b, "\nDefault: `%s`\n", strings.ReplaceAll(value, ", ", "`, `"))
		}
		parts := s.Properties
		if s.Items != nil {
			parts = s.Items.Properties
		}
		if len(parts) > 0 {
			b.WriteString("\n")
		}
		for _, part := range slices.Sorted(maps.Keys(parts)) {
			fmt.Fprintf(&b, "- `%s`: %s\n", part, parts[part].Description)
		}
		example, err := yaml.MarshalWithOptions(map[string]any{name: s.Examples[0]}, yaml.IndentSequence(true), yaml.AutoInt())
		if err != nil {
			t.Fatal(err)
		}
		fmt.Fprintf(&b, "\n```yaml\n%s```\n", example)
	}
	return b.String()
}

// TestManualNamesOnlyKnownSettings checks the keys in phrases such as "set `a` or `b`" and "the setting `site.c`".
func TestManualNamesOnlyKnownSettings(t *testing.T) {
	phrase := regexp.MustCompile("\\b[Ss]et(?:tings?)?\\s+`[^`]+`(?:(?:,|,?\\s+or|,?\\s+and)\\s+`[^`]+`)*")
	key := regexp.MustCompile("`([a-z][\\w.]*)")
	known := settingsSchema(t).Properties
	for name, s := range known["site"].Properties {
		known["site."+name] = s
	}
	pages, err := doublestar.FilepathGlob("../../../docs/**/*.md")
	if err != nil || len(pages) == 0 {
		t.Fatalf("can't find the manual: %v", err)
	}
	for _, page := range pages {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		for _, advice := range phrase.FindAllString(string(text), -1) {
			for _, match := range key.FindAllStringSubmatch(advice, -1) {
				if _, ok := known[match[1]]; !ok {
					t.Errorf("%s says %q, but %s isn't a setting", page, advice, match[1])
				}
			}
		}
	}
}
