package release

import (
	"errors"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

func TestStartingPodsCostNoRequests(t *testing.T) {
	for name, end := range map[string]func(*world){
		"Started":      func(w *world) { w.runs(nil) },
		"TakesLong":    func(w *world) { w.clock.Step(quietNew) },
		"OtherVersion": func(w *world) { w.mg.Spec.ForProvider.Version = "9" },
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.runs(&corev1.PodStatus{Phase: corev1.PodPending})
			w.settle()
			w.unread = errors.New("the API server was asked")
			w.pass()
			end(w)
			if _, err := w.e.Observe(t.Context(), w.mg); !errors.Is(err, w.unread) {
				t.Errorf("got %v, want the API server asked", err)
			}
		})
	}
}

// changed returns a fixture that has deployed a change of a workspace, whose new pod has not started yet.
func changed(t *testing.T) *world {
	t.Helper()
	w := servingWorkspace(t)
	w.mg.SetConditions(xpv2.ReconcileSuccess().WithObservedGeneration(w.mg.Generation))
	p := *w.mg.Spec.ForProvider.DeepCopy()
	p.Workspace.Runtime.Args = []string{"--inspect"}
	w.want(p)
	w.runs(&corev1.PodStatus{Phase: corev1.PodPending})
	w.settle()
	w.wantSilence(true)
	return w
}

// wantSilence runs a reconcile, and checks whether its status update is suppressed.
func (w *world) wantSilence(silent bool) {
	w.t.Helper()
	w.e.Requeue = framework.Requeue{}
	w.pass()
	reported := w.mg.GetCondition(xpv2.TypeReady).ObservedGeneration == w.mg.Generation
	if w.e.Silent() != silent || reported == silent {
		w.t.Fatalf("silent is %t with the status %+v", w.e.Silent(), w.mg.Status)
	}
}

func TestAChangeIsReportedWhenItFinishesFailsOrTakesLong(t *testing.T) {
	crashing := corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}}
	for want, happen := range map[v1alpha1.ReleaseState]func(*world){
		v1alpha1.ReleaseDeployed:   func(w *world) { w.runs(nil) },
		v1alpha1.ReleaseRollingOut: func(w *world) { w.clock.Step(quietChange) },
		v1alpha1.ReleaseFailed: func(w *world) {
			w.runs(&corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{State: crashing}}})
		},
	} {
		t.Run(string(want), func(t *testing.T) {
			w := changed(t)
			w.unread = errors.New("the API server was asked")
			w.wantSilence(true)
			w.unread = nil
			happen(w)
			w.wantSilence(false)
			if st := w.mg.Status.AtProvider; st.State != want || st.Revision != 2 {
				t.Errorf("the status is %+v", st)
			}
		})
	}
}

func TestProgressAfterTheQuietPeriodIsBatched(t *testing.T) {
	crashing := corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}}
	for name, endBatch := range map[string]func(*world){
		"RolloutFinishes": func(w *world) { w.runs(nil) },
		"BatchIsDue":      func(w *world) { w.clock.Step(time.Second) },
		"PodFails": func(w *world) {
			w.runs(&corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{State: crashing}}})
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := changed(t)
			w.clock.Step(quietChange)
			w.wantSilence(false)
			w.mg.SetConditions(xpv2.ReconcileSuccess().WithObservedGeneration(w.mg.Generation))
			w.mg.Status.AtProvider.Workspace.Services = &[]steading.ServiceStatus{{Name: "db", State: steading.ServiceStarting}}

			w.unread = errors.New("a full reconcile ran")
			w.pass()
			w.clock.Step(progressBatch(0) - time.Second)
			w.pass()
			endBatch(w)
			if _, err := w.e.Observe(t.Context(), w.mg); !errors.Is(err, w.unread) {
				t.Errorf("got %v, want a full reconcile", err)
			}
		})
	}
}

func TestStalePodsInTheCacheDoNotCompleteARollout(t *testing.T) {
	w := changed(t)
	w.e.cache = servingWorkspace(t)
	w.wantSilence(true)
}

func TestTheLossOfAPodIsReported(t *testing.T) {
	w := servingWorkspace(t)
	w.mg.SetConditions(xpv2.ReconcileSuccess().WithObservedGeneration(w.mg.Generation))
	w.runs(&corev1.PodStatus{Phase: corev1.PodPending})
	w.wantSilence(false)
	if framework.IsReady(w.mg) {
		t.Error("the Release stays ready")
	}
}

func TestTheWaitForTheBoundaryDoesNotCount(t *testing.T) {
	w := newWorld(t) // The fixture's Boundary has been ready for an hour.
	for age, want := range map[time.Duration]time.Duration{2 * time.Hour: time.Hour, time.Minute: time.Minute} {
		w.mg.CreationTimestamp.Time = now.Add(-age)
		if have := now.Sub(w.e.begun(t.Context(), w.mg)); have != want {
			t.Errorf("a Release of age %s began %s ago, want %s", age, have, want)
		}
	}
}
