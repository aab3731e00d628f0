package preview

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/internal/client/display"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

func TestCauseContainsTheLastOutputAndNoSecret(t *testing.T) {
	t.Setenv("DB_PASSWORD", "hunter2")
	t.Setenv("DEPLOY_TOKEN", "first half\nsecond half")
	log := newTail(io.Discard)
	for i := range 10000 {
		_, _ = fmt.Fprintln(log, "web | line", i)
	}
	_, _ = fmt.Fprintln(log, strings.Repeat("é", maxOutputLine-3)+"hunter2 and more")
	_, _ = fmt.Fprintln(log, "web | second half")
	got := log.cause(errors.New("cannot sign in with https://login/code"), "https://login/code", "")
	want := "web | line 9999\n" + strings.Repeat("é", maxOutputLine-3) + "***…\nweb | ***\ncannot sign in with ***"
	if !strings.HasSuffix(got, want) || strings.Count(got, "\n") != maxLines-1 {
		t.Errorf("got:\n%s\nwant %d lines that end with:\n%s", got, maxLines, want)
	}
	if got := log.cause(terminal.Exit(1)); strings.Contains(got, "exit status") {
		t.Errorf("a cause that was printed is followed by %s", got[len(got)-20:])
	}
}

func FuzzOutputStaysInItsBlock(f *testing.F) {
	for _, seed := range []string{"```\n@all", "a\r/merge", "\n\n</pre><img src=x>\n", "a\u2028b\x1b[2J"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for line := range strings.SplitSeq(asCode(text), "\n") {
			if !strings.HasPrefix(line, "    ") || strings.ContainsFunc(line, display.IsControl) {
				t.Errorf("%q has the line %q", text, line)
			}
		}
	})
}

func TestDifferencesAreShortAndStayInTheirBlock(t *testing.T) {
	d := differences{lfs: slices.Repeat([]string{"a\n\n@all " + strings.Repeat("x", 1000)}, maxListed+5)}
	paragraphs := d.paragraphs()
	lines := strings.Split(paragraphs[1], "\n")
	if len(paragraphs) != 2 || len(lines) != maxListed+1 || lines[maxListed] != "    and 5 more" || !strings.HasPrefix(lines[0], "    a @all") || len(lines[0]) > maxLine+4 {
		t.Errorf("the paragraphs are %q", paragraphs)
	}
}
