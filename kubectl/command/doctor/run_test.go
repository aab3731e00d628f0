package doctor

import (
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/version"
)

func TestCommandThatDeletesBundlesIsNotWrapped(t *testing.T) {
	const command = "kubectl steading bundles delete acme/a/dev.1 acme/b/dev.2"
	if got, want := wrapFinding("to free up space, run "+command, 20), []string{"to free up space,", "run", command}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestCommandThatKeepsURLsPublicHasALineOfItsOwn(t *testing.T) {
	const command = `kubectl patch tenant acme -n steading-system --type merge -p '{"spec":{"environments":{"expose":{"access":"Public"}}}}'`
	lines := []string{"These URLs close:", "- http://a", command, "These URLs close too:"}
	var out strings.Builder
	s := terminal.NewScreen(&out)
	s.Width = 80
	s.Block(wrapFinding, rowsOf([]version.Check{{Name: "URL access", State: trace.Good, Message: strings.Join(lines, "\n")}}))
	if err := s.Flush(); err != nil {
		t.Fatal(err)
	}
	if want := "✓ URL access  " + strings.Join(lines, "\n              ") + "\n"; out.String() != want {
		t.Errorf("got:\n%s\nwant:\n%s", &out, want)
	}
}
