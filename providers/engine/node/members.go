package node

import (
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/engine/ledger"
)

// Reachable reports whether a node responded to the last check, at its current endpoint.
func Reachable(n *v1alpha1.EngineNode) bool {
	return n.GetCondition(steading.ConditionReachable).Status == corev1.ConditionTrue && n.Spec.ForProvider.Availability != v1alpha1.NodeGone && !unverified(n)
}

// Active returns the nodes of a group that accept workloads, by name. They are the cache's own objects, and must not be modified.
func Active(ctx context.Context, r client.Reader, group string) (map[string]*v1alpha1.EngineNode, error) {
	all, active := &v1alpha1.EngineNodeList{}, map[string]*v1alpha1.EngineNode{}
	err := r.List(ctx, all, client.InNamespace(names.SystemNamespace), client.UnsafeDisableDeepCopy)
	for i := range all.Items {
		n := &all.Items[i]
		if p := n.Spec.ForProvider; slices.Contains(p.Groups, group) && p.Availability == v1alpha1.NodeActive && Reachable(n) && !meta.WasDeleted(n) {
			active[n.Name] = n
		}
	}
	return active, errors.Wrap(err, "cannot list EngineNodes")
}

// Capacity returns the resources of a node that a group may grant.
func Capacity(n *v1alpha1.EngineNode, g *v1alpha1.EngineGroup) ledger.Amount {
	seen, p := n.Status.AtProvider, g.Spec.ForProvider
	memory := ptr.Deref(seen.Memory, resource.Quantity{})
	return ledger.Amount{MilliCPU: seen.CPUs * 10 * int64(p.CPUPercent), Memory: memory.Value() * int64(p.MemoryPercent) / 100}
}
