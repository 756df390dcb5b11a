package roadmap

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// The marks around the block in the message of a commit that closes a phase.
const (
	blockBegin = "---ci---"
	blockEnd   = "---/ci---"
)

var blockMark = regexp.MustCompile(blockBegin + "|" + blockEnd)

// blockFields are the fields of a block in their order.
var blockFields = []string{
	"project:", "phase:", "milestone:", "status:", "phase_role:", "phase_tag:", "requirements:", "covered:", "partial:",
}

// scissors is the text of the line below which git shows the changes of a commit.
const scissors = " ------------------------ >8 ------------------------"

// A Block is the normalized phase block of a commit message. Each line is a delimiter, or a field with its
// value.
type Block []string

// ReadBlock reads the block of a commit message. It can have several lines or be folded
// into one. The block is nil if the message has none. Lines that git ignores don't count.
func ReadBlock(message string) Block {
	message, _, _ = strings.Cut(message, scissors)
	var text strings.Builder
	for line := range strings.Lines(message) {
		if !strings.HasPrefix(line, "#") {
			text.WriteString(line)
		}
	}
	message = text.String()
	marks := blockMark.FindAllStringIndex(message, -1)
	if marks == nil {
		return nil
	}
	end := marks[len(marks)-1][1]
	if !strings.HasSuffix(message[:end], blockEnd) {
		end = len(message)
	}
	var b Block
	for word := range strings.FieldsSeq(message[marks[0][0]:end]) {
		if len(b) == 0 || word == blockBegin || word == blockEnd || slices.Contains(blockFields, word) {
			b = append(b, word)
		} else {
			b[len(b)-1] += " " + word
		}
	}
	for i, line := range b {
		name, value, _ := strings.Cut(line, " ")
		b[i] = field(name, value)
	}
	slices.SortStableFunc(b[min(1, len(b)):], func(a, b string) int { return lineOrder(a) - lineOrder(b) })
	return b
}

// lineOrder returns the sort key of a line in a block.
func lineOrder(line string) int {
	name, _, _ := strings.Cut(strings.TrimSpace(line), " ")
	if i := slices.Index(blockFields, name); i >= 0 {
		return i
	}
	return len(blockFields)
}

// field returns the normalized line for a field. A list can use brackets or dashes, and can contain ranges of
// ids. Quotes around a value are ignored.
func field(name, value string) string {
	if name == "covered:" || name == "partial:" {
		return "  " + name + " " + list(value)
	}
	if n := len(value); n > 1 && value[0] == value[n-1] && (value[0] == '"' || value[0] == '\'') {
		value = value[1 : n-1]
	}
	return strings.TrimSpace(name + " " + value)
}

// list sorts a list of ids and expands its ranges. Other values are unchanged.
func list(value string) string {
	if items, ok := strings.CutPrefix(value, "- "); ok {
		value = "[" + strings.ReplaceAll(items, " - ", ", ") + "]"
	}
	if !strings.HasPrefix(value, "[") || !strings.HasSuffix(value, "]") {
		return value
	}
	var ids []string
	for item := range strings.SplitSeq(value[1:len(value)-1], ",") {
		item = strings.TrimSpace(item)
		if m := parse.ID(item); m != nil && m.RangeEnd > 0 {
			ids = append(ids, corpus.IDs(m)...)
		} else if item != "" {
			ids = append(ids, item)
		}
	}
	return brackets(ids)
}

func brackets(ids []string) string {
	slices.SortFunc(ids, func(a, b string) int { return cmp.Or(len(a)-len(b), strings.Compare(a, b)) })
	return "[" + strings.Join(ids, ", ") + "]"
}

// value returns the value of a field, or "".
func (b Block) value(name string) string {
	for _, line := range b {
		if value, ok := strings.CutPrefix(strings.TrimSpace(line), name+" "); ok {
			return value
		}
	}
	return ""
}

// String returns the block as YAML.
func (b Block) String() string { return strings.Join(b, "\n") + "\n" }

