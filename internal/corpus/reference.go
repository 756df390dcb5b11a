package corpus

import (
	"atelier/internal/parse"
	"atelier/internal/source"
)

// Status says what became of a reference.
type Status string

// The statuses of references.
const (
	Resolved     Status = "resolved"
	Planned      Status = "planned"
	Dangling     Status = "dangling"
	Unregistered Status = "unregistered"
	External     Status = "external"
)

// A ReferenceKind says what a reference names.
type ReferenceKind string

// The kinds of references.
const (
	ToDocument    ReferenceKind = "document"
	ToDomain      ReferenceKind = "domain"
	ToPrinciple   ReferenceKind = "principle"
	ToCore        ReferenceKind = "core"
	ToPattern     ReferenceKind = "pattern"
	ToSection     ReferenceKind = "section"
	ToAntiPattern ReferenceKind = "antiPattern"
	ToID          ReferenceKind = "id"
	ToLink        ReferenceKind = "link"
)

// Fault says why a reference does not resolve as written.
type Fault uint8

// The faults of references.
const (
	NoFault Fault = iota
	NoTarget
	NoAnchor
	WrongCasePath
	WrongCaseAnchor
	Outside
	NotPublished
	NoScheme
)

// A Reference is a mention or link, and what it names.
type Reference struct {
	From *Document
	// Mention or Link is set, the other nil.
	Mention *parse.Mention
	Link    *parse.Link
	Kind    ReferenceKind
	Span    source.Span
	Text    string
	Status  Status
	// Path is the path of the target as resolved; for a dangling reference
	// the path looked for.
	Path string
	// Target is the document it names, or nil; Asset says that Path is
	// another file of the tree.
	Target *Document
	Asset  bool
	// Withheld says why the site has no copy of the file that Path is, or "".
	Withheld string
	// Anchor is the fragment in the target, without "#".
	Anchor      string
	Principle   *Principle
	Core        *Core
	AntiPattern *AntiPattern
	// Entry is the registered id; of a range that of the first id which is
	// registered, Entries those of all, and MissingIDs the ids that no
	// register has.
	Entry      *Entry
	Entries    []*Entry
	MissingIDs []string
	// Domain is the domain that a principle or domain reference speaks of,
	// where it exists.
	Domain *Domain
	Role   Role
	// Suggestion is the nearest thing that exists, or "".
	Suggestion string
	Generated  bool
	// InLink says that it is part of the text of a link to the same target,
	// which says the same a second time.
	InLink bool

	// usesLabel says that it is a link by label, and definesLabel that it is the definition of
	// a label. Readers see the links, but rules judge the definition.
	usesLabel, definesLabel bool
	// afterPath says that it is a number directly after the path of its document.
	afterPath bool

	Fault Fault
	// Page says that a link names the published page of Target, and not its file.
	Page bool
	// Unsure says that the link may work on the site that publishes the tree.
	Unsure bool
	Bare   bool
}

// A Role says where in its document a reference is, and so what it is for.
type Role string

// The roles of references.
const (
	InProse     Role = "cites"
	InHeader    Role = "applies"
	InHeading   Role = "annotates"
	InViolation Role = "violates"
	InTrace     Role = "traces"
	InRelation  Role = "relates"
	InRegister  Role = "registers"
	Defines     Role = "defines"
	// InFrontMatter is that of Document.Requirements alone.
	InFrontMatter Role = "meets"
)

// A PhaseMention is a P-number that is a phase of the roadmap.
type PhaseMention struct {
	From *Document
	*parse.Mention
}
