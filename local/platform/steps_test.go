package platform

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/console"
)

func TestTheFirstURLNeedsOnlyTheHelloExampleAndItsTenant(t *testing.T) {
	others, err := objectsOf("../../cluster/examples")
	if err != nil {
		t.Fatal(err)
	}
	own, err := objectsOf("../../cluster/examples/" + containersFolder)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, o := range withTenants(slices.Concat(others, own), len(own)) {
		got = append(got, claimOf(o).String())
	}
	if want := []string{"Tenant steading-system/globex", "Environment tenant-globex/hello"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestStepsAreCountedUpToTheLastOne(t *testing.T) {
	p, said := listening(t)
	p.options = Options{Gradual: true, Node: local.NodeContainerd, Edge: true, Progress: p.options.Progress}
	p.plan(0)
	p.done("the first example")
	for _, s := range p.laterSteps() {
		if s.name == "backups" {
			t.Error("backups are a step, although nobody asked for them")
		}
		p.done(s.name)
	}
	p.done("the edge cluster")
	p.done("all examples")
	if last := (*said)[len(*said)-2:]; !strings.Contains(last[0], "[5/6] Ready: the edge cluster") || !strings.Contains(last[1], "[6/6] Ready: all examples") {
		t.Errorf("it said %q", *said)
	}
}

func TestAnOptionalStepThatFailsIsAWarningAtTheEnd(t *testing.T) {
	fail := func(*Platform, context.Context) error { return errors.New("no network") }
	for _, optional := range []bool{false, true} {
		p, said := listening(t)
		err := p.runConcurrently(t.Context(), []step{{name: "the builder", run: fail, optional: optional}}, func() error { p.logDetail("examples"); return nil })
		warned := strings.Contains((*said)[len(*said)-1], "Warning: cannot start the builder: no network")
		if warned != optional || (err == nil) != optional {
			t.Errorf("optional is %t: it said %q, and returned %v", optional, *said, err)
		}
	}
}

func TestOnlyStepsAndWarningsReachTheTerminal(t *testing.T) {
	p, _ := listening(t)
	var printed []string
	p.options = Options{Gradual: true, Console: func(l console.Line) {
		if !l.Detail {
			printed = append(printed, l.Text)
		}
	}}
	p.plan(0)
	failing := step{name: "builds", optional: true, run: func(*Platform, context.Context) error { return errors.New("no network") }}
	err := p.runConcurrently(t.Context(), []step{failing}, func() error {
		p.logChanges([]Claim{{Name: "dev", Reason: "NotSeen"}}, errors.New("no quota yet"), map[string]string{})
		return nil
	})
	if err != nil || len(printed) != 2 || !strings.HasPrefix(printed[0], "[1/3] Failed: builds") || !strings.HasPrefix(printed[1], "Warning: cannot start builds") {
		t.Errorf("got %q and error %v", printed, err)
	}
}
