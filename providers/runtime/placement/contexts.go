package placement

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/admission"
)

// readClusters lists the tenant's Clusters, uncached. It runs after the Placements are read.
func (p *reconciliation) readClusters(ctx context.Context) error {
	l := &v1alpha1.ClusterList{}
	err := p.reader.List(ctx, l, client.InNamespace(names.SystemNamespace), client.MatchingLabels{names.LabelTenant: p.tenant})
	p.clusters = l.Items
	return errors.Wrapf(err, "cannot list the clusters of tenant %s", p.tenant)
}

// contexts returns the tenant's clusters and the platform's cluster.
func (p *reconciliation) contexts(config *v1alpha1.ProviderConfigSpec) []admission.Context {
	all := make([]admission.Context, 0, len(p.clusters)+1)
	for i := range p.clusters {
		all = append(all, contextOf(&p.clusters[i]))
	}
	return append(all, platformOf(config))
}

func contextOf(c *v1alpha1.Cluster) admission.Context {
	p := c.Spec.ForProvider
	at := admission.Context{Name: p.Context, Drain: p.Drain, Max: &p.MaxEnvironments, Problem: problemOf(c)}
	if p.Ingress != nil && p.Zone != "" {
		at.Exposure = &v1alpha1.Exposure{Zone: p.Zone, Ingress: *p.Ingress}
	}
	return at
}

func machineOf(n *enginev1.EngineNode) admission.Context {
	c := n.Spec.ForProvider.Context
	at := admission.Context{Name: c.Claim.Name, Drain: c.Drain, Max: &c.MaxEnvironments, Problem: problemOf(n)}
	if seen := n.Status.AtProvider; seen.CPUs > 0 && seen.Memory != nil && seen.Memory.Sign() > 0 {
		at.Size = &steading.Resources{Memory: *seen.Memory}
		at.Size.CPU.Set(seen.CPUs)
	}
	return at
}

// problemOf returns the reason why a context is not running, or "".
func problemOf(mg resource.Managed) string {
	switch ready := mg.GetCondition(xpv2.TypeReady); {
	case meta.WasDeleted(mg):
		return string(steading.ContextDeleting)
	case ready.Status == corev1.ConditionTrue:
		return ""
	case ready.Reason == "" || ready.Reason == xpv2.ReasonCreating:
		return string(steading.ContextPending)
	default:
		return string(ready.Reason)
	}
}

func platformOf(config *v1alpha1.ProviderConfigSpec) admission.Context {
	c := admission.Context{Name: steading.PlatformContext}
	if config != nil && config.PlatformCluster != nil {
		c.Max, c.Exposure = config.PlatformCluster.MaxEnvironments, config.PlatformCluster.Exposure
	}
	return c
}

// exposure returns the granted context's exposure settings, or nil.
func (p *reconciliation) exposure(g *v1alpha1.Grant) *v1alpha1.Exposure {
	if g == nil || g.Context == "" {
		return nil
	}
	for _, c := range p.state.Contexts {
		if c.Name == g.Context {
			return c.Exposure.DeepCopy()
		}
	}
	return nil
}

// outageOf returns why the platform cannot reach a Cluster, or nil.
func outageOf(c *v1alpha1.Cluster) *steading.ContextOutage {
	ready := c.GetCondition(xpv2.TypeReady)
	if ready.Status != corev1.ConditionFalse || ready.Reason == xpv2.ReasonCreating || ready.Reason == xpv2.ReasonDeleting {
		return nil
	}
	return &steading.ContextOutage{Reason: string(ready.Reason), Message: ready.Message, Since: ready.LastTransitionTime}
}

// outage returns the outage of the granted context, or nil. It keeps the start of the outage that was reported before, because the time of
// a condition changes with its message.
func (p *reconciliation) outage(g *v1alpha1.Grant, before *steading.ContextOutage) *steading.ContextOutage {
	i := slices.IndexFunc(p.clusters, func(c v1alpha1.Cluster) bool { return g != nil && c.Spec.ForProvider.Context == g.Context })
	if i < 0 {
		return nil
	}
	now := outageOf(&p.clusters[i])
	if now != nil && before != nil {
		now.Since = before.Since
	}
	return now
}

// staleUsage returns the current usage of each Cluster and EngineNode whose status is outdated. The usage includes environments that are
// being deleted.
func (p *reconciliation) staleUsage() map[client.Object]steading.ContextUse {
	used := map[string]int32{}
	for _, d := range p.decisions {
		if d.Granted != nil && d.Granted.Grant.Builder == nil {
			used[d.Granted.Grant.Context]++
		}
	}
	staleUsage := map[client.Object]steading.ContextUse{}
	compare := func(o client.Object, c admission.Context, told *steading.ContextUse) {
		if use := (steading.ContextUse{Used: used[c.Name], Free: max(0, *c.Max-used[c.Name])}); told == nil || *told != use {
			staleUsage[o] = use
		}
	}
	for i := range p.clusters {
		compare(&p.clusters[i], contextOf(&p.clusters[i]), p.clusters[i].Status.AtProvider.Environments)
	}
	for i := range p.nodes {
		compare(&p.nodes[i], machineOf(&p.nodes[i]), p.nodes[i].Status.AtProvider.Environments)
	}
	return staleUsage
}

// reportToContexts patches the usage into each context's status.
func (p *reconciliation) reportToContexts(ctx context.Context, staleUsage map[client.Object]steading.ContextUse) error {
	for c, use := range staleUsage {
		patch, err := json.Marshal(map[string]any{"status": map[string]any{"atProvider": map[string]any{"environments": use}}})
		if err != nil {
			return errors.Wrap(err, "cannot encode the context's usage")
		}
		if err := p.client.Status().Patch(ctx, c, client.RawPatch(types.MergePatchType, patch)); client.IgnoreNotFound(err) != nil {
			return errors.Wrapf(err, "cannot update the status of context %s", c.GetName())
		}
	}
	return nil
}

// contextChanged selects changes to a Cluster's spec, readiness or deletion.
func contextChanged() predicate.Predicate {
	return predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		before, ok1 := e.ObjectOld.(*v1alpha1.Cluster)
		after, ok2 := e.ObjectNew.(*v1alpha1.Cluster)
		return ok1 && ok2 && (before.Generation != after.Generation || !equality.Semantic.DeepEqual(contextOf(before), contextOf(after)) ||
			!equality.Semantic.DeepEqual(outageOf(before), outageOf(after)))
	}}
}
