package corpus

import (
	"slices"
	"strings"

	"atelier/internal/base/diag"
	"atelier/internal/parse"
)

// A Schema describes a kind of table, which is recognized by the name of its first column. A trace table is also
// recognized by its rows. To read and check another kind of table, add an entry to [Schemas].
type Schema struct {
	// Name is the rule group for the table's checks, as in "trace/order".
	Name string
	// Title is what messages call the table.
	Title string
	// In lists the documents that may have the table, and Required lists those that must.
	// PerPrinciple lists those that need a row for each principle.
	In, Required, PerPrinciple Places
	// Sorted means that the rows are in the order of the principles.
	Sorted bool
	// Heading is a word in the heading of the section with the table.
	Heading string
	// Content means that the first column's values identify the table even if its header is wrong.
	Content bool
	Columns []Column
	// Reports says how each check is reported. By default, its rule is Name/check.
	Reports map[string]Report
	// Role is the role of references in the table. The default is InProse.
	Role Role
}

// The checks of a table as a whole. For the cells, each column names a rule.
const (
	MissingTable  = "missing-table"
	MissingColumn = "missing-column"
	DuplicateRow  = "duplicate-row"
	MissingRow    = "missing-row"
	RowOrder      = "order"
)

// A Report says how a mistake in a table is reported. The zero Report means that it isn't.
type Report struct {
	// Rule is the name of the check rule.
	Rule string
	// Severity and Tier replace those of the rule, unless they are zero.
	Severity diag.Severity
	Tier     diag.Tier
}

// The reports of the rules that several tables share.
var (
	invalidCell = Report{Rule: "table/invalid-cell"}
	// A row without its explanation still counts.
	unexplainedRow  = Report{Rule: invalidCell.Rule, Severity: diag.Info, Tier: diag.TierComparisons}
	unknownDuty     = Report{Rule: invalidCell.Rule, Severity: diag.Warning, Tier: diag.TierCitations}
	duplicateKey    = Report{Rule: "table/duplicate"}
	duplicateText   = Report{Rule: duplicateKey.Rule, Severity: diag.Warning, Tier: diag.TierLast}
	misnamedColumn  = Report{Rule: "format/unread-text", Tier: diag.TierStructure}
	misnamedColumns = map[string]Report{MissingTable: misnamedColumn, MissingColumn: misnamedColumn}
	keyedTable      = map[string]Report{
		MissingTable:  misnamedColumn,
		MissingColumn: misnamedColumn,
		DuplicateRow:  duplicateKey,
	}
)

// Report returns how a check of the whole table is reported.
func (s *Schema) Report(check string) Report {
	if report, ok := s.Reports[check]; ok {
		return report
	}
	return Report{Rule: s.Name + "/" + check}
}

// Header returns the header row of the table.
func (s *Schema) Header() string {
	var b strings.Builder
	for _, column := range s.Columns {
		b.WriteString("| " + column.Name + " ")
	}
	return b.String() + "|"
}

// Places is a set of document kinds that can contain a table.
type Places uint8

// The places of tables. Guides, a manifest, and a roadmap are also outside domains.
const (
	FirstPrinciples Places = 1 << iota
	Derived
	Guides
	InManifest
	InRoadmap
	OutsideDomains
)

// Contains reports whether the set includes a document.
func (p Places) Contains(d *Document) bool { return p&placesOf(d) != 0 }

func placesOf(d *Document) Places {
	var at Places
	switch d.Kind {
	case KindFirstPrinciples:
		at = FirstPrinciples
	case KindDerived:
		at = Derived
	case KindGuide:
		at = Guides
	case KindManifest:
		at = InManifest
	case KindRoadmap:
		at = InRoadmap
	}
	if d.Domain == nil && d.Kind != KindCore {
		at |= OutsideDomains
	}
	return at
}

// A Column is a column of a schema. Tables can have other columns too.
type Column struct {
	// Name is the column's header, and Also lists lowercase alternatives.
	Name string
	Also []string
	Type Type
	// Required means that the table must have the column, and Filled that its cells can't be
	// empty. No two rows have the same value in a Unique column.
	Required, Filled, Unique bool
	// Recommended means that the column's rule reports a table without the column.
	Recommended bool
	// Words lists the allowed values for the type Words.
	Words []string
	// Report says how wrong cells are reported.
	Report Report
	// Help says how to write a cell.
	Help string
}

