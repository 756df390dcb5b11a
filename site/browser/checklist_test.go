package browser

import (
	"strings"
	"testing"

	"atelier/internal/base/longtest"
	"atelier/internal/corpus"
	"atelier/site"
	"atelier/site/sitetest"
)

const (
	checklistPage = "review/checklists.html"
	// shownItems has the ids of the principles and violations that the checklist shows.
	shownItems = `[...document.querySelectorAll("main li[data-id]")].filter((e) => e.checkVisibility())
		.map((e) => e.dataset.id).join(", ")`
	notice = `(document.querySelector(".earlier").checkVisibility() ? document.querySelector(".earlier").innerText : "")`
)

// click clicks the first element of each selector.
func (b *tab) click(selectors ...string) {
	b.t.Helper()
	for _, selector := range selectors {
		eval[bool](b, `document.querySelector(`+quoted(selector)+`).click(), true`)
	}
}

func TestChecklistChoosesAndFilters(t *testing.T) {
	t.Parallel()
	b := open(t, host(t, odd(t)), narrow)
	shows := func(ids string) {
		t.Helper()
		b.await(shownItems + ` === ` + quoted(ids))
	}
	b.visit("domains/quay/first-principles.html")
	b.follow(`.tools a[href*="checklists"]`, checklistPage+"?domain=quay")
	shows("quay P1")
	b.focusByTab("[data-domain=quay] .folder")
	b.press(enter)
	shows("quay P1, quay/P1/single-line")

	b.focusByTab(".picker summary")
	b.press(enter)
	b.focusByTab(".picker [value=tide]")
	b.press(" ")
	b.await(counter + ` === "0 of 4 marked"`)
	b.check("the URL has the choice", `new URLSearchParams(location.search).getAll("domain").length === 2`)

	const noClock = "tide P2, tide/P2/no-clock-or-clock-has-stopped"
	b.filter("STOPPED clo")
	shows(noClock)
	b.write("flags") // only in a domain that isn't chosen
	b.await(`document.querySelector(".none").checkVisibility()`)
	b.write("stopping clocks") // other forms of the words
	shows(noClock)
	b.write("flags")
	b.click(".choose-all", ".choose-all") // clears the choice, and then chooses all
	shows("signal P1")
}

const harbor = `-- domains/lock/first-principles.md --
# Lock

### P1. One Gate at a Time

Close one gate before you open the other.

### P2. Levels are Equal

Wait for the water.

### P3. Calls are Repeated

Make one retry on the radio.

## Violations

| Violation | Principle | Id |
|---|---|---|
| Both gates open | P1 | both-gates |
| Gate left ajar | P1 | ajar |
-- domains/pier/first-principles.md --
# Pier

### P1. Lines are Doubled

Tie each boat with two ropes.
-- languages/morse/first-principles.md --
# Morse

### P1. Pauses are Even

Count them.
`

func harborSite(t *testing.T) *built {
	return ready(t, func() (*built, error) {
		options := site.Options{URL: "https://example.org/"}
		return build(sitetest.Archive(harbor), func(*corpus.Corpus) site.Options { return options })
	})
}

// activate presses a key on the control of a selector.
func (b *tab) activate(selector, key string) {
	b.t.Helper()
	b.focusByTab(selector)
	b.press(key)
}

// reload loads the page again, and waits until its scripts have run.
func (b *tab) reload() {
	b.t.Helper()
	eval[bool](b, `window.isOldPage = true, setTimeout(() => location.reload()), true`)
	b.await(`!window.isOldPage && document.readyState === "complete"`)
}