// subjectPhase matches the phase in a subject such as "docs(P02): complete messaging".
var subjectPhase = regexp.MustCompile(`^\w+\(P0*(\d+)\)!?:`)

// Shipped returns the phase of a message's block if an earlier commit has closed it, or else nil. That is true if
// the phase is complete, and phase.json or the subject is at another one. The plan must have a state.
func (l *Plan) Shipped(message string) *Phase {
	p := l.phaseOf(ReadBlock(message))
	if p == nil || !p.Done() {
		return nil
	}
	subject := subjectPhase.FindStringSubmatch(message)
	namesOther := subject != nil && subject[1] != strconv.Itoa(p.Place.Phase)
	if namesOther || l.State.place.Compare(p.Place) > 0 {
		return p
	}
	return nil
}

// phaseOf returns the phase that a block names, or nil.
func (l *Plan) phaseOf(b Block) *Phase {
	place, _ := corpus.ParseSince(b.value("milestone:") + " P" + b.value("phase:"))
	return l.Phase(place)
}

// Closing returns the phase that a block closes, and the expected block. That is the phase in the block if it
// is complete, or else the next one according to phase.json. The plan must have phases and a state.
func (l *Plan) Closing(b Block) (*Phase, Block) {
	p := l.phaseOf(b)
	if p == nil || !p.Done() {
		p = l.Phase(l.State.place)
		if next := l.next(); next != nil && (p == nil || l.State.Complete()) {
			p = next
		}
	}
	if p == nil {
		p = l.Phases[len(l.Phases)-1]
	}
	return p, l.block(p, b)
}

// block returns the right block for the commit that closes a phase. It copies the partly
// met requirements from another block, and also any value that the plan doesn't have.
func (l *Plan) block(p *Phase, other Block) Block {
	known := func(value, name string) string { return field(name, cmp.Or(value, other.value(name), "VALUE")) }
	role := l.State.Role
	tag := p.Tag
	if p.Place != l.State.place {
		role = cmp.Or(other.value("phase_role:"), role) // phase.json has the role of another phase
	}
	if tag == "" && l.State.TagBase != "" && p.Version() == l.State.Milestone {
		tag = fmt.Sprintf("%s.%d", l.State.TagBase, p.Place.Phase)
	}
	open := other.ids("partial:")
	covered := l.withoutPhase(other.ids("covered:"))
	partial := l.withoutPhase(open)
	for _, r := range l.RequirementsOf(p) {
		if !r.Met() && slices.Contains(open, r.ID) {
			partial = append(partial, r.ID)
		} else {
			covered = append(covered, r.ID)
		}
	}
	b := Block{
		blockBegin,
		known(l.State.Project, "project:"),
		fmt.Sprintf("phase: %d", p.Place.Phase),
		"milestone: " + p.Version(),
		"status: complete",
		known(role, "phase_role:"),
	}
	tag = cmp.Or(tag, other.value("phase_tag:"))
	if tag != "" {
		b = append(b, "phase_tag: "+tag)
	}
	return append(b, "requirements:", "  covered: "+brackets(covered), "  partial: "+brackets(partial), blockEnd)
}

// ids returns the items of a list field.
func (b Block) ids(name string) []string {
	return strings.FieldsFunc(b.value(name), func(r rune) bool { return strings.ContainsRune("[], ", r) })
}

// Unverifiable returns the requirements of a block whose phase is unknown, because the corpus has no
// requirements or their rows name no phase. [Plan.Closing] leaves them as they are.
func (l *Plan) Unverifiable(b Block) []string {
	return l.withoutPhase(slices.Concat(b.ids("covered:"), b.ids("partial:")))
}

func (l *Plan) withoutPhase(ids []string) []string {
	return xslices.Filter(ids, func(id string) bool {
		if r := l.Requirement(id); r != nil {
			return r.Phase == nil && !r.Place.HasPhase
		}
		return len(l.Requirements) == 0
	})
}
