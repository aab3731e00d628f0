// Package group reconciles EngineGroups: it sums the capacity and usage of their nodes, and pulls and prunes the nodes' images. Package
// workload places the workloads.
package group

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	utilcache "k8s.io/apimachinery/pkg/util/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/engine/ledger"
	"github.com/steading-dev/steading/providers/engine/node"
	"github.com/steading-dev/steading/providers/engine/pull"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// Setup adds the controller to the manager.
func Setup(mgr manager.Manager, o framework.Options, engines *node.Engines) error {
	c, pulled := mgr.GetClient(), &framework.Trigger{}
	kept := &images{client: c, engines: engines, pulls: pull.New(pulled.EnqueueKey), now: o.Clock.Now, unused: utilcache.NewExpiring()}
	return framework.Managed[*v1alpha1.EngineGroup]{
		Connect: func(ctx context.Context, _ *v1alpha1.EngineGroup) (framework.External[*v1alpha1.EngineGroup], error) {
			return &external{client: c, ledger: engines.Ledger, images: kept}, engines.Ledger.Load(ctx, c)
		},
		Watches: append(watches(mgr), pulled),
	}.Setup(mgr, o)
}

type external struct {
	framework.Requeue
	client client.Reader
	ledger *ledger.Ledger
	images *images

	workloads framework.Standing // the Workloads that block the group's deletion
}

func (e *external) Observe(ctx context.Context, g *v1alpha1.EngineGroup) (framework.State, error) {
	if meta.WasDeleted(g) {
		return e.observeDeleted(ctx, g)
	}
	active, err := node.Active(ctx, e.client, g.Name)
	if err != nil {
		return framework.Unknown, err
	}
	members := slices.Sorted(maps.Keys(active))
	var capacity ledger.Amount
	var problem error
	for _, name := range members {
		capacity = capacity.Plus(node.Capacity(active[name], g))
		problem = cmp.Or(problem, errors.Wrapf(e.images.keep(ctx, g, active[name]), "EngineNode %s", name))
	}
	g.Status.AtProvider = v1alpha1.EngineGroupObservation{
		Nodes: int32(len(members)), Capacity: capacity.Resources(), Usage: e.ledger.Usage(members...), //nolint:gosec // A count of objects fits into an int32.
	}
	e.RequeueAfter(min(pruneAfter(g), 10*time.Minute))
	switch {
	case len(members) == 0:
		framework.MarkNotReady(g, v1alpha1.ReasonNoNodes, "no node is ready and Active: set a node's availability to Active, or add "+g.Name+" to the groups of an EngineNode")
	case errors.Is(problem, pull.ErrInProgress):
		framework.MarkNotReady(g, v1alpha1.ReasonPulling, problem.Error())
	case problem != nil:
		e.RequeueAfter(10 * time.Second)
		framework.MarkNotReady(g, steading.ReasonImagePull, framework.Clean(problem).Error())
	default:
		framework.MarkReady(g)
	}
	return framework.Current, nil
}

func (e *external) observeDeleted(ctx context.Context, g *v1alpha1.EngineGroup) (framework.State, error) {
	all := &v1alpha1.WorkloadList{}
	if err := e.client.List(ctx, all, client.UnsafeDisableDeepCopy); err != nil {
		return framework.Unknown, errors.Wrap(err, "cannot list Workloads")
	}
	for _, w := range all.Items {
		if w.Spec.ForProvider.Group == g.Name && w.Status.AtProvider.Node != "" {
			e.workloads = append(e.workloads, w.Namespace+"/"+w.Name)
		}
	}
	if slices.Sort(e.workloads); len(e.workloads) == 0 {
		return framework.Missing, nil
	}
	return framework.Current, nil
}

// Apply is never called, because a group has no external resource.
func (*external) Apply(context.Context, *v1alpha1.EngineGroup) error { return nil }

func (e *external) Delete(_ context.Context, g *v1alpha1.EngineGroup) error {
	framework.MarkDeletionBlocked(g, steading.ReasonWaitingForDependents, "delete the group's Workloads first: "+e.workloads.String())
	return nil
}
