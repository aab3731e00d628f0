package environment_test

import (
	"testing"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// shrunk returns a running environment with the docker sidecar, after admission has granted a smaller size without the sidecar.
func shrunk(t *testing.T) *life {
	t.Helper()
	l := begin(t, steading.EnvironmentSpec{Type: steading.TypeRuntime, Version: "1.0.0", State: steading.StateRunning})
	edit(t, l.in, placement, func(p *runtimev1.Placement) {
		grant(p)
		p.Status.AtProvider.Grant.Docker = true
	})
	edit(t, l.run().in, release, deployed)
	return l.run().granted(steading.MustResources("4", "10Gi", "30Gi"))
}

func (l *life) granted(caps *steading.Resources) *life {
	l.t.Helper()
	edit(l.t, l.in, placement, func(p *runtimev1.Placement) {
		grant(p)
		p.Status.AtProvider.Grant.Caps = caps
	})
	return l.run()
}

func (l *life) released(change func(*runtimev1.Release)) *life {
	l.t.Helper()
	edit(l.t, l.in, release, change)
	return l.run()
}

func (l *life) wantRoom(cpu, memory string, docker bool) *life {
	l.t.Helper()
	b, err := compose.DecodeChild[runtimev1.Boundary](l.in, boundary)
	if err != nil {
		l.t.Fatal(err)
	}
	if p := b.Spec.ForProvider; !p.Caps.Equal(*steading.MustResources(cpu, memory, "30Gi")) || p.Docker != docker {
		l.t.Fatalf("the Boundary has %s CPU, %s memory, %s storage and docker=%t, want %s, %s, 30Gi and %t",
			&p.Caps.CPU, &p.Caps.Memory, &p.Caps.Storage, p.Docker, cpu, memory, docker)
	}
	return l
}

func rolledBack(r *runtimev1.Release) { r.Status.AtProvider.State = runtimev1.ReleaseRolledBack }

func TestTheNamespaceKeepsItsRoomUntilAChangeHasWorked(t *testing.T) {
	l := shrunk(t).wantRoom("8", "20Gi", true)
	l.released(rolledBack).wantRoom("8", "20Gi", true)
	l.granted(steading.MustResources("16", "5Gi", "30Gi")).wantRoom("16", "20Gi", true)
	l.granted(steading.MustResources("2", "5Gi", "30Gi")).wantRoom("8", "20Gi", true)
	l.released(deployed).wantRoom("2", "5Gi", false)
}

func TestAStopFreesTheRoomForARollbackPermanently(t *testing.T) {
	l := shrunk(t).released(rolledBack)
	for _, state := range []steading.EnvironmentState{steading.StateStopped, steading.StateRunning} {
		l.in.Composite.Object["spec"].(map[string]any)["state"] = string(state) //nolint:forcetypeassert // A test.
		l.run().wantRoom("4", "10Gi", false)
	}
}
