package roadmap

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/internal/base/jsonio"
	"atelier/internal/base/source"
	"atelier/internal/corpus"
	"atelier/internal/corpus/filetree"
	"atelier/internal/parse"
)

// A State is the content of phase.json: the phase that the project is at.
type State struct {
	File  *source.File `json:"-"`
	Phase int          `json:"phase"`
	// Stage is "complete" after the phase.
	Stage     string `json:"stage"`
	Milestone string `json:"milestone"`
	// Role is the role of the phase, such as "execution".
	Role    string `json:"phase_role"`
	Project string `json:"project"`
	// TagBase is the start of the tags of the milestone, "v0.3", and Tag the tag of the phase.
	TagBase           string `json:"tag_base"`
	Tag               string `json:"phase_tag"`
	PhaseBranch       string `json:"phase_branch"`
	MilestoneBranch   string `json:"milestone_branch"`
	MilestoneComplete bool   `json:"milestone_complete"`
	// Problem says why the file isn't a valid state, or is nil.
	Problem *diag.Diagnostic `json:"-"`

	place corpus.Since
}

// Complete reports whether the phase is complete.
func (s *State) Complete() bool { return s.Stage == corpus.StatusComplete }

// ID returns the phase, "v0.4 P2".
func (s *State) ID() string { return fmt.Sprintf("%s P%d", s.Milestone, s.Phase) }

// Span returns the place of a field's value, or of the opening brace if there is no such field.
func (s *State) Span(name string) source.Span {
	at := regexp.MustCompile(`"` + regexp.QuoteMeta(name) + `"\s*:\s*`).FindStringIndex(s.File.Text)
	if at == nil {
		start := max(0, strings.IndexByte(s.File.Text, '{'))
		return source.Span{Start: start, End: min(start+1, len(s.File.Text))}
	}
	decoder := json.NewDecoder(strings.NewReader(s.File.Text[at[1]:]))
	var value json.RawMessage
	_ = decoder.Decode(&value) // the file is JSON
	return source.Span{Start: at[1], End: at[1] + len(value)}
}

// Files returns the path of phase.json, the only file other than documents that this package reads.
func Files(c *corpus.Corpus) []string {
	if filetree.UnreadReason(c.Selection(), c.Config.Phase) != "" {
		return nil
	}
	return []string{c.Config.Phase}
}

// FindStates returns the JSON files in a folder that have the keys of a phase file, whatever their names are. If a
// folder within a hidden one has none, it searches the folder above.
func FindStates(c *corpus.Corpus, folder string) (names []string) {
	entries, _ := fs.ReadDir(c.FS(), folder) // an unreadable folder has none
	for _, entry := range entries {
		name := path.Join(folder, entry.Name())
		if path.Ext(name) != ".json" || c.Selection().Excluded(name) {
			continue
		}
		var keys map[string]json.RawMessage
		if file, _ := c.File(name); file != nil && json.Unmarshal([]byte(file.Text), &keys) == nil &&
			keys["phase"] != nil && keys["stage"] != nil && keys["milestone"] != nil {
			names = append(names, name)
		}
	}
	if above := path.Dir(folder); names == nil && config.Hidden(above) {
		return FindStates(c, above)
	}
	return names
}

// UnreadFiles returns the findings that say why phase.json can't be read, if it exists.
func UnreadFiles(c *corpus.Corpus) []*diag.Diagnostic {
	_, problems := stateFile(c)
	return problems
}

// stateFile returns phase.json, or else the findings that say why it can't be read. Without the file, both are nil.
func stateFile(c *corpus.Corpus) (*source.File, []*diag.Diagnostic) {
	name := c.Config.Phase
	if exists, isFolder, _ := c.Find(name); !exists || isFolder {
		return nil, nil
	}
	why := filetree.UnreadReason(c.Selection(), name)
	if why == "" {
		return c.File(name)
	}
	hint := "set a different path in atelier.yaml"
	if c.Checkout.GitIgnores(name) {
		hint = "add it to git, or " + hint
	}
	return nil, parse.Unreadable(name, "the file was skipped: "+why, hint).Problems
}

func readState(file *source.File) *State {
	s := &State{File: file, Phase: -1} // 0 is a valid phase
	s.Problem = s.read()
	return s
}

func (s *State) problem(name, format string, args ...any) *diag.Diagnostic {
	return diag.At(s.File, s.Span(name), name).Say(format, args...).Help("correct %s", s.File.Path)
}

// read reads the file and checks its required fields.
func (s *State) read() *diag.Diagnostic {
	name := s.File.Path
	if at, err := jsonio.SyntaxError(s.File.Text); err != nil {
		span := source.Span{Start: at, End: min(at+1, len(s.File.Text))}
		return diag.At(s.File, span, "").Say("%s isn't valid JSON: %v", name, err).Help("fix the syntax")
	}
	var wrong *json.UnmarshalTypeError
	switch err := json.Unmarshal([]byte(s.File.Text), s); {
	case errors.As(err, &wrong) && wrong.Field == "":
		return s.problem("", "%s must contain a JSON object, not a JSON %s", name, wrong.Value)
	case errors.As(err, &wrong):
		return s.problem(wrong.Field, "%s must be of type %s, not %s", wrong.Field, wrong.Type, wrong.Value)
	case s.Phase < 0:
		return s.problem("phase", "%s needs a “phase” field with a number of 0 or more", name)
	case s.Stage == "":
		return s.problem("stage", "%s needs a “stage” field, with a value such as “complete”", name)
	}
	place, ok := corpus.ParseSince(s.ID())
	if !ok {
		return s.problem("milestone", "%s needs a “milestone” field, with a value such as “v0.4”", name)
	}
	s.place = place
	return s.checkDerivedFields()
}

// checkDerivedFields checks the fields that follow from the phase and its milestone.
func (s *State) checkDerivedFields() *diag.Diagnostic {
	for _, f := range []struct{ name, value, want string }{
		{"milestone_branch", s.MilestoneBranch, "milestone/" + s.Milestone},
		{"phase_branch", s.PhaseBranch, fmt.Sprintf("phase/%02d", s.Phase)},
		{"phase_tag", s.Tag, fmt.Sprintf("%s.%d", s.TagBase, s.Phase)},
	} {
		if f.name == "phase_tag" && s.TagBase == "" {
			continue // the tag is in the roadmap
		}
		if f.value == "" || f.value == f.want || strings.HasPrefix(f.value, f.want+"-") {
			continue
		}
		if base, hasPhase := strings.CutSuffix(f.value, fmt.Sprint(".", s.Phase)); hasPhase && f.name == "phase_tag" {
			return s.problem(f.name, "phase_tag is %s, but tag_base is %s", s.Tag, s.TagBase).
				Help("if tag_base is outdated, set it to %s; otherwise, set phase_tag to %s", base, f.want).
				See(s.File, s.Span("tag_base"), "the start of each tag")
		}
		return s.problem(f.name, "%s is %s, but for %s it must be %s", f.name, f.value, s.ID(), f.want).
			See(s.File, s.Span("phase"), "the phase")
	}
	return nil
}
