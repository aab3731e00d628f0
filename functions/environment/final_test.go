package environment_test

import (
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// removing returns an environment whose component db was removed, in a tenant that requires an export first.
func removing(t *testing.T) *life {
	t.Helper()
	l := provisionedWith(t, cache, larger(db))
	edit(t, l.in, placement, func(p *runtimev1.Placement) { p.Status.AtProvider.Tenant.KeepDeleted = "30d" })
	l.setSpec(func(s *steading.EnvironmentSpec) { s.Components = s.Components[:1] }).run()
	return l.want(steading.EnvironmentRunning, true, placement, boundary, release, childOf("db"), childOf("cache"), final)
}

func (l *life) exported() *life {
	edit(l.t, l.in, final, func(f *backupv1.FinalExport) {
		f.Status.AtProvider.Export = "dev-final"
		ready(f)
	})
	return l
}

// awaitsOnlyTheClaim reports whether there is a FinalExport with nothing to do until the claim is deleted.
func (l *life) awaitsOnlyTheClaim() bool {
	f, ok := l.out.Children[final].Object.(*backupv1.FinalExport)
	return ok && f.Spec.ForProvider.Idle()
}

func TestTheLastBackupIsPreparedBeforeTheClaimIsDeleted(t *testing.T) {
	l := provisioned(t)
	if l.run(); l.out.Children[final].Object != nil || l.status().KeepDeleted != "" {
		t.Fatalf("without keepDeleted: %+v", l.out.Children)
	}
	edit(t, l.in, placement, func(p *runtimev1.Placement) { p.Status.AtProvider.Tenant.KeepDeleted = "30d" })
	if l.run(); !l.awaitsOnlyTheClaim() || !l.out.Ready || l.status().KeepDeleted != "30d" {
		t.Fatalf("with keepDeleted: %+v, and %+v", l.out.Children, l.status())
	}
	l.in.Composite.SetAnnotations(map[string]string{names.AnnotationSkipFinalExport: "true"})
	if l.run(); l.out.Children[final].Object != nil || l.status().KeepDeleted != "" {
		t.Errorf("when it is skipped: %+v", l.out.Children)
	}
}

func TestARemovedComponentStaysUntilItIsExported(t *testing.T) {
	l := removing(t)
	if p, _ := l.out.Children[placement].Object.(*runtimev1.Placement); len(p.Spec.ForProvider.Request.Components) != 2 {
		t.Errorf("the component's share is given away while it runs: %+v", p.Spec.ForProvider.Request)
	}
	edit(t, l.in, final, func(f *backupv1.FinalExport) {
		f.SetConditions(xpv2.Condition{Type: xpv2.TypeReady, Status: "False", Reason: steading.ReasonExportFailed, Message: "no bucket"})
	})
	l.run().want(steading.EnvironmentRunning, true, placement, boundary, release, childOf("db"), childOf("cache"), final)
	if c := condition(l.out, steading.ConditionDeletionSaved); c.Reason != steading.ReasonExportFailed || !strings.Contains(l.status().Message, "db is waiting for a backup: no bucket") {
		t.Errorf("have %+v, and the message %q", c, l.status().Message)
	}
	if l.exported().run().wantEvent("DeletionSaved"); l.out.Children[childOf("db")].Object != nil || !l.awaitsOnlyTheClaim() {
		t.Errorf("children after the export: %+v", l.out.Children)
	}
}

func TestLaterComponentRemovalNeedsANewExport(t *testing.T) {
	l := removing(t).exported().setSpec(func(s *steading.EnvironmentSpec) { s.Components = nil }).run()
	if l.out.Children[childOf("cache")].Object == nil || l.awaitsOnlyTheClaim() {
		t.Errorf("cache is removed after an export that began before its last writes: %+v", l.out.Children)
	}
}

func TestAnOwnerMayRemoveWithoutTheExport(t *testing.T) {
	l := removing(t)
	l.in.Composite.SetAnnotations(map[string]string{names.AnnotationSkipFinalExport: "true"})
	if l.run(); l.out.Children[childOf("db")].Object != nil || l.out.Children[final].Object != nil {
		t.Errorf("children: %+v", l.out.Children)
	}
}

func TestAnExpiredEnvironmentIsStoppedUntilItIsExported(t *testing.T) {
	l := provisioned(t)
	edit(t, l.in, placement, func(p *runtimev1.Placement) {
		p.Status.AtProvider.Tenant.KeepDeleted, p.Status.AtProvider.Schedule = "30d", &steading.ScheduleStatus{State: steading.ScheduleExpired}
	})
	l.run()
	if r, ok := l.out.Children[release].Object.(*runtimev1.Release); !ok || r.Spec.ForProvider.Power != steading.PowerStopped || l.out.Children[boundary].Object == nil {
		t.Fatalf("children: %+v", l.out.Children)
	}
	l.exported().run().want(steading.EnvironmentExpired, true, placement).wantEvent("DeletionSaved")
	l.run().want(steading.EnvironmentExpired, true, placement)
}

func TestNoExportIsRequestedForATerminatingNamespace(t *testing.T) {
	l := provisioned(t)
	edit(t, l.in, placement, func(p *runtimev1.Placement) {
		p.Status.AtProvider.Tenant.KeepDeleted, p.Status.AtProvider.Schedule = "30d", &steading.ScheduleStatus{State: steading.ScheduleExpired}
	})
	edit(t, l.in, boundary, func(b *runtimev1.Boundary) { b.DeletionTimestamp = new(metav1.Now()) })
	l.run().want(steading.EnvironmentExpired, true, placement)
}
