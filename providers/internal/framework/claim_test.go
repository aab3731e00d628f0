package framework

import (
	"context"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

var dev = EnvironmentClaim(v1alpha1.ClaimReference{Namespace: "tenant-acme", Name: "dev"})

// living returns a claim whose status Crossplane has written.
func living() *steading.Environment {
	e := &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "dev", UID: "claim"}}
	e.Status.Phase = steading.EnvironmentRunning
	e.Status.SetConditions(xpv2.Available(), xpv2.ReconcileSuccess())
	return e
}

func leaving() *steading.Environment {
	e := living()
	at := metav1.NewTime(time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC))
	e.DeletionTimestamp, e.Finalizers = &at, []string{"finalizer.apiextensions.crossplane.io"}
	return e
}

func reporter(t *testing.T, f interceptor.Funcs, objs ...client.Object) (*ClaimReporter, client.Client, chan string) {
	t.Helper()
	c := kube(t, f, objs...)
	rec := record.NewFakeRecorder(20)
	return NewClaimReporter(c, c, rec), c, rec.Events
}

func read(t *testing.T, c client.Client) *steading.Environment {
	t.Helper()
	e := &steading.Environment{}
	if err := c.Get(context.Background(), client.ObjectKey{Namespace: "tenant-acme", Name: "dev"}, e); err != nil {
		t.Fatal(err)
	}
	return e
}

func TestABlockerIsReportedOnADeletedClaim(t *testing.T) {
	r, c, events := reporter(t, interceptor.Funcs{}, leaving())
	ctx := context.Background()
	for range 3 {
		if err := r.Blocked(ctx, dev, steading.ReasonNamespaceBlocked, "held by 0a1b2c3d-1111-2222-3333-444455556666"); err != nil {
			t.Fatal(err)
		}
	}
	e := read(t, c)
	if b := e.Status.GetCondition(steading.ConditionDeletionBlocked); b.Status != corev1.ConditionTrue || b.Message != "held by <uid>" || b.Reason != steading.ReasonNamespaceBlocked {
		t.Errorf("condition %+v", b)
	}
	if e.Status.Phase != steading.EnvironmentDeletionBlocked || e.Status.Message != "held by <uid>" || e.Status.GetCondition(xpv2.TypeReady).Status != corev1.ConditionTrue {
		t.Errorf("status %+v", e.Status)
	}
	if len(events) != 1 || <-events != "Warning DeletionBlocked held by <uid>" {
		t.Errorf("%d events", len(events))
	}

	since := e.Status.GetCondition(steading.ConditionDeletionBlocked).LastTransitionTime
	if err := r.Blocked(ctx, dev, steading.ReasonNamespaceBlocked, "held by something else"); err != nil {
		t.Fatal(err)
	}
	if b := read(t, c).Status.GetCondition(steading.ConditionDeletionBlocked); b.Message != "held by something else" || !b.LastTransitionTime.Equal(&since) {
		t.Errorf("condition %+v", b)
	}
	if len(events) != 1 {
		t.Error("what is new was not said")
	}

	for range 2 {
		if err := r.Deleting(ctx, dev); err != nil {
			t.Fatal(err)
		}
	}
	e = read(t, c)
	if e.Status.Phase != steading.EnvironmentDeleting || e.Status.Message != "" || len(e.Status.Conditions) != 2 {
		t.Errorf("status %+v", e.Status)
	}
}

