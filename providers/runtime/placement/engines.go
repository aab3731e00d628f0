package placement

import (
	"cmp"
	"context"
	"slices"
	"sync/atomic"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"

	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// engines watches EngineNodes and Workloads once provider-engine is installed, which may be later or never.
type engines struct {
	// cached is true once both kinds can be read from the cache.
	cached atomic.Bool
}

func (e *engines) watch(mgr manager.Manager, log logging.Logger) source.Source {
	return optionalWatch{
		definition: "workloads." + enginev1.Group,
		lists:      []client.ObjectList{&enginev1.EngineNodeList{}, &enginev1.WorkloadList{}},
		start: func(ctx context.Context, q queue) error {
			e.cached.Store(true)
			composed := predicate.NewPredicateFuncs(func(o client.Object) bool { return o.GetNamespace() == names.SystemNamespace })
			return errors.Join(
				framework.Watch(mgr, &enginev1.EngineNode{}, framework.ToTenant, composed).Start(ctx, q),
				framework.Watch(mgr, &enginev1.Workload{}, framework.ToTenant, composed).Start(ctx, q),
			)
		},
	}.source(mgr, log)
}

// workloads returns the Workloads of environments, keyed by composite UID. The Workloads may be the cache's own objects and must not be
// modified.
func (e *engines) workloads(ctx context.Context, from client.Reader, of client.MatchingLabels) (map[types.UID]*enginev1.Workload, error) {
	all, l := map[types.UID]*enginev1.Workload{}, &enginev1.WorkloadList{}
	if !e.cached.Load() {
		return all, nil
	}
	err := from.List(ctx, l, client.InNamespace(names.SystemNamespace), of, client.UnsafeDisableDeepCopy)
	for i := range l.Items {
		if env := l.Items[i].Spec.ForProvider.Environment; env != nil {
			all[env.Identity.UID] = &l.Items[i]
		}
	}
	return all, errors.Wrap(err, "cannot list the workloads of environments")
}

// readMachines reads the tenant's EngineNodes and Workloads from the cache.
func (p *reconciliation) readMachines(ctx context.Context) (err error) {
	if !p.engines.cached.Load() {
		return nil
	}
	l, its := &enginev1.EngineNodeList{}, client.MatchingLabels{names.LabelTenant: p.tenant}
	if err := p.client.List(ctx, l, client.InNamespace(names.SystemNamespace), its); err != nil {
		return errors.Wrapf(err, "cannot list the machines of tenant %s", p.tenant)
	}
	p.nodes = slices.DeleteFunc(l.Items, func(n enginev1.EngineNode) bool { return n.Spec.ForProvider.Context == nil })
	slices.SortFunc(p.nodes, func(a, b enginev1.EngineNode) int { return cmp.Compare(a.Name, b.Name) })
	p.workloads, err = p.engines.workloads(ctx, p.client, its)
	return err
}
