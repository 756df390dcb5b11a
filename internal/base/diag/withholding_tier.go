package diag

// A Tier orders rules by their dependencies. An error withholds the findings of later tiers at the same
// location, because it may be their cause.
type Tier uint8

// The tiers, from the first to the last.
const (
	// TierSource is about files that can't be read, are empty, or have a merge conflict or a repeated paragraph.
	// An error withholds all findings of later tiers in its file.
	TierSource Tier = iota + 1
	// TierIndependent is about details that nothing depends on, such as raw HTML.
	// Its errors withhold nothing, and only an error of TierSource withholds its findings.
	TierIndependent
	// TierStructure is about hidden text, and about malformed tables and rows. An error also withholds comparisons
	// with other parts of its document.
	TierStructure
	// TierDefinitions is about the headings and rows that define something.
	TierDefinitions
	// TierRows is about the other rows of tables.
	TierRows
	// TierCitations is about the numbers and titles of principles, and the cells that name them.
	TierCitations
	// TierComparisons is about what a domain lacks, and about places that say different things.
	TierComparisons
	// TierGenerated is about what is made from many documents, such as a block of the matrix. Any
	// error of an earlier tier in its Paths withholds a finding. It withholds nothing itself.
	TierGenerated
	// TierLinks is about links, the ids of registers, and the list of documents.
	TierLinks
	// TierDirections is about links that go the wrong way.
	TierDirections
	// TierLast is about everything else.
	TierLast
)
