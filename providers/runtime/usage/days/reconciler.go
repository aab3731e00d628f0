package days

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/apis/usage"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// uncountedWindow is how long after its creation an event may still be uncounted, even if a UsageDay for a later day exists.
const uncountedWindow = time.Hour

// keepRunners is how long the usage sample of a CI runner is retained. After a crash, provider-forgejo tries to create the sample again,
// and must find that it already exists.
const keepRunners = time.Hour

// A Reconciler maintains the UsageDays for one tenant name at a time. That includes the UsageDays of deleted tenants that had the same
// name.
type Reconciler struct {
	Client client.Client
	// Uncached reads UsageDays. They are not cached, because a year of them would not fit into a cache and only the most recent are needed.
	Uncached client.Reader
	Clock    clock.PassiveClock
}

// sources holds the objects from which a tenant's UsageDays are computed. The objects belong to the cache, and must not be changed.
type sources struct {
	// tenant is nil if no Tenant currently has the name.
	tenant  *steading.Tenant
	events  v1alpha1.UsageEventList
	samples v1alpha1.UsageSampleList
	// living contains the UIDs of the composites that have a Placement.
	living map[types.UID]bool
}

// Reconcile updates a tenant's UsageDays. It deletes a sample or an event only after its UsageDay is written.
func (r *Reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	s, err := r.read(ctx, req.Name)
	if err != nil {
		return reconcile.Result{}, err
	}
	if err := r.count(ctx, req.Name, s); err != nil {
		return reconcile.Result{}, err
	}
	kept, err := r.deleteSamples(ctx, s)
	if err != nil {
		return reconcile.Result{}, err
	}
	next, err := r.prune(ctx, s)
	if kept && err == nil {
		next.RequeueAfter = cmp.Or(next.RequeueAfter, keepRunners)
	}
	return next, err
}

// deleteSamples deletes the samples, which have been counted, and reports whether it retained any.
func (r *Reconciler) deleteSamples(ctx context.Context, s *sources) (kept bool, _ error) {
	for i := range s.samples.Items {
		sample := &s.samples.Items[i]
		if sample.Spec.Runner != nil && r.Clock.Since(sample.CreationTimestamp.Time) < keepRunners {
			kept = true
			continue
		}
		if err := r.Client.Delete(ctx, sample.DeepCopy()); client.IgnoreNotFound(err) != nil {
			return kept, errors.Wrap(err, "cannot delete a usage sample that has already been counted")
		}
	}
	return kept, nil
}

func (r *Reconciler) read(ctx context.Context, tenant string) (*sources, error) {
	s, placements := &sources{living: map[types.UID]bool{}}, &v1alpha1.PlacementList{}
	// List events before Placements. An environment's Placement exists before its first event, so a listed event without a listed Placement
	// means a deleted environment.
	for _, list := range []client.ObjectList{&s.events, &s.samples, placements} {
		err := r.Client.List(ctx, list, client.InNamespace(names.SystemNamespace), client.MatchingLabels{names.LabelTenant: tenant}, client.UnsafeDisableDeepCopy)
		if err != nil {
			return nil, errors.Wrapf(err, "cannot read the usage of tenant %s", tenant)
		}
	}
	for i := range placements.Items {
		s.living[placements.Items[i].Spec.ForProvider.Identity.UID] = true
	}
	claim := &steading.Tenant{}
	err := r.Client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: tenant}, claim)
	if err == nil {
		s.tenant = claim
	}
	return s, errors.Wrapf(client.IgnoreNotFound(err), "cannot read tenant %s", tenant)
}

func (r *Reconciler) count(ctx context.Context, tenant string, s *sources) error {
	now := r.Clock.Now()
	since := s.uncountedSince(now)
	var copies dayList
	if s.tenant != nil {
		var err error
		copies, err = r.listDays(ctx, names.TenantNamespace(tenant), tenant, since)
		if err != nil {
			return err
		}
		since = copies.completeUntil(s.tenant.UID, since)
	}
	originals, err := r.listDays(ctx, names.SystemNamespace, tenant, since)
	if err != nil {
		return err
	}

	h := usage.NewHistory(tenant, s.tenant, since, originals.days)
	h.Count(s.events.Items)
	for i := range s.samples.Items {
		h.Sample(s.samples.Items[i].Spec)
	}
	h.CountRunners(s.samples.Items)
	h.End(now, func(composite types.UID) bool { return s.living[composite] })
	days := h.Days()

	if err := r.write(ctx, originals, days); err != nil || s.tenant == nil {
		return err
	}
	err = r.write(ctx, copies, slices.DeleteFunc(days, func(d v1alpha1.UsageDay) bool { return d.Spec.TenantUID != s.tenant.UID }))
	if namespaceGone(err) {
		return nil
	}
	return err
}

// uncountedSince returns the earliest time whose usage may be missing from the UsageDays. That time can be far in the past, because a
// recovery creates events whose times are months old.
func (s *sources) uncountedSince(now time.Time) time.Time {
	recently := now.Add(-uncountedWindow)
	since := recently
	for i := range s.events.Items {
		if e := &s.events.Items[i]; e.CreationTimestamp.After(recently) && e.Spec.Time.Time.Before(since) {
			since = e.Spec.Time.Time
		}
	}
	for i := range s.samples.Items {
		if at := s.samples.Items[i].Spec.Time.Time; at.Before(since) {
			since = at
		}
	}
	return since
}
