package environment_test

import (
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// report sets a Release's status to deployed, with the given fate for its only volume.
func (l *life) report(child, claim string, fate runtimev1.VolumeFate, loss string) *life {
	l.t.Helper()
	edit(l.t, l.in, child, func(r *runtimev1.Release) {
		deployed(r)
		r.Status.AtProvider.Volumes = &runtimev1.VolumeRecord{Claims: []runtimev1.RecordedVolume{{Name: claim, Fate: fate}}, Loss: loss}
	})
	return l.run()
}

func (l *life) wantRelease(child string, power steading.Power, accepted string) *life {
	l.t.Helper()
	if r, ok := l.out.Children[child].Object.(*runtimev1.Release); !ok || r.Spec.ForProvider.Power != power || r.Spec.ForProvider.AcceptLoss != accepted {
		l.t.Fatalf("%s is %+v, want it %s and accepting %q", child, l.out.Children[child].Object, power, accepted)
	}
	return l
}

func (l *life) wantLoss(phase steading.EnvironmentPhase, ready bool, words ...string) *life {
	l.t.Helper()
	st, kept := l.status(), condition(l.out, steading.ConditionDataKept)
	if st.Phase != phase || l.out.Ready != ready || kept.Status != "False" || kept.Message != st.Message {
		l.t.Fatalf("have phase %s (%s), ready %t, and %+v", st.Phase, st.Message, l.out.Ready, kept)
	}
	for _, w := range words {
		if !strings.Contains(st.Message, w) {
			l.t.Errorf("%q lacks %q", st.Message, w)
		}
	}
	return l
}

func TestALostVolumeIsNamedAndKeepsTheEnvironmentStopped(t *testing.T) {
	const home, accept = "acme-devops-home", "kubectl annotate --overwrite environment dev -n tenant-acme steading.dev/accept-loss=lost-1"
	l := provisioned(t).report(release, home, runtimev1.VolumeDeleting, "lost-1").wantRelease(release, steading.PowerRunning, "")
	l.wantLoss(steading.EnvironmentRunning, true, "volume home is being deleted", "kubectl steading restore acme/dev.", accept).wantEvent("VolumeDeleting")

	for range 2 { // The result must be the same before and after the Release has stopped.
		l.report(release, home, runtimev1.VolumeGone, "lost-1").wantRelease(release, steading.PowerStopped, "")
		l.wantLoss(steading.EnvironmentFailed, false, "volume home was deleted", "kubectl steading restore acme/dev.", accept)
	}
	if c := condition(l.out, steading.ConditionDeployed); c.Reason != steading.ReasonVolumeLost {
		t.Errorf("have %+v", c)
	}
	l.setSpec(func(s *steading.EnvironmentSpec) { s.State = steading.StateStopped }).run()
	edit(t, l.in, placement, grant)
	l.run().wantLoss(steading.EnvironmentRunning, true, accept)
	l.setSpec(func(s *steading.EnvironmentSpec) { s.State = steading.StateRunning })

	l.in.Composite.SetAnnotations(map[string]string{names.AnnotationAcceptLoss: "lost-0"})
	l.run().wantRelease(release, steading.PowerStopped, "")
	l.in.Composite.SetAnnotations(map[string]string{names.AnnotationAcceptLoss: "lost-1"})
	l.run().wantRelease(release, steading.PowerStopped, "lost-1")
	if l.status().Phase != steading.EnvironmentProvisioning {
		t.Errorf("after the acceptance the phase is %s", l.status().Phase)
	}
	l.report(release, home, "", "").wantRelease(release, steading.PowerRunning, "")
}

func TestComponentVolumeLossStopsAllPodsExceptThoseUsingADeletedVolume(t *testing.T) {
	component := childOf(db.Name)
	l := provisionedWith(t, db).report(component, "data-db-0", runtimev1.VolumeReplaced, "lost-2")
	l.wantRelease(component, steading.PowerStopped, "").wantRelease(release, steading.PowerStopped, "")
	l.wantLoss(steading.EnvironmentFailed, false, "volume data-db-0 was deleted", "restore acme/dev --component db.")

	l.report(release, "acme-devops-volume-files", runtimev1.VolumeDeleting, "lost-1").wantRelease(release, steading.PowerRunning, "")
	l.wantLoss(steading.EnvironmentFailed, false, "volume files is being deleted", "accept-loss=lost-1,lost-2")

	l.in.Composite.SetAnnotations(map[string]string{names.AnnotationAcceptLoss: "lost-1,lost-2"})
	l.run().wantRelease(release, steading.PowerStopped, "lost-1").wantRelease(component, steading.PowerStopped, "lost-2")
	l.report(component, "data-db-0", "", "").wantRelease(release, steading.PowerStopped, "lost-1").wantRelease(component, steading.PowerStopped, "")
}

func TestAVolumeThatFailedToGrowIsNamed(t *testing.T) {
	l := provisioned(t)
	edit(t, l.in, release, func(r *runtimev1.Release) {
		r.Status.AtProvider.Volumes = &runtimev1.VolumeRecord{Claims: []runtimev1.RecordedVolume{
			{Name: "acme-devops-home", NotGrown: &runtimev1.Verdict{Reason: string(steading.ReasonResizing), Message: "waits"}},
			{Name: "acme-devops-volume-data", NotGrown: &runtimev1.Verdict{Reason: string(steading.ReasonResizeFailed), Message: "has 2Gi"}},
		}}
	})
	c := condition(l.run().out, steading.ConditionVolumesGrown)
	if c.Reason != steading.ReasonResizeFailed || l.status().Message != "volume data has 2Gi" || !l.out.Ready {
		t.Errorf("have %+v, the message %q, and ready %t", c, l.status().Message, l.out.Ready)
	}
}

func TestAFullVolumeIsNamedWithTheFieldThatEnlargesIt(t *testing.T) {
	l := provisioned(t)
	fault := func(reason xpv2.ConditionReason, capacity string) *runtimev1.VolumeFault {
		return &runtimev1.VolumeFault{Reason: string(reason), Capacity: resource.MustParse(capacity)}
	}
	edit(t, l.in, release, func(r *runtimev1.Release) {
		r.Status.AtProvider.Volumes = &runtimev1.VolumeRecord{Claims: []runtimev1.RecordedVolume{
			{Name: "acme-devops-home", Fault: fault(steading.ReasonVolumeNearlyFull, "10Gi")},
			{Name: "acme-devops-volume-data", Fault: fault(steading.ReasonVolumeFull, "256Mi")},
		}}
	})
	const want = "volume data (256Mi) is full: to enlarge it, set x-steading.size of volume data to 512Mi (spec.volumes in a claim); " +
		"volume home (10Gi) is nearly full: to enlarge it, set spec.runtime.home.size to 13Gi"
	if c := condition(l.run().out, steading.ConditionVolumesHealthy); c.Reason != steading.ReasonVolumeFull || l.status().Message != want || !l.out.Ready {
		t.Errorf("have %+v, the message %q, and ready %t", c, l.status().Message, l.out.Ready)
	}
}

func TestLostKeysAreReportedAndLeaveTheEnvironmentReady(t *testing.T) {
	l := provisioned(t)
	edit(t, l.in, release, func(r *runtimev1.Release) {
		r.Status.AtProvider.LostKeys = &runtimev1.LostKeys{Message: "Redis cannot save"}
	})
	l.run().wantLoss(steading.EnvironmentRunning, true, "discarded recent changes: Redis cannot save")
}
