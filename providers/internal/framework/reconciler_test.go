package framework

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	ctrlevent "sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// scripted is a fake External that returns preset results, and records its calls.
type scripted struct {
	Requeue
	state  State
	fails  string // the call that fails
	during func() // called during Observe
	calls  []string
}

func (s *scripted) call(name string) error {
	if s.calls = append(s.calls, name); name == s.fails {
		return errors.New("no answer after 31ms")
	}
	return nil
}

func (s *scripted) Observe(_ context.Context, b *v1alpha1.Boundary) (State, error) {
	if s.during != nil {
		s.during()
	}
	b.Status.AtProvider.Namespace = "seen"
	return s.state, s.call("observe")
}

func (s *scripted) Apply(context.Context, *v1alpha1.Boundary) error  { return s.call("apply") }
func (s *scripted) Delete(context.Context, *v1alpha1.Boundary) error { return s.call("delete") }

// reconciler returns a reconciler for s with three workers, of which a tenant gets one.
func (s *scripted) reconciler(c client.Client) reconcile.Reconciler {
	return Managed[*v1alpha1.Boundary]{
		Connect: func(context.Context, *v1alpha1.Boundary) (External[*v1alpha1.Boundary], error) { return s, nil },
		Share:   func(b *v1alpha1.Boundary) string { return b.Spec.ForProvider.Identity.Tenant },
	}.Reconciler(c, Options{Log: logging.NewNopLogger(), Record: event.NewNopRecorder(), Poll: Poll{NotReady: time.Hour}, MaxReconciles: 3})
}

func managedBoundary(name string, edits ...func(*v1alpha1.Boundary)) *v1alpha1.Boundary {
	b := using(&v1alpha1.Boundary{}, name, byDefault())
	b.UID, b.Finalizers = types.UID(name), []string{managed.FinalizerName}
	b.SetManagementPolicies(xpv2.ManagementPolicies{xpv2.ManagementActionAll})
	for _, edit := range edits {
		edit(b)
	}
	return b
}

func TestReconcile(t *testing.T) {
	type edits = []func(*v1alpha1.Boundary)
	deleted := func(b *v1alpha1.Boundary) { b.DeletionTimestamp = new(metav1.Now()) }
	needed := func(b *v1alpha1.Boundary) { b.Finalizers = append(b.Finalizers, "example.com/hold") }
	paused := func(b *v1alpha1.Boundary) { b.Annotations = map[string]string{"crossplane.io/paused": "true"} }
	onlyObserved := func(b *v1alpha1.Boundary) {
		b.SetManagementPolicies(xpv2.ManagementPolicies{xpv2.ManagementActionObserve})
	}
	poll, never, minute := reconcile.Result{RequeueAfter: time.Hour}, reconcile.Result{}, Requeue{delay: time.Minute}
	for name, tc := range map[string]struct {
		object  edits
		outside scripted
		calls   string
		synced  string // reason and message; "gone"; or empty if no status is written
		next    reconcile.Result
	}{
		"Missing":      {nil, scripted{state: Missing}, "observe apply", "ReconcileSuccess", backOff},
		"Differs":      {nil, scripted{state: Differs}, "observe apply", "ReconcileSuccess", poll},
		"Current":      {nil, scripted{state: Current}, "observe", "ReconcileSuccess", poll},
		"Unknown":      {nil, scripted{}, "observe", "", backOff},
		"Deadline":     {nil, scripted{state: Current, Requeue: minute}, "observe", "ReconcileSuccess", reconcile.Result{RequeueAfter: time.Minute}},
		"ApplyFails":   {nil, scripted{state: Differs, fails: "apply", Requeue: minute}, "observe apply", "ReconcileError update failed: no answer after <duration>", backOff},
		"Paused":       {edits{paused, deleted}, scripted{state: Missing}, "", "ReconcilePaused", never},
		"OnlyObserved": {edits{onlyObserved}, scripted{state: Differs}, "observe", "ReconcileSuccess", poll},
		"Orphaned":     {edits{onlyObserved, deleted}, scripted{state: Current}, "", "gone", never},
		"Deleting":     {edits{deleted}, scripted{state: Differs}, "observe delete", "ReconcileSuccess", backOff},
		"Deleted":      {edits{deleted}, scripted{state: Missing}, "observe", "gone", never},
		"MaybeDeleted": {edits{deleted}, scripted{state: Missing, fails: "observe"}, "observe", "ReconcileError observe failed: no answer after <duration>", backOff},
		"NotKnownYet":  {edits{deleted}, scripted{}, "observe", "", backOff},
		"StillNeeded":  {edits{deleted, needed}, scripted{state: Current}, "observe", "", backOff},
	} {
		t.Run(name, func(t *testing.T) {
			b, writes := managedBoundary("acme-dev", tc.object...), 0
			c := kube(t, interceptor.Funcs{SubResourceUpdate: counted(&writes)}, b)
			r := tc.outside.reconciler(c)
			next := must(r.Reconcile(t.Context(), Requests(b.Name)[0]))(t)
			synced := "gone"
			if err := c.Get(t.Context(), client.ObjectKeyFromObject(b), b); err == nil {
				s := b.GetCondition(xpv2.TypeSynced)
				synced = strings.TrimSpace(string(s.Reason) + " " + s.Message)
			}
			if calls := strings.Join(tc.outside.calls, " "); calls != tc.calls || synced != tc.synced || next != tc.next {
				t.Errorf("have %q, %q, %+v, want %q, %q, %+v", calls, synced, next, tc.calls, tc.synced, tc.next)
			}
			must(r.Reconcile(t.Context(), Requests(b.Name)[0]))(t)
			if writes > 1 || writes == 1 && tc.synced == "" {
				t.Errorf("two equal reconciles write status %d times", writes)
			}
		})
	}
}

