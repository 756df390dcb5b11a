package siterules_test

import (
	"flag"
	"testing"

	"atelier/internal/check/checktest"
	"atelier/internal/workspace"
	"atelier/site/siterules"
)

var update = flag.Bool("update", false, "rewrite the expected findings of the cases")

func TestCases(t *testing.T) {
	checktest.RunCases(t, siterules.Checks, workspace.CheckRules(), *update)
}