// TestRuntimeStatusIsRemovedFromADeletedClaim checks that runtime status is removed from a deleted claim, since nothing updates it any
// more.
func TestRuntimeStatusIsRemovedFromADeletedClaim(t *testing.T) {
	blocked := func(r *ClaimReporter, c Claim) error {
		return r.Blocked(t.Context(), c, steading.ReasonTargetUnreachable, "no answer")
	}
	status := func(m map[string]any, conditions ...string) map[string]any {
		all := []any{}
		for _, c := range conditions {
			all = append(all, map[string]any{"type": c, "status": "True", "reason": "Said", "lastTransitionTime": "2026-01-01T00:00:00Z"})
		}
		m["conditions"] = all
		return m
	}
	type args struct {
		kind   string
		status map[string]any
		say    func(*ClaimReporter, Claim) error
	}
	type want struct {
		fields     []string
		conditions []string
	}
	cases := map[string]struct {
		reason string
		args   args
		want   want
	}{
		"Environment": {
			reason: "Its release may be gone, or not; where it is and what it holds of the quota stays so.",
			args: args{steading.EnvironmentKind, status(map[string]any{
				"phase": "Running", "power": "Running", "namespace": "acme-dev", "deployedVersion": "1", "hostname": "mcp.acme-dev.example.com",
				"context": map[string]any{"name": "edge"}, "caps": map[string]any{"cpu": "8"}, "image": map[string]any{"ref": "a:1"}, "components": []any{map[string]any{"name": "db", "state": "Running"}},
			}, "Ready", "Synced", "Admitted", "Placed", "BoundaryReady", "Deployed", "ComponentsDeployed", "Exposed", "CertificateReady"), blocked},
			want: want{[]string{"caps", "conditions", "context", "deployedVersion", "message", "namespace", "phase"}, []string{"Ready", "Synced", "Admitted", "Placed", "DeletionBlocked"}},
		},
		"EnvironmentThatGoes": {
			reason: "What is not blocked says no more than what is.",
			args: args{steading.EnvironmentKind, status(map[string]any{"phase": "Running", "power": "Running"}, "Ready", "Deployed"), func(r *ClaimReporter, c Claim) error {
				return r.Leaving(t.Context(), c)
			}},
			want: want{[]string{"conditions", "phase"}, []string{"Ready"}},
		},
		"Context": {
			reason: "It cannot be both reachable and blocked because it is not.",
			args: args{steading.ContextKind, status(map[string]any{
				"phase": "Running", "version": "v1.35.4", "guarded": true, "environments": map[string]any{"used": int64(1), "free": int64(4)},
			}, "Ready", "Synced", "Reachable", "Guarded"), blocked},
			want: want{[]string{"conditions", "message", "phase", "version"}, []string{"Ready", "Synced", "DeletionBlocked"}},
		},
		"Tenant": {
			reason: "The environments that it waits for become fewer.",
			args: args{steading.TenantKind, status(map[string]any{
				"phase": "Ready", "namespace": "tenant-acme", "usage": map[string]any{}, "environments": map[string]any{"total": int64(2)},
			}, "Ready", "HomeReady"), blocked},
			want: want{[]string{"conditions", "message", "namespace", "phase"}, []string{"Ready", "DeletionBlocked"}},
		},
		"RunnerPool": {
			reason: "Its runners are stopped first, and the queue is not looked at any more; which ended stays so.",
			args: args{steading.RunnerPoolKind, status(map[string]any{
				"phase": "Ready", "waiting": int64(1), "available": int64(1), "active": int64(2), "live": int64(3), "minimum": int64(1),
				"consecutiveFailures": int64(1), "nextTryTime": "2026-01-01T00:00:00Z", "lastPoll": map[string]any{"outcome": "Succeeded"},
				"reasons": []any{"at maxRunners 2: 1 job waits"}, "recent": []any{map[string]any{"name": "acme-linux-7h2kq9xm"}},
			}, "Ready", "QueueWatched", "RunnersMade"), blocked},
			want: want{[]string{"conditions", "message", "phase", "recent"}, []string{"Ready", "DeletionBlocked"}},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			c := Claim{Kind: tc.args.kind, ClaimReference: dev.ClaimReference}
			u := &unstructured.Unstructured{Object: map[string]any{"status": tc.args.status}}
			u.SetGroupVersionKind(c.gvk())
			u.SetNamespace(c.Namespace)
			u.SetName(c.Name)
			u.SetDeletionTimestamp(leaving().DeletionTimestamp)
			u.SetFinalizers(leaving().Finalizers)
			r, server, _ := reporter(t, interceptor.Funcs{}, u)
			if err := tc.args.say(r, c); err != nil {
				t.Fatal(err)
			}
			if err := server.Get(t.Context(), c.key(), u); err != nil {
				t.Fatal(err)
			}
			said, err := statusOf(u)
			if err != nil {
				t.Fatal(err)
			}
			fields, _, err := unstructured.NestedMap(u.Object, "status")
			if err != nil {
				t.Fatal(err)
			}
			maps.DeleteFunc(fields, func(_ string, v any) bool { return v == int64(0) }) // Drop zeros: the fake stores typed claims, which never omit a number.
			have := want{fields: slices.Sorted(maps.Keys(fields))}
			for _, c := range said.Conditions {
				have.conditions = append(have.conditions, string(c.Type))
			}
			if diff := cmp.Diff(tc.want, have, cmp.AllowUnexported(want{})); diff != "" {
				t.Errorf("%s -want, +have:\n%s", tc.reason, diff)
			}
		})
	}
}

