package workload

import (
	"context"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/engine/ledger"
	"github.com/steading-dev/steading/providers/engine/node"
	"github.com/steading-dev/steading/providers/internal/framework"
)

func watches(mgr manager.Manager, engines *node.Engines) []source.Source {
	c := mgr.GetClient()
	onNode := func(_ context.Context, n client.Object) (all []reconcile.Request) {
		for _, w := range engines.Ledger.On(n.GetName()) {
			all = append(all, reconcile.Request{NamespacedName: w})
		}
		return all
	}
	turned := framework.Changed(func(before, now *v1alpha1.EngineNode) bool {
		return !before.GetCondition(steading.ConditionReachable).Equal(now.GetCondition(steading.ConditionReachable)) ||
			node.Reachable(before) != node.Reachable(now)
	})
	// wantsRoom selects the Workloads to reconcile when a group changes: those that are waiting to be placed in it. A group's status
	// changes whenever the usage of its nodes does, so this also covers freed capacity.
	wantsRoom := func(w *v1alpha1.Workload, g client.Object) bool {
		reason := w.GetCondition(xpv2.TypeReady).Reason
		return w.Spec.ForProvider.Group == g.GetName() && (reason == v1alpha1.ReasonUnplaced || reason == v1alpha1.ReasonGroupClosed)
	}
	// Release the reservation when the Workload is removed, instead of in Delete, which management policies may skip.
	release := func(_ context.Context, w client.Object) []reconcile.Request {
		engines.Ledger.Set(client.ObjectKeyFromObject(w), "", ledger.Amount{})
		return []reconcile.Request{{NamespacedName: client.ObjectKeyFromObject(w)}}
	}
	return []source.Source{
		&engines.Workloads,
		framework.Watch(mgr, &v1alpha1.EngineNode{}, onNode, predicate.Or[client.Object](predicate.GenerationChangedPredicate{}, turned)),
		framework.Watch(mgr, &v1alpha1.EngineGroup{}, framework.Matching(c, wantsRoom)),
		framework.Watch(mgr, &v1alpha1.Workload{}, release, framework.Gone()),
	}
}
