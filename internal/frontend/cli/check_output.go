package cli

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"atelier/internal/base/diag"
	"atelier/internal/base/plaintext"
	"atelier/internal/base/safefs"
	"atelier/internal/base/xslices"
	"atelier/internal/check/report"
	"atelier/internal/workspace"
)

// An outputFile is a value of --output.
type outputFile struct{ format, file string }

// parseOutputs validates the values of --output before any work is done.
func (o *checkOptions) parseOutputs() ([]outputFile, error) {
	var out []outputFile
	formats := map[string]string{} // by absolute path, without case, because some file systems ignore it
	for _, text := range o.outputs {
		format, file, _ := strings.Cut(text, "=")
		full, _ := filepath.Abs(file) // workspace.CheckOutputPath reports a missing folder
		full = safefs.FoldName(full)
		switch {
		case format == "" || file == "":
			return nil, fmt.Errorf("--output takes FORMAT=FILE, not %q", text)
		case file == "-":
			return nil, fmt.Errorf("--output only writes files; to write to stdout, use --format %s", format)
		case formats[full] != "":
			return nil, fmt.Errorf("--output names %s twice, for %s and for %s; use a separate file for each format",
				file, formats[full], format)
		}
		if err := oneOf("the format of --output", format, report.Formats()); err != nil {
			return nil, err
		}
		if err := workspace.CheckOutputPath(file); err != nil {
			return nil, err
		}
		out = append(out, outputFile{format, file})
		formats[full] = format
	}
	return out, nil
}

func formatsOf(outputs []outputFile) []string {
	return xslices.Map(outputs, func(o outputFile) string { return o.format })
}

// write prints the findings and writes the files of --output.
func (o *checkOptions) write(findings *report.Findings, outputs []outputFile, prefix string) error {
	infos := o.showsInfos()
	stream := o.env.out
	options := report.Options{Prefix: prefix, Infos: infos}
	if o.dryRun {
		stream = o.env.err // stdout has the diff, which other programs read
	} else {
		options.Color = o.useColor()
		options.Wrap = o.env.stdoutTTY
	}
	var text bytes.Buffer
	if o.statistics {
		text.WriteString(report.Statistics(findings))
	} else if err := report.Write(&text, o.format, findings, options); err != nil {
		return err
	}
	if err := stream.Send(o.format, text.Bytes()); err != nil {
		return err
	}
	formats := append(formatsOf(outputs), o.format)
	if o.annotates() {
		annotate := func(w io.Writer) error { return report.Write(w, "github", findings, options) }
		if err := stream.Encode("github", annotate); err != nil {
			return err
		}
		formats = append(formats, "github")
	}
	for _, output := range outputs {
		write := func(w io.Writer) error {
			return report.Write(w, output.format, findings, report.Options{Prefix: prefix, Infos: infos})
		}
		if err := workspace.WriteOutput(output.file, write); err != nil {
			return err
		}
	}
	if warning := report.SARIFWarning(findings); warning != "" && slices.Contains(formats, "sarif") {
		o.warn("%s", warning)
	}
	if summary := o.env.getenv("GITHUB_STEP_SUMMARY"); summary != "" && slices.Contains(formats, "github") {
		if err := appendSummary(summary, findings, prefix); err != nil {
			return err
		}
	}
	if o.format == "text" || o.format == "concise" || o.statistics {
		summary := report.Summary(findings)
		open, _ := findings.NotBaselined()
		if n := countFixable(open); n > 0 && !o.fix {
			summary += "; --fix corrects " + plaintext.Count(n, "finding")
		}
		if _, _, n := diag.Count(open); n > 0 && !infos && !o.statistics {
			summary += "; --infos lists info findings"
		}
		o.notes(append(report.Verify(findings).Lines(), summary))
	}
	return nil
}

// annotates reports whether annotations for GitHub follow the text report. The runner of Gitea also sets
// GITHUB_ACTIONS, but shows annotations as raw commands.
func (o *checkOptions) annotates() bool {
	onGitHub := o.env.getenv("GITHUB_ACTIONS") != "" && o.env.getenv("GITEA_ACTIONS") == ""
	return onGitHub && o.format == "text" && !o.statistics && !o.dryRun
}

// countFixable returns the number of findings that --fix corrects.
func countFixable(open []*diag.Diagnostic) int {
	return len(xslices.Filter(open, func(d *diag.Diagnostic) bool { return d.Fix != nil && d.Fix.Safe }))
}

// summaryLimit is slightly below GitHub's limit for a step summary. GitHub drops longer summaries.
const summaryLimit = 1<<20 - 1<<10

// appendSummary adds the findings to the summary of a GitHub step.
func appendSummary(name string, findings *report.Findings, prefix string) error {
	file, err := os.OpenFile(name, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		return fmt.Errorf("cannot write the step summary that GITHUB_STEP_SUMMARY names: %w", err)
	}
	defer file.Close()
	before := int64(0)
	if info, err := file.Stat(); err == nil {
		before = info.Size()
	}
	var b bytes.Buffer
	if err := report.Write(&b, "markdown", findings, report.Options{Prefix: prefix, NoLimit: true}); err != nil {
		return err
	}
	room := max(0, summaryLimit-int(before))
	text, omitted := report.TruncateMarkdown(b.String(), room, func(line string) int { return len(line) })
	if omitted != "" {
		text += "\n" + omitted + " left out, because GitHub limits a summary to 1 MiB.\n"
	}
	_, err = file.WriteString(text)
	return err
}