// HasName reports whether a lowercase header names this column.
func (c *Column) HasName(header string) bool {
	return strings.EqualFold(c.Name, header) || slices.Contains(c.Also, header)
}

// In returns the index of the column in a table, or -1.
func (c *Column) In(t *parse.Table) int {
	for i := range t.Header {
		if c.HasName(t.Name(i)) {
			return i
		}
	}
	return -1
}

// A Type says what the cells of a column contain.
type Type uint8

// The types of columns.
const (
	Text Type = iota
	// OwnPrinciple is a principle of the domain.
	OwnPrinciple
	// CorePrinciples are one or more core principles.
	CorePrinciples
	// Breached is what a violation breaks: principles, core principles, or an anti-pattern.
	Breached
	// AnyPrinciples are principles of any domain, or core principles.
	AnyPrinciples
	// ListedDocument is the path of a document from the root.
	ListedDocument
	// DocumentReference is a reference to a document.
	DocumentReference
	// Phase is a milestone with a phase, "v0.4 P2".
	Phase
	// Words are words from a list.
	Words
	// RegisterID is an id such as D-062, or a range of ids.
	RegisterID
	// AntiPatternName is an id or a plain name: see [AntiPatternIDOf].
	AntiPatternName
	// ViolationID is the name of a violation: see [IsViolationID].
	ViolationID
)

// ManifestSchema is the name of the schema for the manifest's tables that start with a Path column.
const ManifestSchema = "manifest"

// DatesSchema is the name of the schema for [Manifest.Dates].
const DatesSchema = "dates"

