package days

import (
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

const (
	// pruneEvery is the interval between two checks for old events.
	pruneEvery = time.Hour
	// pruneAtOnce limits the deletions in one reconcile, so that the first pruning does not use up the API request rate of other
	// controllers.
	pruneAtOnce = 200
)

func (r *Reconciler) prune(ctx context.Context, s *sources) (reconcile.Result, error) {
	config := &v1alpha1.ClusterProviderConfig{}
	err := r.Client.Get(ctx, client.ObjectKey{Name: names.DefaultProviderConfig}, config)
	keep := config.Spec.KeepUsageEvents.Duration()
	if keep == 0 || len(s.events.Items) == 0 {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	old := s.prunable(r.Clock.Now().Add(-keep))
	for _, e := range old[:min(len(old), pruneAtOnce)] {
		if err := r.Client.Delete(ctx, e.DeepCopy()); client.IgnoreNotFound(err) != nil {
			return reconcile.Result{}, errors.Wrapf(err, "cannot prune usage event %s", e.Name)
		}
	}
	if len(old) > pruneAtOnce {
		return reconcile.Result{RequeueAfter: batchDelay}, nil
	}
	return reconcile.Result{RequeueAfter: pruneEvery}, nil
}

// prunable returns the events before a time that may be deleted, oldest first. It excludes the last Provisioned event of an existing
// environment, because the environment's Deleted event is derived from it. It also excludes that environment's other events of the same
// second, because deleting them would change how its usage is counted.
func (s *sources) prunable(before time.Time) (old []*v1alpha1.UsageEvent) {
	provisioned := map[types.UID]int64{}
	for i := range s.events.Items {
		if e := &s.events.Items[i].Spec; e.Transition == v1alpha1.TransitionProvisioned && s.living[e.Identity.UID] {
			provisioned[e.Identity.UID] = max(provisioned[e.Identity.UID], e.Time.Unix())
		}
	}
	for i := range s.events.Items {
		if e := &s.events.Items[i]; e.Spec.Time.Time.Before(before) && e.Spec.Time.Unix() != provisioned[e.Spec.Identity.UID] {
			old = append(old, e)
		}
	}
	slices.SortFunc(old, func(a, b *v1alpha1.UsageEvent) int { return a.Spec.Time.Compare(b.Spec.Time.Time) })
	return old
}
