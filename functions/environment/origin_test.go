package environment_test

import (
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment"
)

func TestNothingStartsBeforeItsDataIsInPlace(t *testing.T) {
	spec := steading.EnvironmentSpec{Type: steading.TypeRuntime, Version: "1.4.2", From: &steading.BackupSource{}}
	in := compose.Input{Composite: composite(t, spec, steading.EnvironmentStatus{})}
	next := func(children int, power steading.Power) {
		t.Helper()
		out, err := environment.Compose(in)
		r, deploys := out.Children[release].Object.(*runtimev1.Release)
		if err != nil || out.Ready || len(out.Children) != children || deploys && r.Spec.ForProvider.Power != power {
			t.Fatalf("want %d children, %s and not ready; have %+v, %v", children, power, out, err)
		}
		in = observed(t, in, out)
	}
	reach := func(phase backupv1.Phase, id string) {
		edit(t, in, origin, func(o *backupv1.Origin) { o.Status.AtProvider = backupv1.Progress{Phase: phase, Bundle: id} })
	}
	next(1, "")
	reach(backupv1.Pending, "")
	next(1, "")
	reach(backupv1.Running, "id")
	next(2, "")
	edit(t, in, placement, grant)
	next(4, steading.PowerStopped)
	edit(t, in, boundary, func(b *runtimev1.Boundary) { ready(b) })
	edit(t, in, release, deployed)
	reach(backupv1.Failed, "id")
	next(4, steading.PowerStopped)
	reach(backupv1.Complete, "id")
	next(4, steading.PowerRunning)

	// An environment that is already running does not get a new Origin.
	delete(in.Children, origin)
	next(3, steading.PowerRunning)
}

// A failedCopy is an environment whose restore hook has failed. It carries the state between runs of the composer.
type failedCopy struct {
	*testing.T
	in  compose.Input
	out compose.Output
}

func newFailedCopy(t *testing.T) *failedCopy {
	t.Helper()
	spec := steading.EnvironmentSpec{Type: steading.TypeRuntime, Version: "1.4.2", From: &steading.BackupSource{Export: "first"}}
	c := &failedCopy{T: t, in: compose.Input{Composite: composite(t, spec, steading.EnvironmentStatus{})}}
	c.run()
	c.reach(backupv1.Running)
	edit(t, c.in, placement, grant)
	c.run()
	edit(t, c.in, boundary, func(b *runtimev1.Boundary) { ready(b) })
	edit(t, c.in, release, deployed)
	c.reach(backupv1.Failed)
	c.want(steading.PowerStopped, steading.ReasonRestoreFailed)
	return c
}

func TestAFailedCopyHasThePhaseFailed(t *testing.T) {
	phase, _, _ := unstructured.NestedString(newFailedCopy(t).in.Composite.Object, "status", "phase")
	if phase != string(steading.EnvironmentFailed) {
		t.Errorf("the phase is %q", phase)
	}
}

func TestACopyIsNeitherPausedNorRunningUntilItStarts(t *testing.T) {
	c := newFailedCopy(t)
	c.reach(backupv1.Complete)
	edit(t, c.in, release, func(r *runtimev1.Release) {
		o := &r.Status.AtProvider
		o.Paused, o.PausedBy = "paused for Origin acme-dev", &steading.Holder{Kind: backupv1.OriginKind, Name: "acme-dev"}
		r.Status.SetConditions(xpv2.Available().WithObservedGeneration(r.Generation), xpv2.ReconcileSuccess().WithObservedGeneration(r.Generation))
	})
	c.run()
	phase, _, _ := unstructured.NestedString(c.in.Composite.Object, "status", "phase")
	if paused := condition(c.out, steading.ConditionPaused); phase != string(steading.EnvironmentProvisioning) || paused.Reason != "" {
		t.Errorf("the phase is %q, with the condition %+v", phase, paused)
	}
}

func (c *failedCopy) run() {
	c.Helper()
	var err error
	c.out, err = environment.Compose(c.in)
	if err != nil {
		c.Fatal(err)
	}
	status := *c.out.Status.(*steading.EnvironmentStatus) //nolint:forcetypeassert // This composer always returns an EnvironmentStatus.
	status.SetConditions(c.out.Conditions...)
	c.in = observed(c.T, c.in, c.out)
	c.in.Composite.Object["status"] = object(c.T, &status).Object
}

// reach sets the Origin's phase for its current revision.
func (c *failedCopy) reach(phase backupv1.Phase) {
	c.Helper()
	edit(c.T, c.in, origin, func(o *backupv1.Origin) {
		o.Status.AtProvider = backupv1.Progress{Phase: phase, Bundle: "id", Reason: steading.ReasonRestored, Message: "the hook says no"}
		o.Status.Tried.Revision = o.Spec.ForProvider.Revision
	})
	c.run()
}

