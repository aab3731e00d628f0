package framework

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/test/fakes/apiserver"
)

func TestOnlyResourcesDeletedWithTheirClaimWaitForTheLastBackup(t *testing.T) {
	id, deletedAt := v1alpha1.Identity{Tenant: "acme", Environment: "dev", UID: "composite"}, leaving().DeletionTimestamp
	export := func(composite string) client.Object {
		return &backupv1.FinalExport{ObjectMeta: metav1.ObjectMeta{
			Namespace: names.SystemNamespace, Name: "acme-dev", Labels: map[string]string{names.LabelComposite: composite},
		}}
	}
	for name, tc := range map[string]struct {
		given   []client.Object
		deleted *metav1.Time
		waits   bool
	}{
		"with its claim":            {[]client.Object{leaving(), export("composite")}, deletedAt, true},
		"the backup is made":        {[]client.Object{leaving()}, deletedAt, false},
		"a removed component":       {[]client.Object{living(), export("composite")}, deletedAt, false},
		"one that was removed then": {[]client.Object{leaving(), export("composite")}, new(metav1.NewTime(deletedAt.Add(-time.Second))), false},
		"another composite's":       {[]client.Object{leaving(), export("earlier")}, deletedAt, false},
		"the claim is gone":         {[]client.Object{export("composite")}, deletedAt, false},
	} {
		waits, err := AwaitsLastBackup(t.Context(), apiserver.New(t, tc.given...), &metav1.ObjectMeta{DeletionTimestamp: tc.deleted}, id, dev.ClaimReference)
		if waits != tc.waits || err != nil {
			t.Errorf("%s: got %t, %v", name, waits, err)
		}
	}
}

func TestAnObjectIsReconciledUntilTheLastBackupAndThenDeleted(t *testing.T) {
	clock := clocktesting.NewFakeClock(time.Now())
	b := managedBoundary("acme-dev", func(b *v1alpha1.Boundary) { b.DeletionTimestamp = Now(clock) })
	c, outside, spared := kube(t, interceptor.Funcs{}, b), &scripted{state: Differs}, true
	r := Managed[*v1alpha1.Boundary]{
		Connect: func(context.Context, *v1alpha1.Boundary) (External[*v1alpha1.Boundary], error) { return outside, nil },
		Spared:  func(context.Context, *v1alpha1.Boundary) (bool, error) { return spared, nil },
	}.Reconciler(c, Options{Log: logging.NewNopLogger(), Record: event.NewNopRecorder(), Poll: Poll{NotReady: time.Hour}, Clock: clock})
	for _, want := range []time.Duration{minSparedInterval, maxSparedInterval} {
		if next := must(r.Reconcile(t.Context(), Requests(b.Name)[0]))(t); next.RequeueAfter != want {
			t.Errorf("the next reconcile is in %s, want %s", next.RequeueAfter, want)
		}
		clock.Step(time.Hour)
	}
	if seen := boundaryNow(t, c, b).Status.AtProvider.Namespace; seen != "seen" {
		t.Errorf("its status has %q", seen)
	}
	spared = false
	must(r.Reconcile(t.Context(), Requests(b.Name)[0]))(t)
	if calls := strings.Join(outside.calls, " "); calls != "observe apply observe apply observe delete" {
		t.Errorf("the calls are %s", calls)
	}
}
