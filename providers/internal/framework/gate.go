package framework

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/definitions"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/crdcheck"
	"github.com/steading-dev/steading/providers/internal/ensure"
)

// A gate wraps every reconciler. It limits the provider's reconcile rate. It also pauses reconciles while a CRD that they write
// is missing or older than this build, because the API server would silently drop unknown fields.
type gate[T client.Object] struct {
	Controller[T]
	o      Options
	client client.Client
	kind   schema.GroupVersionKind
}

// Reconcile passes the request on if the definitions are current.
func (g gate[T]) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	if err := g.o.limiter.Wait(ctx); err != nil {
		return reconcile.Result{}, err
	}
	v, err := g.o.definitions.Result(ctx, g.kind.Kind)
	if err != nil {
		return reconcile.Result{}, err
	}
	objects, err := g.objects(ctx, req)
	if err != nil {
		return reconcile.Result{}, err
	}
	wrote := false
	for _, obj := range objects {
		changed, err := g.report(ctx, obj, v)
		if err != nil {
			return reconcile.Result{}, err
		}
		wrote = wrote || changed
	}
	switch {
	case v.Holds():
		return reconcile.Result{RequeueAfter: crdcheck.Recheck}, nil
	case wrote:
		return reconcile.Result{RequeueAfter: firstRetry}, nil // Requeue, so that the reconciler reads the updated object from the cache.
	default:
		return g.Reconciler.Reconcile(ctx, req)
	}
}

// objects returns the requested object, or with ByTenant all of the tenant's.
func (g gate[T]) objects(ctx context.Context, req reconcile.Request) ([]T, error) {
	if g.ByTenant {
		return list[T](ctx, g.client, g.kind, client.InNamespace(req.Namespace), client.MatchingLabels{names.LabelTenant: req.Name})
	}
	obj := create[T](g.client, g.kind)
	if err := g.client.Get(ctx, req.NamespacedName, obj); err != nil {
		return nil, errors.Wrapf(client.IgnoreNotFound(err), "cannot read %s %s", g.kind.Kind, req)
	}
	return []T{obj}, nil
}

// report writes the result of the CRD check into the condition DefinitionsCurrent. An object whose reconciles were never paused does not
// get the condition.
func (g gate[T]) report(ctx context.Context, obj T, v definitions.Verdict) (wrote bool, _ error) {
	status, ok := any(obj).(resource.Conditioned)
	if !ok {
		return false, nil
	}
	have, want := status.GetCondition(steading.ConditionDefinitionsCurrent), v.Condition()
	if !v.Holds() && have.Status != corev1.ConditionFalse {
		return false, nil
	}
	// The composition function does not run for a deleted claim, so update the claim's status here. Do so before writing the object's
	// condition, because that condition marks the report as done.
	if g.Claim != nil && g.Claim(obj).Name != "" && meta.WasDeleted(obj) {
		if err := g.o.Claims.reportDefinitions(ctx, g.Claim(obj), v); err != nil {
			return false, err
		}
	}
	if have.Equal(want) {
		return false, nil
	}
	want.LastTransitionTime = metav1.Now()
	status.SetConditions(want)
	if err := g.client.Status().Update(ctx, obj); err != nil {
		return false, errors.Wrapf(client.IgnoreNotFound(err), "cannot write the status of %s", ensure.Describe(obj))
	}
	if v.Holds() {
		g.o.Record.Event(obj, event.Warning(event.Reason(v.Reason), errors.New(v.Message)))
	}
	return true, nil
}
