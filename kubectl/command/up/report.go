package up

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// showReport prints the keys that behave differently than under docker, and fails if a key is rejected. A full report also lists the files
// that were read and the keys that work unchanged.
func showReport(out io.Writer, p *project.Project, report compose.Report, full bool) error {
	refused := findingRows(report.With(compose.Refused))
	var table terminal.Rows
	if full || len(refused) > 0 {
		table.Add("read", strings.Join(relative(p.Files), ", "))
	}
	if p.Compose != nil {
		for _, warning := range p.Compose.Warnings {
			table.Add("warning", warning)
		}
	}
	if full {
		table = append(table, keptRows(report)...)
	}
	table = slices.Concat(table, findingRows(report.With(compose.Changed)), refused)
	if len(table) == 0 {
		return nil
	}
	s := terminal.NewScreen(out)
	s.Block(terminal.Wrap, table)
	s.Gap()
	if err := s.Flush(); err != nil || len(refused) == 0 {
		return err
	}
	if !slices.ContainsFunc(report.With(compose.Refused), func(f compose.Finding) bool { return f.Key != "--expose" }) {
		return errors.New("nothing was started: correct --expose")
	}
	if p.Compose == nil {
		return errors.New("nothing was started: correct the refused keys in devcontainer.json")
	}
	return errors.New("nothing was started: correct the refused keys in the compose file, or in an override file that you pass with -f. In an override file, \"KEY: !reset null\" removes a key")
}

// sayFindings prints how the given compose key behaves differently than under docker. It skips the findings in shown, which were already
// printed.
func sayFindings(out io.Writer, report compose.Report, key string, shown compose.Report) {
	for _, f := range report.With(compose.Changed) {
		if f.Key == key && !slices.Contains(shown, f) {
			terminal.Sayf(out, "Note: %s of %s: %s", f.Key, f.Service, f.Text)
		}
	}
}

// keptRows returns one row for each service, listing the keys that work unchanged.
func keptRows(report compose.Report) (table terminal.Rows) {
	var services []string
	kept := map[string][]string{}
	for _, f := range report.With(compose.Kept) {
		services = append(services, f.Service)
		kept[f.Service] = append(kept[f.Service], f.Key)
	}
	for _, service := range slices.Compact(services) {
		table.Add(string(compose.Kept), strings.TrimPrefix(service+": ", ": ")+strings.Join(kept[service], ", "))
	}
	return table
}

// reportTo returns the writer for the report. It discards the report of a rebuild unless a key is rejected, so that the same report is not
// repeated each time.
func (op *operation) reportTo(report compose.Report) io.Writer {
	if op.mode == modeRebuild && len(report.With(compose.Refused)) == 0 {
		return io.Discard
	}
	return op.Err
}

// findingRows returns one row for each distinct finding, listing all the services that it applies to.
func findingRows(findings []compose.Finding) terminal.Rows {
	var order []compose.Finding
	services := map[compose.Finding][]string{}
	for _, f := range findings {
		shared := compose.Finding{Verdict: f.Verdict, Key: f.Key, Text: f.Text}
		if services[shared] == nil {
			order = append(order, shared)
		}
		services[shared] = append(services[shared], f.Service)
	}
	var table terminal.Rows
	for _, f := range order {
		table.Add(string(f.Verdict), strings.TrimSuffix(f.Key+" of "+strings.Join(services[f], ", "), " of ")+": "+f.Text)
	}
	return table
}

func relative(files []string) []string {
	here, _ := os.Getwd()
	files = slices.Clone(files)
	for i, file := range files {
		if short, err := filepath.Rel(here, file); err == nil && len(short) < len(file) {
			files[i] = short
		}
	}
	return files
}
