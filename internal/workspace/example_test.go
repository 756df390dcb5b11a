package workspace_test

import (
	"context"
	"fmt"
	"log"
	"os"

	"atelier/internal/base/source"
	"atelier/internal/check/report"
	"atelier/internal/workspace"
)

// An editor checks an unsaved buffer, and then creates the file that a link points to.
func Example() {
	ctx := context.Background()
	dir, err := os.MkdirTemp("", "example")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(dir)
	w, err := workspace.Open(workspace.Options{Dir: dir})
	if err != nil {
		log.Fatal(err)
	}
	defer w.Close()
	check := func() {
		s, err := w.Snapshot(ctx)
		if err != nil {
			log.Fatal(err)
		}
		findings, err := s.Check(ctx, workspace.CheckOptions{Select: []string{"link"}})
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println(report.Summary(findings))
	}

	w.SetOverlay("guide.md", []byte("# Guide\n\nStart with the [setup](setup.md).\n"))
	check()
	if _, err := w.Apply(context.Background(), []source.Change{{Path: "setup.md", New: []byte("# Setup\n\nInstall Go.\n")}}); err != nil {
		log.Fatal(err)
	}
	check()
	// Output:
	// 1 error in 1 document
	// no findings in 2 documents
}