// Schemas are the tables that atelier reads.
var Schemas = []*Schema{
	{
		Name:         "trace",
		Title:        "trace table",
		Role:         InTrace,
		In:           FirstPrinciples,
		Required:     FirstPrinciples,
		PerPrinciple: FirstPrinciples,
		Sorted:       true,
		Content:      true,
		Heading:      "trace",
		Columns: []Column{
			{
				Name:     "P-rule",
				Type:     OwnPrinciple,
				Required: true,
				Filled:   true,
				Unique:   true,
				Report:   Report{Rule: "trace/unknown-principle"},
				Help:     "start the row with one of this domain's principles",
			},
			{
				Name:     "Core",
				Also:     []string{"cores", "core principle", "core principles"},
				Type:     CorePrinciples,
				Required: true,
				Filled:   true,
				Report:   Report{Rule: "trace/no-core"},
				Help:     "list the core principles with the most important one first, for example “C1, C5”",
			},
			{
				Name:        "Why",
				Also:        []string{"reason", "rationale"},
				Recommended: true,
				Filled:      true,
				Report:      Report{Rule: "trace/no-reason"},
				Help:        "explain how the principle follows from its core principles",
			},
		},
		Reports: map[string]Report{MissingColumn: {Rule: "trace/no-core"}},
	},
	{
		Name:         "violation",
		Title:        "violation table",
		Role:         InViolation,
		In:           FirstPrinciples | Derived | Guides,
		Required:     FirstPrinciples | Derived,
		PerPrinciple: FirstPrinciples,
		Heading:      "violat",
		Columns: []Column{
			{
				Name:     "Violation",
				Required: true,
				Filled:   true,
				Unique:   true,
				Report:   invalidCell,
				Help:     "describe what a reviewer would see, for example “a job that can't run twice”",
			},
			{
				Name:     "Principle",
				Also:     []string{"principles", "principle breached", "principles breached"},
				Type:     Breached,
				Required: true,
				Filled:   true,
				Report:   invalidCell,
				Help:     "name the principle, for example “P4 Title”",
			},
			{
				Name:   "Id",
				Type:   ViolationID,
				Report: invalidCell,
				Help:   "use lowercase words and hyphens, up to 64 characters, for example “sql-injection”",
			},
		},
		Reports: map[string]Report{
			MissingColumn: invalidCell,
			DuplicateRow:  duplicateText,
			MissingRow:    {Rule: "violation/uncovered-principle"},
		},
	},
	{
		Name:  ManifestSchema,
		Title: "table of documents",
		In:    InManifest,
		Columns: []Column{
			documentColumn("Path"),
			{Name: "Title"},
			{Name: "Since", Type: Phase},
			{Name: "Status", Type: Words, Words: []string{StatusComplete, "planned"}},
		},
		Reports: map[string]Report{
			MissingTable:  {},
			MissingColumn: misnamedColumn,
			DuplicateRow:  duplicateKey,
		},
	},
	{
		Name:  DatesSchema,
		Title: "table of recorded dates",
		In:    InManifest,
		Columns: []Column{
			{Name: "Written in", Type: Phase, Filled: true, Report: invalidCell, Help: "use a date such as “v0.4 P2”"},
			documentColumn("Document"),
		},
		Reports: keyedTable,
	},
	{
		Name:  "acknowledgement",
		Title: "table of acknowledged links",
		In:    InManifest,
		Columns: []Column{
			{Name: "From"}, {Name: "To", Required: true},
			{Name: "Decision", Filled: true, Report: unexplainedRow, Help: "name the decision that permits the link"},
			{Name: "Why", Filled: true, Report: unexplainedRow, Help: "explain why the link is needed"},
		},
		Reports: misnamedColumns,
	},
	{
		Name:    FormerNamesSchema,
		Title:   "table of former names",
		In:      InManifest,
		Columns: []Column{{Name: "Former"}, {Name: "Now", Required: true}, {Name: "Why"}},
		Reports: misnamedColumns,
	},
	register(Decisions, "Decision", "summary"),
	register(Requirements, "Requirement", "summary"),
	register(Ideas, "Idea"),
	{
		Name:  string(antiPatterns),
		Title: "anti-pattern register",
		Role:  InRegister,
		In:    OutsideDomains,
		Columns: []Column{
			{
				Name:   "Anti-pattern",
				Type:   AntiPatternName,
				Filled: true,
				Unique: true,
				Report: invalidCell,
				Help:   "enter a name, or an id such as “`messaging-unbounded-retry`”",
			},
			{
				Name:   "Breaches",
				Type:   AnyPrinciples,
				Filled: true,
				Report: invalidCell,
				Help:   "name a principle with its domain, such as “messaging P5”, or a core principle",
			},
			{
				Name:   "Compounds",
				Type:   AnyPrinciples,
				Report: invalidCell,
				Help:   "name a principle with its domain, such as “messaging P5”, or a core principle",
			},
			{
				Name:   "Document",
				Type:   DocumentReference,
				Filled: true,
				Report: invalidCell,
				Help:   "name the document that explains it, such as “domains/messaging/queues.md”, or enter “–”",
			},
			{Name: "Summary"},
		},
		Reports: map[string]Report{
			MissingTable:  {},
			MissingColumn: {},
			DuplicateRow:  {Rule: duplicateKey.Rule, Tier: diag.TierRows},
		},
	},
	{
		Name:  "roadmap",
		Title: "table of phases",
		In:    InRoadmap,
		Columns: []Column{
			{Name: "Phase"},
			{Name: "Name"},
			{Name: "Type"},
			{Name: "Status"},
			{Name: "Key Deliverables", Also: deliverableHeaders},
		},
		Reports: map[string]Report{MissingTable: {}, MissingColumn: {}},
	},
}

// documentColumn returns a column of the manifest that names one document per row.
func documentColumn(name string) Column {
	return Column{
		Name:     name,
		Type:     ListedDocument,
		Required: true,
		Filled:   true,
		Unique:   true,
		Report:   invalidCell,
		Help:     "enter the path of an existing document, or remove the row",
	}
}

// register returns the schema of a table that defines ids. titles are alternative "Title" headers.
func register(kind RegisterKind, head string, titles ...string) *Schema {
	return &Schema{
		Name:  string(kind),
		Title: "register",
		Role:  InRegister,
		In:    OutsideDomains,
		Columns: []Column{
			{Name: head, Type: RegisterID, Required: true, Unique: true},
			{Name: "Title", Also: titles},
			{Name: "Status"},
			{Name: "Since", Also: []string{"phase"}},
			{
				Name:   "Requires",
				Type:   Words,
				Words:  []string{"table", "fence"},
				Report: unknownDuty,
				Help:   "use “table” or “fence”, or leave the cell empty",
			},
		},
		Reports: keyedTable,
	}
}
