package traceprint

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// saying returns a chain in the state Broken, with the given text in every field that users control.
func saying(text string) *trace.Chain {
	part := trace.Part{Kind: "Pod", Name: "web", State: trace.Broken, Message: text}
	return &trace.Chain{
		Summary: trace.Summary{Message: text}, Root: part, Notes: []string{text}, Facts: []trace.Fact{{Name: "Image", Value: text}},
		Cause:  &trace.Cause{Message: text + "end", Path: []trace.Part{part, part}},
		Events: []trace.Event{{Warning: true, Reason: text, Message: text}},
	}
}

// shown returns the output for a terminal of the given width. Zero means a pipe.
func shown(t *testing.T, width int, add func(*terminal.Screen, *trace.Chain), c *trace.Chain) string {
	t.Helper()
	out := &strings.Builder{}
	s := terminal.NewScreen(out)
	s.Width = width
	add(s, c)
	if err := s.Flush(); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestNoOutputHasControlCharacters(t *testing.T) {
	const controls = "\x1b\a\r\b\x7f\u009b\u202e"
	c, out := saying(controls), &strings.Builder{}
	c.Root.Reason = controls
	s := terminal.NewScreen(out)
	Status(s, c)
	Why(s, c)
	if err := errors.Join(s.Flush(), terminal.Encode(out, terminal.JSON, c)); err != nil || strings.ContainsAny(out.String(), controls) {
		t.Errorf("%v: %q", err, out)
	}
	// Do not check U+202E: YAML treats bidirectional control characters as printable.
	if err := terminal.Encode(out, terminal.YAML, c); err != nil || strings.ContainsAny(out.String(), strings.TrimSuffix(controls, "\u202e")) {
		t.Errorf("%v: %q", err, out)
	}
}

func TestATerminalGetsTheWholeCauseWithinItsWidth(t *testing.T) {
	const width = 60
	text := shown(t, width, Status, saying(strings.Repeat("größe ", 40)))
	tooLong := slices.ContainsFunc(strings.Split(text, "\n"), func(line string) bool { return utf8.RuneCountInString(line) > width })
	if tooLong || !strings.Contains(text, "end\n") {
		t.Error(text)
	}
}

func TestWhyNamesARefusedChangeAndItsRemedyOnce(t *testing.T) {
	for condition, refused := range map[xpv2.ConditionType]bool{steading.ConditionAdmitted: true, steading.ConditionDeployed: false} {
		e := &steading.Environment{Status: steading.EnvironmentStatus{Phase: steading.EnvironmentRunning}}
		e.Status.SetConditions(xpv2.Condition{Type: condition, Status: "False", Reason: "TooSmall"})
		text := shown(t, 0, Why, &trace.Chain{Claim: e, Summary: trace.Summarize(e), Cause: &trace.Cause{
			Reason: "TooSmall", Message: "raise spec.size.memory", Advice: "Raise it.", Path: []trace.Part{{State: trace.Broken, Reason: "Running"}},
		}})
		if strings.Contains(text, "Running, change refused") != refused || strings.Contains(text, "To do") == refused {
			t.Errorf("%s:\n%s", condition, text)
		}
	}
}

func TestLostHomeIsReportedOnce(t *testing.T) {
	const lost = "the machine has lost the files"
	e := &steading.Environment{Status: steading.EnvironmentStatus{Phase: steading.EnvironmentFailed, Message: lost}}
	e.Status.SetConditions(xpv2.Condition{Type: steading.ConditionDataKept, Status: "False", Message: lost})
	text := shown(t, 0, addCause, &trace.Chain{Claim: e, Summary: trace.Summarize(e), Cause: &trace.Cause{State: trace.Broken, Message: lost}})
	if strings.Count(text, lost) != 1 {
		t.Errorf("the cause is:\n%s", text)
	}
}
