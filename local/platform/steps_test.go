package platform

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/local"
)

func TestTheFirstLinkNeedsOnlyHelloAndItsTenant(t *testing.T) {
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

func TestStepsCountDownToTheLastOne(t *testing.T) {
	p, said := listening(t)
	p.options = Options{Gradual: true, Node: local.NodeContainerd, Edge: true}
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
	if last := (*said)[len(*said)-2:]; !strings.HasSuffix(last[0], "; 1 step left") || !strings.HasSuffix(last[1], "ready: all examples") {
		t.Errorf("it said %q", *said)
	}
}

func TestAnOptionalStepThatFailsIsAWarningAtTheEnd(t *testing.T) {
	fail := func(*Platform, context.Context) error { return errors.New("no network") }
	for _, optional := range []bool{false, true} {
		p, said := listening(t)
		err := p.runBeside(t.Context(), []step{{name: "the builder", run: fail, optional: optional}}, func() error { p.say("examples"); return nil })
		warned := strings.Contains((*said)[len(*said)-1], "warning: cannot start the builder: no network")
		if warned != optional || (err == nil) != optional {
			t.Errorf("optional is %t: it said %q, and returned %v", optional, *said, err)
		}
	}
}
