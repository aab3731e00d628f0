package finalexport

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/test/fakes/apiserver"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

// A world is the test fixture with the FinalExport of environment dev. The test itself finishes the exports.
type world struct {
	*testing.T
	api  *apiserver.Server
	line *lostwrites.Line
	mg   *v1alpha1.FinalExport

	claims client.Client
	events *record.FakeRecorder
}

func newWorld(t *testing.T, line *lostwrites.Line) *world {
	t.Helper()
	mg := &v1alpha1.FinalExport{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "acme-dev"}}
	mg.Spec.ForProvider = v1alpha1.FinalExportParameters{
		Identity: runtimev1.Identity{Tenant: "acme", Environment: "dev", UID: "composite"},
		Claim:    runtimev1.ClaimReference{Namespace: "tenant-acme", Name: "dev"}, KeepFor: "30d", Expired: true,
	}
	api := apiserver.New(t, mg)
	claims := fake.NewClientBuilder().WithScheme(api.Scheme()).WithObjects(emptyClaim()).WithStatusSubresource(emptyClaim()).Build()
	return &world{T: t, api: api, line: line, mg: mg, claims: claims, events: record.NewFakeRecorder(100)}
}

func (w *world) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

// after advances the clock, reconciles until nothing changes, and returns the exports, newest last.
func (w *world) after(d time.Duration) []v1alpha1.TenantExport {
	w.Helper()
	w.api.Clock.Step(d)
	c, key := w.line.Client(w.api), client.ObjectKeyFromObject(w.mg)
	connect := Connector(c, c, framework.Options{Claims: framework.NewClaimReporter(w.claims, w.claims, w.events), Clock: w.api.Clock})
	o := framework.Options{Log: logging.NewNopLogger(), Record: event.NewNopRecorder()}
	for range 4 {
		_, err := framework.Managed[*v1alpha1.FinalExport]{Connect: connect}.Reconciler(c, o).Reconcile(w.Context(), reconcile.Request{NamespacedName: key})
		if !w.line.Restart() {
			w.must(err)
		}
	}
	exports := &v1alpha1.TenantExportList{}
	w.must(client.IgnoreNotFound(w.api.Get(w.Context(), key, w.mg)))
	w.must(w.api.List(w.Context(), exports))
	return exports.Items
}

// report sets the progress of the newest export.
func (w *world) report(p v1alpha1.Progress) {
	w.Helper()
	all := w.after(0)
	if len(all) == 0 {
		w.Fatalf("there is no export: %+v", w.mg.Status)
	}
	export := &all[len(all)-1]
	p.CompletedAt = framework.Now(w.api.Clock)
	export.Status.Phase = p.Phase
	export.Status.Environments = []v1alpha1.EnvironmentExport{{Progress: p}}
	w.must(w.api.Status().Update(w.Context(), export))
	w.after(0)
}

func (w *world) wantCreated(n int) {
	w.Helper()
	if have := len(apiserver.Created[*v1alpha1.TenantExport](w.api)); have != n {
		w.Fatalf("%d exports were created, want %d", have, n)
	}
}

func TestDeletionWaitsForASuccessfulFinalExport(t *testing.T) {
	for want, p := range map[string]v1alpha1.Progress{
		"False Exporting: TenantExport dev-final-20270101-000000 is in progress": {Phase: v1alpha1.Running, Message: "12 MiB"},
		"False ExportFailed: no bucket":                                          {Phase: v1alpha1.Pending, Reason: steading.ReasonNoDestination, Message: "no bucket"},
		"False ExportFailed: TenantExport dev-final-20270101-000000 failed":      {Phase: v1alpha1.Failed},
		"True Available:  [dev-final-20270101-000000]":                           {Phase: v1alpha1.Complete},
		"True Available:  []":                                                    {Phase: v1alpha1.Skipped},
	} {
		w := newWorld(t, &lostwrites.Line{})
		w.report(p)
		ready := w.mg.GetCondition(xpv2.TypeReady)
		if have := fmt.Sprintf("%s %s: %s [%s]", ready.Status, ready.Reason, ready.Message, w.mg.Status.AtProvider.Export); !strings.HasPrefix(have, want) {
			t.Errorf("%s: %s, want %s", p.Phase, have, want)
		}
	}
}

func TestAFailedExportIsRetriedOnceDespiteLostWrites(t *testing.T) {
	lostwrites.EachWrite(t, func(t *testing.T, line *lostwrites.Line) {
		w := newWorld(t, line)
		w.report(v1alpha1.Progress{Phase: v1alpha1.Failed})
		w.after(firstRetry)
		w.report(v1alpha1.Progress{Phase: v1alpha1.Complete})
		left := w.after(lastRetry)
		w.wantCreated(2)
		if len(left) != 1 || left[0].Name != w.mg.Status.AtProvider.Export || !framework.IsReady(w.mg) {
			t.Fatalf("%d exports are left, and the FinalExport has %+v", len(left), w.mg.Status)
		}
		if s := left[0].Spec; s.KeepFor != "30d" || s.Trigger != v1alpha1.TriggerDeletion || fmt.Sprint(s.Environments) != "[dev]" {
			t.Errorf("the export has %+v", s)
		}
	})
}

func TestRetriesBackOffExponentially(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	for i, minutes := range []int{1, 1, 2, 4, 8, 16, 32, 64, 120, 120} {
		w.report(v1alpha1.Progress{Phase: v1alpha1.Failed})
		w.after(time.Duration(minutes)*time.Minute - time.Second)
		w.wantCreated(i + 1)
		w.after(time.Second)
		w.wantCreated(i + 2)
	}
}

func TestAFurtherRemovalNeedsItsOwnExport(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.report(v1alpha1.Progress{Phase: v1alpha1.Complete})
	w.mg.Generation++
	w.must(w.api.Update(t.Context(), w.mg))
	if left := w.after(time.Second); len(left) != 2 || framework.IsReady(w.mg) {
		t.Errorf("there are %d exports, and the FinalExport has %+v", len(left), w.mg.Status)
	}
}

func TestAnIncompleteBackupIsKeptWhenTheExportIsRetried(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.report(v1alpha1.Progress{Phase: v1alpha1.Failed})
	first := w.after(0)[0]
	first.Status.Environments[0].Defect = &v1alpha1.Defect{Reason: steading.ReasonVolumeLost}
	w.must(w.api.Status().Update(t.Context(), &first))
	w.after(lastRetry)
	w.wantCreated(1)
	if left := w.after(retryAfterVolumeLoss); len(left) != 2 || framework.IsReady(w.mg) {
		t.Errorf("there are %d exports, and the FinalExport has %+v", len(left), w.mg.Status)
	}
}
