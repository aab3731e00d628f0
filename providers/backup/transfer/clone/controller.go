// Package clone implements the Origin controller. It restores the bundle that spec.from names into a new environment, while the composition
// function keeps the environment stopped.
package clone

import (
	"cmp"
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// Setup adds the controller.
func Setup(mgr manager.Manager, p *reconciliation.Platform) error {
	// waiting returns a watch on kind that enqueues the unfinished Origins whose label matches the changed object.
	waiting := func(kind client.Object, label string, value func(client.Object) string, when ...predicate.Predicate) source.Source {
		return framework.Watch(mgr, kind, framework.Matching(p.Client, func(o *v1alpha1.Origin, changed client.Object) bool {
			return !o.Status.AtProvider.Phase.Final() && o.Labels[label] == value(changed)
		}), when...)
	}
	return framework.Managed[*v1alpha1.Origin]{
		Claim:   func(o *v1alpha1.Origin) framework.Claim { return framework.EnvironmentClaim(o.Spec.ForProvider.Claim) },
		Connect: Connector(p),
		Watches: []source.Source{
			framework.Watch(mgr, &runtimev1.Task{}, framework.ToEnvironment),
			waiting(&runtimev1.Release{}, names.LabelComposite, func(o client.Object) string { return o.GetLabels()[names.LabelComposite] }),
			waiting(&steading.Environment{}, names.LabelEnvironment, client.Object.GetName, predicate.GenerationChangedPredicate{}),
			waiting(&steading.Tenant{}, names.LabelTenant, client.Object.GetName, predicate.AnnotationChangedPredicate{}),
			framework.Watch(mgr, &v1alpha1.TenantExport{}, framework.Matching(p.Client, awaitsExport)),
			framework.Watch(mgr, &v1alpha1.TenantExport{}, framework.Matching(p.Client, mayResolveGaps)),
			framework.Watch(mgr, &v1alpha1.TenantRestore{}, framework.Matching(p.Client, mayResolveGaps)),
			framework.Watch(mgr, &steading.Environment{}, framework.Matching(p.Client, mayResolveGaps), predicate.GenerationChangedPredicate{}),
			p.Readings.Finished(v1alpha1.OriginKind),
		},
	}.Setup(mgr, p.Options)
}

// awaitsExport reports whether an Origin starts from a TenantExport, and has not accepted its bundle yet.
func awaitsExport(o *v1alpha1.Origin, export client.Object) bool {
	p := o.Spec.ForProvider
	return o.Status.AtProvider.Bundle == "" && p.From.Export == export.GetName() && p.Claim.Namespace == export.GetNamespace()
}

// Connector returns the function that creates the external client for an Origin.
func Connector(p *reconciliation.Platform) func(context.Context, *v1alpha1.Origin) (framework.External[*v1alpha1.Origin], error) {
	return func(context.Context, *v1alpha1.Origin) (framework.External[*v1alpha1.Origin], error) {
		return &external{platform: p}, nil
	}
}

// external holds the state of one reconcile of an Origin.
type external struct {
	framework.Requeue
	platform *reconciliation.Platform
}

// Observe deletes the Task of an Origin that has finished or is deleted, and updates the gaps of a finished Origin.
func (e *external) Observe(ctx context.Context, mg *v1alpha1.Origin) (framework.State, error) {
	claim := mg.Spec.ForProvider.Claim
	state, held := framework.Current, ""
	switch {
	case meta.WasDeleted(mg):
		state = framework.Missing
	case mg.Status.AtProvider.Phase.Final() && !startsAgain(mg):
		mg.SetConditions(mg.GetCondition(xpv2.TypeReady).WithObservedGeneration(mg.Generation))
		if err := resolveGaps(ctx, e.platform, mg); err != nil {
			return framework.Unknown, err
		}
	default:
		state = framework.Differs
		held = claim.Name
	}
	return state, e.platform.DeleteTasks(ctx, v1alpha1.OriginKind, client.ObjectKey{Namespace: claim.Namespace, Name: mg.Name}, mg.UID, held)
}

// Apply runs the next step of the restore.
func (e *external) Apply(ctx context.Context, mg *v1alpha1.Origin) error {
	reopen(mg)
	p, before := &mg.Status.AtProvider, mg.Status.AtProvider.DeepCopy()
	c := clone{Run: e.platform.Start(mg, v1alpha1.OriginKind, mg.Spec.ForProvider.Claim, p), origin: mg}
	again := c.Advance(ctx, func(ctx context.Context) error { return c.retryRefusal(ctx, c.step(ctx)) })
	switch p.Phase {
	case v1alpha1.Complete:
		framework.MarkReady(mg)
	case v1alpha1.Failed:
		framework.MarkNotReady(mg, steading.ReasonRestoreFailed, p.Message)
	default:
		again = min(again, cmp.Or(limitProgress(before, p, c.Status.Now), again))
		framework.MarkNotReady(mg, cmp.Or(p.Reason, steading.ReasonRestoring), p.Message)
	}
	e.RequeueAfter(again)
	return nil
}

// Delete does nothing, because the data is deleted with the environment.
func (*external) Delete(context.Context, *v1alpha1.Origin) error { return nil }
