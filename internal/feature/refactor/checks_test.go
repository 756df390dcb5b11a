package refactor_test

import (
	"flag"
	"testing"

	"atelier/internal/check/checktest"
	"atelier/internal/feature/refactor"
	"atelier/internal/workspace"
)

var update = flag.Bool("update", false, "rewrite the expected findings of the cases")

func TestCases(t *testing.T) {
	checktest.RunCases(t, refactor.Checks, workspace.CheckRules(), *update)
}