// TestWholeReview reviews a change on a phone with the keyboard, from the choice of domains to the pasted comment.
func TestWholeReview(t *testing.T) {
	t.Parallel()
	b := open(t, host(t, harborSite(t)), narrow)
	b.visit(checklistPage)
	b.check("the page opens with the choice", shownItems+` === "" && `+inWindow(".picker [value=morse]"))
	b.activate(".picker [value=lock]", " ")
	b.activate(".picker [value=pier]", " ")
	b.activate(".begin", enter)
	b.await(shownItems + ` === "lock P1, lock P2, lock P3, pier P1"`)

	b.activate(`[data-id="lock P1"] .folder`, enter)
	b.activate(`[data-id="both-gates"] input`, " ")
	b.activate(`[data-id="lock P1"] textarea`, "See gate.go:12."+enter+"Add a guard.")
	b.activate(`[data-id="lock P2"] [value=fine]`, enter)
	b.activate(`[data-id="lock P2"] .add-note`, enter+"Well done.")
	b.activate(`[data-id="pier P1"] [value=breached]`, enter)
	const progress = counter + ` === "3 of 4 marked, 2 findings"`
	b.await(progress)

	b.reload()
	b.await(progress)
	b.check("the violations stay open", shownItems+`.includes("both-gates")`)
	b.check("the URL has only the domains", `location.href === `+quoted(b.site.url(checklistPage+"?domain=lock&domain=pier")))
	eval[bool](b, `document.getElementById("A-findings").scrollIntoView(), true`)
	b.await(`document.querySelector(".filter .field").getBoundingClientRect().bottom < 0 && ` + inWindow(".progress"))

	const lock = "https://example.org/domains/lock/"
	want := "I checked this change against 3 principles (Lock, Pier), and have 2 findings.\n\n" +
		"1. **One Gate at a Time** ([lock P1](" + lock + "p1.html)): Close one gate before you open the other.\n\n" +
		"   Found: Both gates open ([`both-gates`](" + lock + "p1.html#v-both-gates))\n\n" +
		"   See gate.go:12.\n   Add a guard.\n\n" +
		"2. **Lines are Doubled** ([pier P1](https://example.org/domains/pier/p1.html)): Tie each boat with two ropes.\n\n" +
		"Other notes:\n\n" +
		"- **Levels are Equal** ([lock P2](" + lock + "p2.html)): Wait for the water.\n\n" +
		"  Well done."
	if got := b.copied(`document.querySelector(".progress .copy-findings")`); got != want {
		t.Errorf("copied\n%s\nwant\n%s", got, want)
	}

	if got := b.copied(`document.querySelector(".check-tools [data-copy]")`); !strings.HasSuffix(got, "\n\nSee gate.go:12.\nAdd a guard.") {
		t.Errorf("the comment for one principle lacks the note: %q", got)
	}

	b.filter("retries")
	b.await(shownItems + ` === "lock P3"`)
}

func TestChecklistOffersTheLastReview(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := open(t, host(t, harborSite(t)), wide)
	const note = `[data-id="pier P1"] textarea`
	expect := func(progress, text, message string) {
		t.Helper()
		b.await(counter + ` === ` + quoted(progress) + ` && ` + notice + `.startsWith(` + quoted(message) + `) && ` +
			`(document.querySelector(` + quoted(note) + `)?.value ?? "") === ` + quoted(text))
	}
	b.visit(checklistPage + "?domain=pier")
	b.check("a first visit has no notice", notice+` === ""`)
	b.click(`[data-id="pier P1"] [value=breached]`)
	b.activate(note, "Frayed.")
	b.visit("index.html")
	b.visit(checklistPage)
	expect("1 of 1 marked, 1 finding", "Frayed.", "This review has 1 mark from")

	eval[bool](b, `sessionStorage.clear(), true`) // as in a new tab
	b.visit(checklistPage + "?domain=lock")
	expect("0 of 3 marked", "", "Your last review has 1 mark from")
	b.click(`[data-id="lock P2"] [value=fine]`, ".restore")
	expect("2 of 4 marked, 1 finding", "Frayed.", "Restored 1 mark")

	b.click(".review-result .reset")
	expect("0 of 4 marked", "", "Cleared 2 marks")
	b.reload()
	b.click(".restore")
	expect("2 of 4 marked, 1 finding", "Frayed.", "Restored 2 marks")
}

func TestLinkWithDomainsStartsANewReview(t *testing.T) {
	t.Parallel()
	b := open(t, host(t, harborSite(t)), wide)
	b.visit(checklistPage + "?domain=pier")
	b.click(`[data-id="pier P1"] [value=breached]`)
	b.activate(`[data-id="pier P1"] textarea`, "Frayed.")
	b.visit("index.html")
	b.visit(checklistPage + "?domain=pier") // another change in the same domain
	const isNew = counter + ` === "0 of 1 marked" && ` + notice + `.startsWith("Your last review has 1 mark")`
	b.await(isNew)
	b.reload()
	b.await(isNew)
	b.click(".restore")
	b.await(`document.querySelector(".copy-findings").value.endsWith("Frayed.")`)
}

// editReview runs a script that changes the variable review, which is the stored review of the tab.
func (b *tab) editReview(script string) {
	b.t.Helper()
	eval[bool](b, `{
		const key = "atelier-review " + location.pathname;
		const review = JSON.parse(sessionStorage[key]);
		`+script+`;
		sessionStorage[key] = JSON.stringify(review);
	} true`)
}

// The tests' browser has no back/forward cache, so the test changes the stored review and sends the event.
func TestChecklistKeepsLaterNotesAfterBack(t *testing.T) {
	t.Parallel()
	b := open(t, host(t, harborSite(t)), wide)
	b.visit(checklistPage + "?domain=lock")
	b.click(`[data-id="lock P1"] [value=breached]`)
	b.activate(`[data-id="lock P1"] textarea`, "First.")
	b.editReview(`review.entries[0].note = "Second."; review.time++`)
	eval[bool](b, `dispatchEvent(new PageTransitionEvent("pageshow", { persisted: true }))`)
	b.click(`[data-id="lock P2"] [value=fine]`)
	b.reload()
	b.await(counter + ` === "2 of 3 marked, 1 finding"`)
	b.check("the later note stays", `document.querySelector("textarea").value === "Second."`)
}

