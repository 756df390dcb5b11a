package review_test

import (
	"flag"
	"testing"

	"atelier/internal/check/checktest"
	"atelier/internal/feature/review"
	"atelier/internal/workspace"
)

var update = flag.Bool("update", false, "rewrite the expected findings of the cases")

func TestCases(t *testing.T) {
	checktest.RunCases(t, review.Checks, workspace.CheckRules(), *update)
}