// TestAClaimStaysBlockedWhenAnotherResourceIsDeleted checks that a claim stays blocked when the deletion of another of its resources
// begins.
func TestAClaimStaysBlockedWhenAnotherResourceIsDeleted(t *testing.T) {
	r, c, _ := reporter(t, interceptor.Funcs{}, leaving())
	if err := r.Blocked(t.Context(), dev, steading.ReasonTargetUnreachable, "no answer"); err != nil {
		t.Fatal(err)
	}
	if err := r.Leaving(t.Context(), dev); err != nil {
		t.Fatal(err)
	}
	if e := read(t, c); e.Status.Phase != steading.EnvironmentDeletionBlocked || e.Status.Message != "no answer" {
		t.Errorf("status %+v", e.Status)
	}
}

func TestAClaimThatIsNotBeingDeletedKeepsItsStatus(t *testing.T) {
	r, c, events := reporter(t, interceptor.Funcs{}, living())
	before := read(t, c).ResourceVersion
	if err := r.Blocked(context.Background(), dev, steading.ReasonNamespaceBlocked, "held"); err != nil {
		t.Fatal(err)
	}
	if err := r.Deleting(context.Background(), dev); err != nil {
		t.Fatal(err)
	}
	if read(t, c).ResourceVersion != before {
		t.Error("the status was written")
	}
	if len(events) != 1 {
		t.Error("no event")
	}
}

func TestReportingToAMissingClaimSucceeds(t *testing.T) {
	r, _, events := reporter(t, interceptor.Funcs{})
	ctx := context.Background()
	if err := r.Blocked(ctx, dev, steading.ReasonNamespaceBlocked, "held"); err != nil {
		t.Error(err)
	}
	if err := r.Deleting(ctx, dev); err != nil {
		t.Error(err)
	}
	r.Event(ctx, dev, event.Normal("Done", "done"))
	if ok, err := r.Abandoned(ctx, dev, "uid"); ok || err != nil {
		t.Errorf("%t, %v", ok, err)
	}
	if len(events) != 0 {
		t.Error("an event without a claim")
	}
}

func TestStatusSurvivesAnotherWriter(t *testing.T) {
	conflicts := 2
	r, c, _ := reporter(t, interceptor.Funcs{
		SubResourceUpdate: func(ctx context.Context, c client.Client, sub string, o client.Object, opts ...client.SubResourceUpdateOption) error {
			if conflicts > 0 {
				conflicts--
				return kerrors.NewConflict(schema.GroupResource{Resource: "environments"}, o.GetName(), nil)
			}
			return c.SubResource(sub).Update(ctx, o, opts...)
		},
	}, leaving())
	if err := r.Deleting(context.Background(), dev); err != nil {
		t.Fatal(err)
	}
	if read(t, c).Status.Phase != steading.EnvironmentDeleting {
		t.Error("not written")
	}
}

func TestOperatorsAnnotations(t *testing.T) {
	cases := map[string]struct {
		reason      string
		annotations map[string]string
		adopt       string
		abandoned   bool
	}{
		"None":         {"Without annotations nothing is let go.", nil, "", false},
		"Adopt":        {"Adoption names the old composite.", map[string]string{names.AnnotationAdoptFrom: "old"}, "old", false},
		"Abandon":      {"Abandoning names the composite.", map[string]string{names.AnnotationAbandon: "xr"}, "", true},
		"AbandonOther": {"An annotation that was copied from another claim abandons nothing.", map[string]string{names.AnnotationAbandon: "other"}, "", false},
		"AbandonEmpty": {"Nor does an empty one.", map[string]string{names.AnnotationAbandon: ""}, "", false},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			e := living()
			e.Annotations = tc.annotations
			r, _, _ := reporter(t, interceptor.Funcs{}, e)
			adopt, err := r.AdoptFrom(context.Background(), dev)
			if err != nil || adopt != tc.adopt {
				t.Errorf("%s: adopt from %q, %v", tc.reason, adopt, err)
			}
			abandoned, err := r.Abandoned(context.Background(), dev, "xr")
			if err != nil || abandoned != tc.abandoned {
				t.Errorf("%s: abandoned %t, %v", tc.reason, abandoned, err)
			}
		})
	}
}

func TestEventsAreRecordedOnARunnerPoolClaim(t *testing.T) {
	pool := &steading.RunnerPool{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "linux"}}
	r, _, events := reporter(t, interceptor.Funcs{}, pool)
	r.Event(context.Background(), RunnerPoolClaim(v1alpha1.ClaimReference{Namespace: "tenant-acme", Name: "linux"}),
		event.Event{Type: event.TypeNormal, Reason: "RunnerConsumed", Message: "runner acme-linux-0a1b2c3d took its job"})
	select {
	case <-events:
	default:
		t.Error("no event was recorded on the claim")
	}
}