func TestASilentReconcileStillWritesFailuresAndRecoveries(t *testing.T) {
	b, writes := managedBoundary("acme-dev", func(b *v1alpha1.Boundary) {
		b.Generation = 2
		b.SetConditions(xpv2.ReconcileSuccess().WithObservedGeneration(1))
	}), 0
	c, s := kube(t, interceptor.Funcs{SubResourceUpdate: counted(&writes)}, b), &scripted{state: Current, Requeue: Requeue{silent: true}}
	for want, fails := range []string{"", "observe", ""} {
		s.fails = fails
		must(s.reconciler(c).Reconcile(t.Context(), Requests(b.Name)[0]))(t)
		if behind := Behind(boundaryNow(t, c, b)); writes != want || behind != (want == 0) {
			t.Fatalf("reconcile %d: %d writes, and behind is %t", want+1, writes, behind)
		}
	}
}

// TestFinalizerAndUsageAreWrittenBeforeCreation checks that no external resource is created before the finalizer is set, so that a deletion
// cannot miss it.
func TestFinalizerAndUsageAreWrittenBeforeCreation(t *testing.T) {
	b := managedBoundary("acme-dev", func(b *v1alpha1.Boundary) { b.Finalizers = nil })
	c, usages := kube(t, interceptor.Funcs{}, b), &v1alpha1.ProviderConfigUsageList{}
	s := &scripted{during: func() { b, _ = boundaryNow(t, c, b), c.List(t.Context(), usages) }}
	must(s.reconciler(c).Reconcile(t.Context(), Requests(b.Name)[0]))(t)
	if !cmp.Equal(b.Finalizers, []string{managed.FinalizerName}) || len(usages.Items) != 1 {
		t.Errorf("finalizers %v, %d usages", b.Finalizers, len(usages.Items))
	}
}

// TestDeletionDoesNotCreateAProviderConfigUsage checks that a deletion creates no usage, which a terminating namespace would reject.
func TestDeletionDoesNotCreateAProviderConfigUsage(t *testing.T) {
	b := managedBoundary("acme-dev", func(b *v1alpha1.Boundary) { b.DeletionTimestamp = new(metav1.Now()) })
	c := kube(t, interceptor.Funcs{Create: func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error {
		return errors.New("namespace is being terminated")
	}}, b)
	must((&scripted{state: Missing}).reconciler(c).Reconcile(t.Context(), Requests(b.Name)[0]))(t)
	if err := c.Get(t.Context(), client.ObjectKeyFromObject(b), b); !kerrors.IsNotFound(err) {
		t.Errorf("it stays: %+v, %v", b.Status, err)
	}
}

