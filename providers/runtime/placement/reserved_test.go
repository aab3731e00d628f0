package placement

import (
	"context"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// capped returns the Boundary of environment "a", whose status shows that its quota has been updated to caps.
func capped(caps *steading.Resources, inUse *steading.Resources) *v1alpha1.Boundary {
	b := boundaryOf("a")
	b.Spec.ForProvider.Identity = placementOf("a").Spec.ForProvider.Identity
	b.Spec.ForProvider.Caps = *caps
	b.Status.AtProvider.Quota = &v1alpha1.CountedQuota{Generation: b.Generation, InUse: inUse}
	return b
}

func (w *world) become(b *v1alpha1.Boundary) {
	w.t.Helper()
	old := &v1alpha1.Boundary{}
	if w.get(old, b.Name) {
		b.ResourceVersion = old.ResourceVersion
		if err := w.kube.Update(context.Background(), b); err != nil {
			w.t.Fatal(err)
		}
		return
	}
	w.create(b)
}

func (w *world) refused(env string) bool {
	w.t.Helper()
	w.reconcile()
	return w.placement(env).Status.AtProvider.Refusal != nil
}

// This test follows a reservation from the lowering of a size to its release.
func TestAReservationIsReleasedOnceTheUsageFitsTheQuota(t *testing.T) {
	w := newWorld(t, homeOf(func(s *steading.TenantSpec) {
		s.Quota.Total, s.Quota.PerEnvironment = sizeOf("160", "1Ti", "72Gi"), sizeOf("16", "36Gi", "72Gi")
	}), placementOf("a", sized(storage("72Gi"))), capped(storage("72Gi"), nil))
	w.reconcile()
	w.ask("a", sized(storage("4Gi")))
	w.reconcile()
	w.create(placementOf("b", sized(storage("68Gi"))))

	old := capped(storage("4Gi"), nil)
	old.Generation++
	cases := []struct {
		reason string
		a      *v1alpha1.Boundary
		refuse bool
		used   string
	}{
		{"Its boundary has the caps from before.", capped(storage("72Gi"), nil), true, "72Gi"},
		{"Its boundary has the new caps, and the quota the old.", old, true, "72Gi"},
		{"Its boundary keeps room for a rollback.", capped(storage("64Gi"), nil), true, "64Gi"},
		{"The quota has the new caps, and more is in use.", capped(storage("4Gi"), sizeOf("0", "0", "60Gi")), true, "60Gi"},
		{"Less of it is in use.", capped(storage("4Gi"), sizeOf("0", "0", "5Gi")), true, "5Gi"},
		{"It all fits.", capped(storage("4Gi"), nil), false, "72Gi"},
	}
	for _, c := range cases {
		w.become(c.a)
		if have := w.refused("b"); have != c.refuse {
			t.Errorf("%s b is refused: %t, ledger %+v", c.reason, have, w.ledger().Entries)
		}
		w.clock.Step(reportEvery)
		w.reconcile()
		if u := w.home().Status.AtProvider.Usage.Storage.Projected; u.String() != c.used {
			t.Errorf("%s %s is in use, want %s", c.reason, u.String(), c.used)
		}
	}
}

// If a size is raised and immediately lowered again, the reservation must still be released. The Boundary never had the larger size, so it
// causes no event.
func TestAReservationIsReleasedAfterAnImmediateRevert(t *testing.T) {
	w := newWorld(t, homeOf(), placementOf("a", sized(storage("4Gi"))), capped(storage("4Gi"), nil))
	w.reconcile()
	w.ask("a", sized(storage("72Gi")))
	w.reconcile()
	w.clock.Step(reportEvery)
	w.ask("a", sized(storage("4Gi")))
	if r := w.reconcile(); w.ledger().Entries[0].Reserved == nil || r.RequeueAfter != requeueDelay {
		t.Errorf("looks again after %s, ledger %+v", r.RequeueAfter, w.ledger().Entries)
	}
	if r := w.reconcile(); w.ledger().Entries[0].Reserved != nil || r.RequeueAfter == requeueDelay {
		t.Errorf("looks again after %s, ledger %+v", r.RequeueAfter, w.ledger().Entries)
	}
}

// A reservation must not be released based on the cache, which may hold the Boundary from an earlier time when it had the same small size.
func TestReleaseIsNotReadFromTheCache(t *testing.T) {
	w := newWorld(t, homeOf(func(s *steading.TenantSpec) { s.Quota.Total = sizeOf("160", "1Ti", "72Gi") }), placementOf("a", sized(storage("72Gi"))))
	w.reconcile()
	w.ask("a", sized(storage("4Gi")))
	w.create(placementOf("b", sized(storage("68Gi"))))
	cached := newWorld(t, capped(storage("4Gi"), nil))
	w.r.client = splitReader{Client: w.kube, boundaries: cached.kube}
	w.become(capped(storage("72Gi"), nil))
	w.reconcile()
	if !w.refused("b") {
		t.Errorf("ledger %+v", w.ledger().Entries)
	}
}

// splitReader lists Boundaries from a different reader.
type splitReader struct {
	client.Client
	boundaries client.Client
}

func (s splitReader) List(ctx context.Context, l client.ObjectList, opts ...client.ListOption) error {
	if _, ok := l.(*v1alpha1.BoundaryList); ok {
		return s.boundaries.List(ctx, l, opts...)
	}
	return s.Client.List(ctx, l, opts...)
}

func TestACountedQuotaEnqueuesItsTenant(t *testing.T) {
	before, after := capped(storage("4Gi"), sizeOf("0", "0", "60Gi")), capped(storage("4Gi"), nil)
	if !quotaCounted().Update(event.UpdateEvent{ObjectOld: before, ObjectNew: after}) {
		t.Error("what is in use fits, and nobody is told")
	}
	if quotaCounted().Update(event.UpdateEvent{ObjectOld: after, ObjectNew: after.DeepCopy()}) {
		t.Error("nothing changed")
	}
}

func TestTheFirstQuotaStatusIsBatched(t *testing.T) {
	first := event.UpdateEvent{ObjectOld: &v1alpha1.Boundary{}, ObjectNew: capped(storage("4Gi"), nil)}
	if immediate, batched := quotaCounted().Update(first), quotaFirstCounted().Update(first); immediate || !batched {
		t.Errorf("got immediate=%t and batched=%t, want only a batched reconcile", immediate, batched)
	}
}
