package oneshot

import (
	"cmp"
	"context"
	"io"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
)

// running is a cluster whose workloads run on reachable nodes.
type running struct{ client.Client }

func (running) Get(_ context.Context, _ client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	switch o := o.(type) {
	case *v1alpha1.Workload:
		o.Status.AtProvider = v1alpha1.WorkloadObservation{ID: "1", State: v1alpha1.WorkloadRunning}
	case *v1alpha1.EngineNode:
		o.SetConditions(xpv2.Condition{Type: steading.ConditionReachable, Status: corev1.ConditionTrue})
	}
	return nil
}

func (running) Status() client.SubResourceWriter { return discarded{} }

type discarded struct{ client.SubResourceWriter }

func (discarded) Patch(context.Context, client.Object, client.Patch, ...client.SubResourcePatchOption) error {
	return nil
}

// breaking is a node whose connection breaks during each command. WaitExec then returns the configured results in order.
type breaking struct {
	engine.Engine

	answers []error
	runs    int
}

func (b *breaking) Of(context.Context, *v1alpha1.EngineNode) (engine.Engine, error) { return b, nil }

func (b *breaking) Exec(_ context.Context, _ string, c engine.Command, _ engine.Streams) (int, error) {
	b.runs++
	return 0, cmp.Or(c.Record("1"), io.ErrUnexpectedEOF)
}

func (b *breaking) WaitExec(context.Context, string, string) (_ int, err error) {
	err, b.answers = b.answers[0], b.answers[1:]
	return 7, err
}

func TestAnExitCodeOutlivesTheConnection(t *testing.T) {
	for want, answers := range map[string][]error{"exited with code 7": {io.ErrClosedPipe, nil}, "unexpected EOF": {engine.ErrNotFound}} {
		x, on := &v1alpha1.Execution{}, &breaking{answers: answers}
		work, err := targets{client: running{}, engines: on}.prepareExecution(t.Context(), x)
		if err != nil {
			t.Fatal(err)
		}
		if err := work(t.Context(), x, io.Discard); err == nil || !strings.Contains(err.Error(), want) || on.runs != 1 {
			t.Errorf("got %v after %d runs, want %q", err, on.runs, want)
		}
	}
}
