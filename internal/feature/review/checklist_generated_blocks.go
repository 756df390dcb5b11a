package review

import (
	"fmt"
	"slices"
	"strings"

	"atelier/internal/corpus"
	"atelier/internal/feature/genblock"
)

// The names of the blocks, as written in atelier:begin markers.
const (
	AgentChecklist = "agent-checklist"
	PeerChecklist  = "peer-checklist"
)

// Names are the blocks that this package makes, sorted.
var Names = []string{AgentChecklist, PeerChecklist}

// Pages are the files of the review folder that contain blocks.
var Pages = []genblock.Page{
	{
		Name:     "agent-checklist.md",
		Title:    "Agent Checklist",
		Sentence: "Principles to check, for a coding agent that has only the change and the corpus.",
		Blocks:   []string{AgentChecklist},
	},
	{
		Name:     "peer-review-checklist.md",
		Title:    "Peer Review Checklist",
		Sentence: "Principles to check, for the engineer who approves a change.",
		Blocks:   []string{PeerChecklist},
	},
}

// Render returns the text of a block, without its markers: one line per principle, with its lead and its source.
func Render(c *corpus.Corpus, name, path string) (text string, ok bool) {
	if !Known(name) {
		return "", false
	}
	link := FileLinks(genblock.RootFrom(path))
	marker := task
	introduction := peerIntroduction
	if name == AgentChecklist {
		marker = "- "
		introduction = agentIntroduction
	}
	var m markup
	var b strings.Builder
	b.WriteString("\n\n" + introduction)
	for _, d := range NewRuleSet(c).All().Domains {
		if len(d.Principles) > 0 {
			fmt.Fprintf(&b, "\n## %s\n\n", m.text(d.Title))
		}
		for _, p := range d.Principles {
			b.WriteString(marker + m.summary(p, m.link(p.Citation, link.Of(p.Principle))))
			if p.Lead.Continuation.Len() > 0 {
				b.WriteString(" …")
			}
			b.WriteByte('\n')
		}
	}
	return b.String() + "\n", true
}

const (
	peerIntroduction = `Each line summarizes a principle, and links to the whole rule. To see typical mistakes too, run
` + "`atelier review export --domain NAME`.\n"

	agentIntroduction = `Each line summarizes a principle. The text of its link is its id.

1. Choose the principles that the change could breach, and read the whole text of each one at its link.
   To get the typical mistakes of a domain, run ` + "`atelier review export --domain NAME`" + `.
2. Answer each with "breach", "fine", "does not apply", or "cannot tell". Name the file and the line that show it.
3. Also report ordinary bugs that no principle covers.
`
)

// Blocks returns the checklist blocks of all documents, in order.
func Blocks(c *corpus.Corpus) []*genblock.Block { return genblock.Find(c, Render) }

// Known reports whether a block of that name is made by this package.
func Known(name string) bool { return slices.Contains(Names, name) }
