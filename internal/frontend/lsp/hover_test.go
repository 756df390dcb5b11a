package lsp

import "testing"

func TestHoverKeepsAddresses(t *testing.T) {
	e := startEditor(t, sampleFolder(t))
	e.replace(net, "Every wait ends.", "Tell <Kim@a.org> now.\n\n- <https://a.org>\n\n")
	e.wantText(e.hover(queues, "follows n"), "\n\nTell Kim@a.org now.\n\nhttps://a.org\n\n")

	e.set("review/decisions.md", "| Decision | Title | Vote of <c@a.org> |\n|-|-|-|\n| D-001 | Ask <b@a.org> | <d@a.org> |\n")
	e.wantText(e.hover(queues, "D-0"), "**D-001 Ask b@a.org**\n\nVote of c@a.org: d@a.org\n\n")
}

// An editor that links a URL takes the backslash after it into the link, and then reads the tag as HTML.
func TestHoverLetsNoHTMLThroughAfterAURL(t *testing.T) {
	e := startEditor(t, sampleFolder(t))
	e.replace(net, "P1. Waits are Bounded", `P1. See www.a.org/\<img src=x>`)
	e.replace(net, "Every wait ends.", `See https://b.org/\<img src=x> and <https://c.org/>\<img src=x>.`)
	hover := e.hover(queues, "follows n")
	e.wantText(hover, `**net P1 See www\.a.org/\<img src=x>**`)
	e.wantText(hover, `See https\://b.org/\<img src=x> and https\://c.org/\<img src=x>.`)
}
