package kubectl

import (
	"fmt"
	"io"
	"os"
	"runtime"
	"strings"
	"time"
	"unicode/utf8"

	"golang.org/x/term"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/chain"
)

var (
	marks   = map[chain.State]string{chain.Good: "✓", chain.Waiting: "◌", chain.Broken: "✗", chain.Off: "-"}
	colours = strings.NewReplacer("✓", "\x1b[32m✓\x1b[0m", "◌", "\x1b[33m◌\x1b[0m", "✗", "\x1b[1;31m✗\x1b[0m")
)

// minLastColumn keeps the last column readable on a narrow terminal.
const minLastColumn = 20

// A screen is blocks of aligned rows. Every cell passes through [caller.Plain].
type screen struct {
	out io.Writer
	// width of the terminal. It is zero for a file or a pipe, where nothing is cut or wrapped.
	width  int
	colour bool
	now    time.Time
	blocks []string
}

type rows [][]string

func (r *rows) add(cells ...string) { *r = append(*r, cells) }

func newScreen(out io.Writer) *screen {
	s := &screen{out: out, now: time.Now()}
	if f, ok := out.(*os.File); ok {
		s.width, _, _ = term.GetSize(int(f.Fd()))
	}
	// Of Windows' consoles, only Windows Terminal shows colours without being set up.
	capable := os.Getenv("TERM") != "dumb" && (runtime.GOOS != "windows" || os.Getenv("WT_SESSION") != "")
	s.colour = s.width > 0 && capable && os.Getenv("NO_COLOR") == ""
	return s
}

// block adds rows. Fit says what becomes of a last cell that is too long for the terminal.
func (s *screen) block(fit func(text string, width int) []string, table rows) {
	widths := map[int]int{}
	for _, row := range table {
		for i, cell := range row[:len(row)-1] {
			widths[i] = max(widths[i], utf8.RuneCountInString(caller.Plain(cell))+2)
		}
	}
	var b strings.Builder
	for _, row := range table {
		var start string
		for i, cell := range row[:len(row)-1] {
			start += fmt.Sprintf("%-*s", widths[i], caller.Plain(cell)) //nolint:perfsprint // A few cells.
		}
		indent, lines := utf8.RuneCountInString(start), []string{caller.Plain(row[len(row)-1])}
		if s.width > 0 {
			lines = fit(lines[0], max(s.width-indent, minLastColumn))
		}
		b.WriteString(strings.TrimRight(start+strings.Join(lines, "\n"+strings.Repeat(" ", indent)), " ") + "\n")
	}
	if len(table) > 0 {
		s.blocks = append(s.blocks, b.String())
	}
}

func cut(text string, width int) []string {
	if runes := []rune(text); len(runes) > width {
		text = string(runes[:width-1]) + "…"
	}
	return []string{text}
}

// wrap breaks at spaces only, so that names can be copied.
func wrap(text string, width int) []string {
	var lines []string
	for word := range strings.FieldsSeq(text) {
		if last := len(lines) - 1; last >= 0 && utf8.RuneCountInString(lines[last]+word) < width {
			lines[last] += " " + word
		} else {
			lines = append(lines, word)
		}
	}
	return lines
}

func (s *screen) age(t time.Time) string { return duration.HumanDuration(max(0, s.now.Sub(t))) }

func (s *screen) flush() error {
	text := strings.Join(s.blocks, "\n")
	if s.colour {
		text = colours.Replace(text)
	}
	_, err := io.WriteString(s.out, text)
	return err
}
