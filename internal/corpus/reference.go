package corpus

import (
	"strings"

	"atelier/internal/base/source"
	"atelier/internal/parse"
)

// Status is the result of resolving a reference.
type Status uint8

// The statuses of references.
const (
	// Resolved means that the target exists. The reference can still have a [Problem].
	Resolved Status = iota + 1
	// Planned means that the target doesn't exist yet, but the manifest or the roadmap plans it.
	Planned
	// Dangling means that the target is neither there nor planned.
	Dangling
	// Unregistered means that the corpus has nothing to look the name up in, such as a register for the prefix of
	// an id, a core document, or the named domain.
	Unregistered
	// External means that the target isn't checked, as with a link to another website.
	External
)

var statusNames = [...]string{
	Resolved:     "resolved",
	Planned:      "planned",
	Dangling:     "dangling",
	Unregistered: "unregistered",
	External:     "external",
}

// String returns the name in JSON output.
func (s Status) String() string { return statusNames[s] }

// A ReferenceKind says what a reference names.
type ReferenceKind uint8

// The kinds of references.
const (
	ToDocument ReferenceKind = iota + 1
	ToDomain
	ToPrinciple
	ToCore
	ToPattern
	ToSection
	ToAntiPattern
	ToID
	ToLink
)

var kindNames = [...]string{
	ToDocument:    "document",
	ToDomain:      "domain",
	ToPrinciple:   "principle",
	ToCore:        "core",
	ToPattern:     "pattern",
	ToSection:     "section",
	ToAntiPattern: "antiPattern",
	ToID:          "id",
	ToLink:        "link",
}

// String returns the name in JSON output.
func (k ReferenceKind) String() string { return kindNames[k] }

// Problem says why a reference does not resolve as written.
type Problem uint8

// The problems of references.
const (
	// NoProblem doesn't imply that the target exists. For example, a Bare path may dangle without a problem.
	NoProblem Problem = iota
	// NoTarget means that nothing has the path or the name.
	NoTarget
	// NoAnchor means that the document or the domain exists, but lacks the anchor, section, pattern, or principle.
	NoAnchor
	// WrongCasePath means that the path differs from a file's only in case or Unicode normalization. The reference
	// dangles, and Correction has the right path.
	WrongCasePath
	// WrongCaseAnchor means that the fragment differs from an anchor only in case. The reference is still resolved,
	// and Correction has the right anchor.
	WrongCaseAnchor
	// Outside means that the path leaves the corpus root, directly or through a symbolic link. A URL of a local
	// file has this problem too.
	Outside
	// NotPublished means that the target exists, but the site can't link to it. UnpublishedReason says why.
	NotPublished
	// NoScheme means that a destination looks like a host or an email address, but has no https: or mailto:.
	NoScheme
	// NotInRepository means that the target is on this disk, but not in other clones, for example because git
	// ignores it.
	NotInRepository
)

// A Reference is a mention or link, and what it names.
type Reference struct {
	// From is the document that has the reference.
	From *Document
	// Exactly one of Mention and Link is set.
	Mention *parse.Mention
	Link    *parse.Link
	// Span and Text are the mention with any domain before it, or the destination of the link.
	Span source.Span
	Text string
	// Path is the resolved path of the target, even if it doesn't exist.
	Path string
	// Target is the target document, or nil.
	Target *Document
	// UnpublishedReason is the reason why the site doesn't publish Path, or "".
	UnpublishedReason string
	// Anchor is the fragment in the target, without "#".
	Anchor string
	// Principle, Core, and AntiPattern are the definition that the reference names, or nil.
	Principle   *Principle
	Core        *Core
	AntiPattern *AntiPattern
	// Entries are the registered ids, starting with Entry. See also [Reference.MissingIDs].
	Entry   *Entry
	Entries []*Entry
	// Domain is the domain of the target, or nil.
	Domain *Domain
	// Alternative is a principle of another domain that a local number may also mean, or nil.
	Alternative *Principle
	// Correction is the right spelling of the target if resolving came across it, or "". For example,
	// only the case of a path is wrong. See also [Reference.Suggestion].
	Correction string
	// nearest searches for a similar target, or is nil. See [resolver.suggestLater].
	nearest func() string
	// scope is the domain that the text names for a number, or nil.
	scope *scope

	// Kind says what the text names. For a Markdown or HTML link, it is always ToLink.
	Kind ReferenceKind
	// Role says where the reference is, such as in a trace row or in a derivation header.
	Role Role
	// Status says whether the target exists, and Problem what is wrong. Either can be bad without the other.
	Status  Status
	Problem Problem
	// Asset is set if Path is a published file that isn't a document.
	Asset bool
	// Generated is set if the reference is in a generated block. Most rules skip it, because its source has the
	// same mistake.
	Generated bool
	// InLink is set if the mention is inside a link to the same target.
	InLink bool
	// Unverifiable means that the target is outside of what atelier reads, so the link may work.
	Unverifiable bool
	// Bare marks text that may not be meant as a reference: a path in running text, a short path in a code span such
	// as `api/rest`, or "api Pattern 5". If such a path has no target, it has a Problem only if it can't be ordinary
	// words. See [resolver.bare]. Bare has nothing to do with a number without a domain, or a URL without brackets.
	Bare bool
	// usesLabel marks a reference link, and definesLabel its definition, which rules check.
	usesLabel, definesLabel bool
	// CrossLink marks a path after the word "cross-link".
	CrossLink bool
	// mustExist marks a bare path that is checked: see [resolver.isDocumentPath].
	mustExist bool
}

