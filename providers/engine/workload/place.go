package workload

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/ledger"
	"github.com/steading-dev/steading/providers/engine/node"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// retry is the requeue delay for changes that watches may miss.
const retry = 5 * time.Second

// recordReservation records a workload's reservation on its node.
func (e *external) recordReservation(w *v1alpha1.Workload, amount ledger.Amount) {
	seen := &w.Status.AtProvider
	if seen.Granted = nil; amount != (ledger.Amount{}) {
		seen.Granted = amount.Resources()
	}
	e.engines.Ledger.Set(client.ObjectKeyFromObject(w), seen.Node, amount)
}

// place assigns a workload to a node of its group.
func (e *external) place(ctx context.Context, w *v1alpha1.Workload) error {
	to, err := e.reserve(ctx, w)
	if err == nil {
		e.recordPlacement(w, to)
	}
	return err
}

// recordPlacement records a workload's node in its status, without creating the container. The next reconcile creates it, so that a crash
// cannot leave containers on two nodes.
func (e *external) recordPlacement(w *v1alpha1.Workload, on string) {
	w.Status.AtProvider = v1alpha1.WorkloadObservation{Node: on, Granted: w.Spec.ForProvider.Resources.DeepCopy()}
	framework.MarkNotReady(w, xpv2.ReasonCreating, "")
	e.RequeueNow()
}

// reserve reserves capacity on an active node of the workload's group, and returns the node's name.
func (e *external) reserve(ctx context.Context, w *v1alpha1.Workload) (string, error) {
	e.RequeueAfter(retry)
	g, err := e.groupOf(ctx, w)
	if err != nil {
		return "", err
	}
	tenant, ofTenant := w.Labels[names.LabelTenant], w.Namespace != names.SystemNamespace
	if ofTenant && !g.Spec.ForProvider.OpenTo.Admits(tenant, w.Namespace) {
		return "", waiting(v1alpha1.ReasonGroupClosed, "EngineGroup %s is not open to tenant %q in namespace %s: ask an operator to set the group's openTo field", g.Name, tenant, w.Namespace)
	}
	active, err := node.Active(ctx, e.client, g.Name)
	if err != nil {
		return "", err
	}
	capacities := map[string]ledger.Amount{}
	for name, n := range active {
		if !ofTenant || n.Spec.ForProvider.Firewalled {
			capacities[name] = node.Capacity(n, g)
		}
	}
	need := ledger.AmountOf(&w.Spec.ForProvider.Resources)
	switch to := e.engines.Ledger.Place(client.ObjectKeyFromObject(w), need, capacities); {
	case to != "":
		return to, nil
	case len(active) == 0:
		return "", waiting(v1alpha1.ReasonUnplaced, "EngineGroup %s has no node that is ready and Active: ask an operator to add or repair a node", g.Name)
	case len(capacities) == 0:
		return "", waiting(v1alpha1.ReasonUnplaced, `EngineGroup %s has no node for tenants: ask an operator to install the firewall on a node and set the node's field "firewalled"`, g.Name)
	default:
		return "", waiting(v1alpha1.ReasonUnplaced, "no node of EngineGroup %s has %s free: wait, request fewer resources, or have a node added", g.Name, need)
	}
}

func (e *external) groupOf(ctx context.Context, w *v1alpha1.Workload) (*v1alpha1.EngineGroup, error) {
	g, name := &v1alpha1.EngineGroup{}, w.Spec.ForProvider.Group
	err := e.client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: name}, g)
	if kerrors.IsNotFound(err) || meta.WasDeleted(g) {
		return nil, waiting(v1alpha1.ReasonGroupClosed, "EngineGroup %s does not exist, or is being deleted: use another group", name)
	}
	return g, errors.Wrap(err, "cannot read the EngineGroup")
}

// grant reserves the spec's resources on the workload's node, or the container's current resources if they are larger. If the node has no
// capacity for that, grant keeps the previously granted limits, and returns an error.
func (e *external) grant(ctx context.Context, w *v1alpha1.Workload) error {
	p, seen := w.Spec.ForProvider, w.Status.AtProvider
	held, need := ledger.AmountOf(seen.Granted), ledger.AmountOf(&p.Resources).Max(ledger.AmountOf(seen.Resources))
	if runCanceled(w) && e.have.State == engine.Stopped {
		need = ledger.Amount{}
	}
	if p.Group != "" && held.Max(need) != held {
		g, err := e.groupOf(ctx, w)
		if err == nil && e.engines.Ledger.Place(client.ObjectKeyFromObject(w), need, map[string]ledger.Amount{seen.Node: node.Capacity(&e.node, g)}) == "" {
			err = waiting(v1alpha1.ReasonUnplaced, "EngineNode %s has insufficient capacity for %s, so the workload keeps %s: request fewer resources, or free capacity on the node", seen.Node, need, held)
		}
		if err != nil {
			e.want.limits.MilliCPU, e.want.limits.Memory = held.MilliCPU, held.Memory
			e.RequeueAfter(retry)
			return err
		}
	}
	e.recordReservation(w, need)
	return nil
}

// movable reports whether a workload would lose no data and repeat no work on another node.
func (e *external) movable(w *v1alpha1.Workload) bool {
	if e.node.Status.AtProvider.Type == "virt" && w.Status.AtProvider.ID != "" {
		return false // A virtual machine keeps its data on its disk.
	}
	p := w.Spec.ForProvider
	return p.Group != "" && len(p.Volumes) == 0 && (p.Host == nil || len(p.Host.Mounts) == 0) && (!p.RunOnce || w.Status.AtProvider.ID == "")
}

func (e *external) draining(w *v1alpha1.Workload) bool {
	return e.node.Spec.ForProvider.Availability == v1alpha1.NodeDrain && e.movable(w)
}

// reserveElsewhere reserves capacity on another node for a workload that must leave its node. Until capacity is available, the workload
// keeps running where it is.
func (e *external) reserveElsewhere(ctx context.Context, w *v1alpha1.Workload) (to string) {
	if e.draining(w) && manages(w) {
		to, _ = e.reserve(ctx, w)
	}
	return to
}

func (e *external) move(ctx context.Context, w *v1alpha1.Workload) error {
	err := e.remove(ctx, w, engine.RemoveOptions{})
	if err == nil {
		e.recordPlacement(w, e.want.moveTo)
	}
	return err
}

// leaveGone handles a workload whose node's availability is Gone. It moves the workload to another node if possible. Otherwise it marks a
// RunOnce workload as exited, with the exit code -1 (the constant `lost`).
func (e *external) leaveGone(ctx context.Context, w *v1alpha1.Workload) error {
	switch {
	case e.movable(w):
		return e.place(ctx, w)
	case w.Spec.ForProvider.RunOnce:
		e.exited(w, lost, "EngineNode "+e.node.Name+" is gone")
		return nil
	default:
		return waiting(v1alpha1.ReasonNodeNotReady, "EngineNode %s is gone, and the workload cannot move: delete the Workload", e.node.Name)
	}
}

// manages reports whether the management policies let the provider change the node.
func manages(w *v1alpha1.Workload) bool {
	return !managed.NewManagementPoliciesResolver(true, w.GetManagementPolicies()).ShouldOnlyObserve()
}
