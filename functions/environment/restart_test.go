package environment_test

import (
	"testing"

	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func (l *life) askRestart(value string) *life {
	l.in.Composite.SetAnnotations(map[string]string{names.AnnotationRestart: value})
	return l
}

// wantRestart checks the power state and status.restart. It runs the composer twice, because a restart must wait for the provider no matter
// how often the function runs.
func (l *life) wantRestart(power steading.Power, restart string) {
	l.t.Helper()
	for range 2 {
		var got steading.Power
		if r, ok := l.run().out.Children[release].Object.(*runtimev1.Release); ok {
			got = r.Spec.ForProvider.Power
		} else if w, ok := l.out.Children[workload].Object.(*enginev1.Workload); ok {
			got = w.Spec.ForProvider.Power()
		}
		if got != power || l.status().Restart != restart {
			l.t.Fatalf("got power %s after restart %q, want %s after %q", got, l.status().Restart, power, restart)
		}
		if p, ok := l.out.Children[placement].Object.(*runtimev1.Placement); !ok || p.Spec.ForProvider.Request.Stopped {
			l.t.Fatal("admission was told of a stop, and could give the environment's room away")
		}
	}
}

func TestEachValueOfTheAnnotationRestartsOnce(t *testing.T) {
	l, last := provisioned(t), ""
	for _, value := range []string{"one", "two"} {
		l.askRestart(value).wantRestart(steading.PowerStopped, last)
		edit(t, l.in, release, deployed)
		l.wantRestart(steading.PowerRunning, value)
		edit(t, l.in, release, deployed)
		l.wantRestart(steading.PowerRunning, value)
		last = value
	}
	l.askRestart("").wantRestart(steading.PowerRunning, "")
}

func TestALostStatusDoesNotRepeatARestart(t *testing.T) {
	l := provisioned(t)
	l.askRestart("one").wantRestart(steading.PowerStopped, "")
	edit(t, l.in, release, deployed)
	before := l.in.Composite.DeepCopy()
	l.run().in.Composite = before
	l.wantRestart(steading.PowerRunning, "one")
}

func TestARestartStopsNeitherANewNorAPlannedEnvironment(t *testing.T) {
	l := begin(t, running()).askRestart("copied")
	edit(t, l.in, placement, grant)
	l.wantRestart(steading.PowerRunning, "copied")

	l = provisioned(t).setSpec(func(s *steading.EnvironmentSpec) { s.State = steading.StatePlanned })
	l.askRestart("later").wantRestart(steading.PowerRunning, "")
}

func TestRestartIgnoresAnEarlierFailureButEndsOnANewOne(t *testing.T) {
	l := provisioned(t)
	edit(t, l.in, release, func(r *runtimev1.Release) { r.Status.AtProvider.State, r.Generation = runtimev1.ReleaseFailed, 2 })
	l.askRestart("one").wantRestart(steading.PowerStopped, "")
	edit(t, l.in, release, func(r *runtimev1.Release) { ready(r) })
	l.wantRestart(steading.PowerRunning, "one")
}

func TestAContainerOnAMachineRestarts(t *testing.T) {
	l := begin(t, running())
	edit(t, l.in, placement, func(p *runtimev1.Placement) {
		grant(p)
		g := p.Status.AtProvider.Grant
		g.Chart, g.Image, g.Workspace = nil, &steading.ChosenImage{Ref: "devops:1"}, &runtimev1.GrantedWorkspace{}
	})
	serves := func(power steading.Power, revision int64) {
		edit(t, l.in, placement, func(p *runtimev1.Placement) {
			p.Status.AtProvider.Deployed = &runtimev1.Deployed{Power: power, Revision: revision}
		})
	}
	l.run()
	serves(steading.PowerRunning, 1)
	edit(t, l.in, workload, func(w *enginev1.Workload) { w.Generation = 2 })
	l.askRestart("one").wantRestart(steading.PowerStopped, "")
	serves(steading.PowerStopped, 2)
	l.wantRestart(steading.PowerRunning, "one")
}
