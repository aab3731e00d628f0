// Package habits answers the commands and flags of docker compose that the plugin does not implement. It reads them from the table in
// docs/reference/compose.md, so the page cannot differ from what the plugin says.
package habits

import (
	"slices"
	"strings"
	"sync"

	"github.com/steading-dev/steading/docs"
)

// A Verdict says what becomes of a command or a flag.
type Verdict string

// Verdicts, as the table writes them.
const (
	Works Verdict = "works"
	// NoEffect is accepted, since the plugin does that anyway or has no need of it.
	NoEffect Verdict = "no effect"
	// Differs works with other values or in fewer places, or means something else.
	Differs Verdict = "differs"
	Refused Verdict = "refused"
)

// Any stands in the place of a command, for the flags that docker compose takes before all of them.
const Any = "any"

// A Row has one verdict for some flags of a command. A command's first row is also about the command itself.
type Row struct {
	Command string
	Flags   []Flag
	Verdict Verdict
	// Advice says what to do here, in plain text.
	Advice string
}

// A Flag is written as in -e --env NAME=VALUE. Either name may be empty.
type Flag struct {
	Short, Long string
	TakesValue  bool
}

// Table returns the rows of the page.
var Table = sync.OnceValue(func() []Row { return parse(docs.ComposeCommands) })

func parse(page string) (rows []Row) {
	plain := func(cell string) string { return strings.TrimSpace(strings.ReplaceAll(cell, "`", "")) }
	for line := range strings.Lines(page) {
		cells := strings.Split(line, "|")
		if len(cells) != 6 || !slices.Contains([]Verdict{Works, NoEffect, Differs, Refused}, Verdict(plain(cells[3]))) {
			continue
		}
		row := Row{Command: plain(cells[1]), Verdict: Verdict(plain(cells[3])), Advice: plain(cells[4])}
		if row.Command == "" && len(rows) > 0 {
			row.Command = rows[len(rows)-1].Command
		}
		for text := range strings.SplitSeq(plain(cells[2]), ",") {
			if flag := parseFlag(text); flag != (Flag{}) {
				row.Flags = append(row.Flags, flag)
			}
		}
		rows = append(rows, row)
	}
	return rows
}

func parseFlag(text string) (f Flag) {
	for word := range strings.FieldsSeq(text) {
		switch {
		case strings.HasPrefix(word, "--"):
			f.Long = word[2:]
		case strings.HasPrefix(word, "-"):
			f.Short = word[1:]
		default:
			f.TakesValue = true
		}
	}
	return f
}

// first returns a command's first row.
func first(command string) (Row, bool) {
	rows := Table()
	if i := slices.IndexFunc(rows, func(r Row) bool { return r.Command == command }); i >= 0 {
		return rows[i], true
	}
	return Row{}, false
}

// rowOf returns the row with a flag of a command, by either name, or the zero value.
func rowOf(command, flag string) Row {
	for _, r := range Table() {
		if flag != "" && r.Command == command && slices.ContainsFunc(r.Flags, func(f Flag) bool { return f.Long == flag || f.Short == flag }) {
			return r
		}
	}
	return Row{}
}