// A PlainPath is text that names a file, but isn't a reference. Only a feature knows that it is a path.
type PlainPath struct {
	File *source.File
	// Span is the place of the path, or of its name in a list such as domains/edge/{cdn, iot}.md.
	Span source.Span
	// Path is relative to the root.
	Path string
}

// A Role is the purpose of a reference, based on where it appears.
type Role uint8

// The roles of references.
const (
	InProse Role = iota + 1
	InHeader
	InHeading
	InViolation
	InTrace
	InRelation
	InRegister
	Defines
	// InFrontMatter is only used in Document.Requirements.
	InFrontMatter
)

var roleNames = [...]string{
	InProse:       "cites",
	InHeader:      "applies",
	InHeading:     "annotates",
	InViolation:   "violates",
	InTrace:       "traces",
	InRelation:    "relates",
	InRegister:    "registers",
	Defines:       "defines",
	InFrontMatter: "meets",
}

// String returns the name in JSON output.
func (r Role) String() string { return roleNames[r] }

// IsCitation reports whether a reference is neither generated nor a definition.
func (r *Reference) IsCitation() bool {
	return !r.Generated && r.Role != Defines && !r.definesLabel && !r.definesAntiPattern()
}

// IsImage reports whether a reference is an image, in Markdown or in an <img> tag.
func (r *Reference) IsImage() bool {
	if r.Link == nil {
		return false
	}
	text := r.From.File.Slice(r.Link.Whole)
	return strings.HasPrefix(text, "!") || strings.EqualFold(text[:min(len(text), len("<img"))], "<img")
}

// DefiningDocument returns the document that defines the target, or nil.
func (r *Reference) DefiningDocument() *Document {
	if r.Principle != nil {
		return r.Principle.Document
	}
	return r.Target
}

// definesAntiPattern reports whether the reference is the first cell of the
// anti-pattern's own row.
func (r *Reference) definesAntiPattern() bool {
	return r.AntiPattern != nil && r.From == r.AntiPattern.Document && r.AntiPattern.Row != nil &&
		r.Mention != nil && len(r.AntiPattern.Cells) > 0 && r.Mention.Block == r.AntiPattern.Cells[0]
}

// PathSpan returns the path of a reference, without a fragment or a number after it.
func (r *Reference) PathSpan() source.Span {
	if m := r.Mention; m != nil {
		return m.Block.Prose.Span(m.Start, m.Start+len(m.Path))
	}
	at := r.hashAt()
	raw := strings.TrimSuffix(r.From.File.Slice(source.Span{Start: r.Link.Span.Start, End: at}), "\\")
	if raw == "" {
		return r.Link.Span
	}
	return source.Span{Start: r.Link.Span.Start, End: r.Link.Span.Start + len(raw)}
}

// FragmentSpan returns the fragment of a reference without its "#".
func (r *Reference) FragmentSpan() source.Span {
	if m := r.Mention; m != nil {
		start := m.Start + len(m.Path) + 1
		return m.Block.Prose.Span(start, start+len(m.Fragment()))
	}
	at := r.hashAt()
	if at == r.Link.Span.End {
		return r.Link.Span
	}
	return source.Span{Start: at + 1, End: r.Link.Span.End}
}

// hashAt returns the offset of the "#" in a link's destination, or the destination's end.
// It skips entities such as &#35;.
func (r *Reference) hashAt() int {
	span := r.Link.Span
	text := r.From.File.Text
	for i := span.Start; i < span.End; i++ {
		if text[i] == '#' && (i == span.Start || text[i-1] != '&') {
			return i
		}
	}
	return span.End
}