func TestChecklistKeepsNotesWhenPrinciplesChange(t *testing.T) {
	t.Parallel()
	b := open(t, host(t, harborSite(t)), wide)
	b.visit(checklistPage + "?domain=lock")
	b.click(`[data-id="lock P1"] [value=breached]`, `[data-id="lock P2"] [value=breached]`)
	b.activate(`[data-id="lock P1"] textarea`, "Both are open.")
	b.activate(`[data-id="lock P2"] textarea`, "Too early.")
	// As if the earlier site had P2 as P3, and another P1.
	b.editReview(`review.entries[0].title = "Gates are <Shut>"; review.entries[1].key = "lock P3"`)
	b.reload()
	b.click(`[data-id="lock P3"] [value=fine]`)
	b.reload()
	b.await(counter + ` === "2 of 3 marked, 1 finding"`)
	b.check("the note follows its principle", `document.querySelector('[data-id="lock P2"] textarea').value === "Too early."`)
	const want = "during the review:\n\n- **Gates are \\<Shut>** (breached)\n\n  Both are open."
	if got := b.copied(`document.querySelector(".copy-findings")`); !strings.HasSuffix(got, want) {
		t.Errorf("copied %q, which doesn't end with %q", got, want)
	}

	b.editReview(`review.entries[0].found = null`)
	b.reload()
	b.await(counter + ` === "0 of 3 marked"`) // a damaged review doesn't stop the page
}

const locks = `-- domains/lock/first-principles.md --
# Lock

### P1. One Gate at a Time

Open a gate only after these steps:

- call @keeper about \<the> \*level\*
- run ` + "`drain --all`" + `

## Violations

| Violation | Principle | Id |
|---|---|---|
| > 1 gate open (the canal drains) | P1 | both-gates |
`

// TestChecklistCopiesComments checks that a comment has the best link that its recipient can open.
func TestChecklistCopiesComments(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	const (
		row  = "domains/lock/p1.html#v-both-gates"
		rule = "domains/lock/p1.html"
		file = "https://example.org/team/rules/blob/HEAD/domains/lock/first-principles.md?plain=1&display=source"
	)
	tests := []struct {
		name      string
		options   site.Options
		row, rule string // the end of each link; DISK/ is the folder of the site
	}{
		{
			"published", site.Options{URL: "https://example.org/rules/"},
			"https://example.org/rules/" + row + ")", "https://example.org/rules/" + rule + ")",
		},
		{"in a repository", site.Options{Repository: "https://example.org/team/rules"}, file + "#L14)", file + "#L3)"},
		{
			"only on disk", site.Options{},
			"DISK/" + row + "), `domains/lock/first-principles.md:14`",
			"DISK/" + rule + "), `domains/lock/first-principles.md:3`",
		},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			built, err := build(sitetest.Archive(locks), func(*corpus.Corpus) site.Options { return test.options })
			if err != nil {
				t.Fatal(err)
			}
			b := open(t, hostFromDisk(t, built), narrow)
			b.visit(checklistPage)
			b.click(".unfold")
			folder := eval[string](b, `new URL("..", location.href).href`)
			principle := "This breaks **One Gate at a Time** ([lock P1](" + test.rule + "): " +
				"Open a gate only after these steps:\n- call `@keeper` about \\<the> \\*level\\*\n- run `drain --all`"
			violation := "\\> 1 gate open (the canal drains) ([`both-gates`](" + test.row + ")\n\n" + principle
			for list, want := range map[string]string{".check-tools": principle, ".breaks": violation} {
				got := b.copied(`document.querySelector("` + list + ` [data-copy]")`)
				if got = strings.ReplaceAll(got, folder, "DISK/"); got != want {
					t.Errorf("copied\n%s\nwant\n%s", got, want)
				}
			}
		})
	}
}

func TestDoesNotApply(t *testing.T) {
	t.Parallel()
	b := open(t, host(t, harborSite(t)), narrow)
	b.visit(checklistPage + "?domain=lock")
	const answer = `[data-id="lock P1"] [value=inapplicable]`
	b.activate(`[data-id="lock P1"] [value=breached]`, enter)
	b.activate(answer, " ")
	b.check("the answer fits on a phone", inWindow(answer))
	b.reload()
	b.await(counter + ` === "1 of 3 marked"`)
	b.check("the answer stays", `document.querySelector(`+quoted(answer)+`).ariaPressed === "true"`)
	b.check("Copy can't turn it into a finding", `!document.querySelector('[data-id="lock P1"] > .check-tools [data-copy]').checkVisibility()`)
	b.check("the comment counts it", `document.querySelector(".review-result pre").textContent.endsWith("no findings. Of these principles, 1 did not apply.")`)
}
