package pages_test

import (
	"testing"

	. "atelier/site/sitetest"
)

func TestCardOfADecisionHasItsReason(t *testing.T) {
	const reason = "Wax keeps air out"
	for column, want := range map[string]string{"Why": reason, "Reason": reason, "Rationale": reason, "Notes": "accepted"} {
		t.Run(column, func(t *testing.T) {
			files := Build(t, Archive(begun+"-- lids.md --\n# Lids\n\nSee D-001.\n"+
				"-- review/decisions.md --\n# Decisions\n\n| Decision | Title | Status | "+column+" |\n|-|-|-|-|\n"+
				"| D-001 | Use wax | accepted | "+reason+" |\n"))
			wantHTML(t, files, "lids.html", `data-id="D-001" data-name="Use wax" data-rule="`+want+`"`)
		})
	}
}