// want checks that the environment is in a stable state with this power and reason.
func (c *failedCopy) want(power steading.Power, reason xpv2.ConditionReason) {
	c.Helper()
	for range 3 {
		c.run()
		r, _ := c.out.Children[release].Object.(*runtimev1.Release)
		if restored := condition(c.out, steading.ConditionRestored); r.Spec.ForProvider.Power != power || restored.Reason != reason {
			c.Fatalf("it is %s with %+v, want %s with %s", r.Spec.ForProvider.Power, restored, power, reason)
		}
	}
}

func (c *failedCopy) revision() string {
	o, _ := c.out.Children[origin].Object.(*backupv1.Origin)
	return o.Spec.ForProvider.Revision
}

func TestRemovingSpecFromDoesNotStartAFailedClone(t *testing.T) {
	c := newFailedCopy(t)
	unstructured.RemoveNestedField(c.in.Composite.Object, "spec", "from")
	c.want(steading.PowerStopped, steading.ReasonRestoreFailed)
	// Remove the conditions, to simulate that Crossplane resets them to Unknown while it cannot call the function.
	unstructured.RemoveNestedField(c.in.Composite.Object, "status", "conditions")
	c.want(steading.PowerStopped, steading.ReasonRestoreFailed)
	if o, _ := c.out.Children[origin].Object.(*backupv1.Origin); o.Spec.ForProvider.From.Export != "first" {
		t.Errorf("the Origin has %+v", o.Spec.ForProvider)
	}
	delete(c.in.Children, origin)
	c.want(steading.PowerStopped, steading.ReasonRestoreFailed)
}

func TestFailedCloneStartsAfterTheCommandInItsMessage(t *testing.T) {
	c := newFailedCopy(t)
	c.in.Composite.SetAnnotations(map[string]string{names.AnnotationAcceptRestore: "true"})
	c.want(steading.PowerStopped, steading.ReasonRestoreFailed)
	_, value, _ := strings.Cut(condition(c.out, steading.ConditionRestored).Message, "environment dev -n tenant-acme "+names.AnnotationAcceptRestore+"=")
	c.in.Composite.SetAnnotations(map[string]string{names.AnnotationAcceptRestore: value})
	c.want(steading.PowerRunning, steading.ReasonDataKept)
	c.in.Composite.SetAnnotations(nil) // A tool that applies the claim may remove the annotation.
	c.want(steading.PowerRunning, steading.ReasonDataKept)
}

func TestAFailedCopyIsRestoredAgainOnceItsChangeIsDeployed(t *testing.T) {
	c := newFailedCopy(t)
	failed := c.revision()
	if err := unstructured.SetNestedField(c.in.Composite.Object, "1.4.3", "spec", "version"); err != nil {
		t.Fatal(err)
	}
	c.run()
	if restored := condition(c.out, steading.ConditionRestored); c.revision() != failed || restored.Reason != steading.ReasonRestoring {
		t.Errorf("before the change is admitted, it has the revision %s for %s, and %+v", c.revision(), failed, restored)
	}
	edit(t, c.in, placement, grant)
	c.want(steading.PowerStopped, steading.ReasonRestoring)
	if c.revision() == failed {
		t.Error("the Origin does not learn of the change")
	}
	c.reach(backupv1.Complete)
	c.want(steading.PowerRunning, steading.ReasonRestored)
}

// A change of the Placement would start an idle environment, and Flux removes an annotation that is not in git.
func TestThePlacementRecordsTheInitialDataOnlyUntilItIsPlaced(t *testing.T) {
	spec := steading.EnvironmentSpec{Type: steading.TypeRuntime, Version: "1.4.2"}
	in := compose.Input{Composite: composite(t, spec, steading.EnvironmentStatus{})}
	next := func(annotation string) runtimev1.PlacementParameters {
		t.Helper()
		in.Composite.SetAnnotations(map[string]string{names.AnnotationStartEmpty: annotation})
		out, err := environment.Compose(in)
		if err != nil {
			t.Fatal(err)
		}
		in = observed(t, in, out)
		desired, _ := out.Children[placement].Object.(*runtimev1.Placement)
		if desired == nil {
			return runtimev1.PlacementParameters{}
		}
		return desired.Spec.ForProvider
	}
	if p := next("last"); p.StartEmpty != "last" || p.FromBackup {
		t.Fatalf("the Placement has %+v", p)
	}
	// A claim that waits for a decision on its last backup gets spec.from.
	spec.From = &steading.BackupSource{}
	in.Composite = composite(t, spec, steading.EnvironmentStatus{})
	next("last")
	edit(t, in, origin, func(o *backupv1.Origin) {
		o.Status.AtProvider = backupv1.Progress{Phase: backupv1.Running, Bundle: "id"}
	})
	if p := next("last"); !p.FromBackup {
		t.Fatalf("the Placement has %+v", p)
	}
	edit(t, in, placement, grant)
	if p := next(""); p.StartEmpty != "last" || !p.FromBackup {
		t.Errorf("after the placement, the Placement has %+v", p)
	}
}
