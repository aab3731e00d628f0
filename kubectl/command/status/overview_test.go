package status

import (
	"slices"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

func TestOverviewCountsOmittedEntries(t *testing.T) {
	e := &steading.Environment{}
	entries := slices.Repeat([]entry{{Summary: trace.Summarize(e), claim: e}}, maxRows+5)
	out := &strings.Builder{}
	s := terminal.NewScreen(out)
	addOverview(s, entries, false)
	addOverview(s, entries, true)
	err := s.Flush()
	urgent, all, _ := strings.Cut(out.String(), "\n\n")
	if err != nil || !strings.Contains(urgent, "and 5 Pending; --all") || strings.Count(all, "Pending") != len(entries) {
		t.Errorf("%v:\n%s", err, out)
	}
}

func TestOverviewShowsTheCauseThatWhyShows(t *testing.T) {
	const crash = "container devops keeps crashing: exit code 3"
	e := &steading.Environment{Status: steading.EnvironmentStatus{Phase: steading.EnvironmentFailed, Message: crash + "; a note"}}
	e.Status.SetConditions(xpv2.Condition{Type: steading.ConditionDeployed, Status: "False", Reason: steading.ReasonContainerCrashing, Message: crash})
	cells := row(terminal.NewScreen(&strings.Builder{}), entry{Summary: trace.Summarize(e), claim: e}, nil)
	if got, want := cells[len(cells)-1], "the runtime keeps crashing: exit code 3"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