func TestAStaleCacheIsWaitedFor(t *testing.T) {
	b := managedBoundary("acme-dev")
	c := kube(t, interceptor.Funcs{Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, obj client.Object, _ ...client.GetOption) error {
		if into, ok := obj.(*v1alpha1.Boundary); ok {
			b.DeepCopyInto(into)
			return nil
		}
		return c.Get(ctx, key, obj)
	}}, b)
	s := &scripted{state: Current}
	r := s.reconciler(c)
	must(r.Reconcile(t.Context(), Requests(b.Name)[0]))(t)
	if next := must(r.Reconcile(t.Context(), Requests(b.Name)[0]))(t); next.RequeueAfter != cacheLag || len(s.calls) != 1 {
		t.Errorf("calls %v, next %+v", s.calls, next)
	}
}

func TestASlowGroupLeavesWorkersForOthers(t *testing.T) {
	of := func(tenant string) func(*v1alpha1.Boundary) {
		return func(b *v1alpha1.Boundary) { b.Spec.ForProvider.Identity.Tenant = tenant }
	}
	s := &scripted{state: Current}
	r := s.reconciler(kube(t, interceptor.Funcs{},
		managedBoundary("slow-a", of("slow")), managedBoundary("slow-b", of("slow")), managedBoundary("acme-a", of("acme"))))
	runs := func(name string) bool { return must(r.Reconcile(t.Context(), Requests(name)[0]))(t) != backOff }
	s.during = func() {
		s.during = nil
		if runs("slow-b") || !runs("acme-a") {
			t.Error("the slow tenant gets a second worker, or the other none")
		}
	}
	if !runs("slow-a") || !runs("slow-b") {
		t.Error("the worker is not given back")
	}
}

func TestPoll(t *testing.T) {
	p := Poll{Ready: 10 * time.Minute, NotReady: 5 * time.Second}
	h := &v1alpha1.Home{}
	if have := p.After(IsReady(h)); have != 5*time.Second {
		t.Errorf("not ready: %s", have)
	}
	MarkReady(h)
	seen := map[time.Duration]bool{}
	for range 50 {
		d := p.After(IsReady(h))
		if d < 9*time.Minute || d > 11*time.Minute {
			t.Fatalf("ready: %s", d)
		}
		seen[d] = true
	}
	if len(seen) < 10 {
		t.Error("no jitter")
	}
}

func TestReadinessRecordsTheObservedGeneration(t *testing.T) {
	h := &v1alpha1.Home{ObjectMeta: metav1.ObjectMeta{Generation: 3}}
	MarkReady(h)
	if c := h.GetCondition(xpv2.TypeReady); c.ObservedGeneration != 3 || !IsReady(h) {
		t.Errorf("condition %+v", c)
	}
	MarkNotReady(h, "Because", "of this")
	if c := h.GetCondition(xpv2.TypeReady); c.ObservedGeneration != 3 || IsReady(h) || c.Reason != "Because" || c.Message != "of this" {
		t.Errorf("condition %+v", c)
	}
}

func TestOperatorDecided(t *testing.T) {
	claim := func(k, v string) client.Object {
		return &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{k: v}}}
	}
	p := Changed(operatorDecided)
	for _, a := range []string{names.AnnotationAbandon, names.AnnotationAdoptFrom} {
		if !p.Update(ctrlevent.UpdateEvent{ObjectOld: claim("", ""), ObjectNew: claim(a, "x")}) {
			t.Errorf("%s wakes nobody", a)
		}
	}
	if p.Update(ctrlevent.UpdateEvent{ObjectOld: claim("", ""), ObjectNew: claim("other", "x")}) {
		t.Error("any annotation wakes")
	}
}
