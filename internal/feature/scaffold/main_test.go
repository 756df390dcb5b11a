package scaffold_test

import (
	"os"
	"testing"

	"atelier/internal/base/git/gittest"
)

func TestMain(m *testing.M) { os.Exit(gittest.Isolated{M: m}.Run()) }
