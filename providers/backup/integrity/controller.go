package integrity

import (
	"cmp"
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// interval is the longest time between two reviews of a tenant's exports.
const interval = time.Hour

// Setup adds the controller. Its requests name tenants. It is also triggered by any operation that may have encountered a lost bundle.
func Setup(mgr manager.Manager, o framework.Options, catalogs *catalog.Catalogs) error {
	byName := func(_ context.Context, obj client.Object) []reconcile.Request {
		return framework.Requests(obj.GetName())
	}
	return framework.Controller[*v1alpha1.BackupSchedule]{Name: "review", Reconciler: Reconciler(catalogs), Watches: []source.Source{
		framework.Watch(mgr, &runtimev1.Home{}, byName, predicate.GenerationChangedPredicate{}),
		framework.Watch(mgr, &v1alpha1.TenantExport{}, catalog.ToTenant, framework.Changed(func(before, now *v1alpha1.TenantExport) bool {
			const requested = meta.AnnotationKeyReconcileRequestedAt
			return now.Spec.Trigger == v1alpha1.TriggerFound && before.Status.Phase == "" || now.Annotations[requested] != before.Annotations[requested]
		})),
		framework.Watch(mgr, &v1alpha1.TenantRestore{}, catalog.ToTenant, framework.Changed(func(before, now *v1alpha1.TenantRestore) bool {
			return now.Status.Phase.Final() && !before.Status.Phase.Final()
		})),
		framework.Watch(mgr, &v1alpha1.Origin{}, framework.ToTenant, framework.Changed(func(before, now *v1alpha1.Origin) bool {
			was, is := before.Status.AtProvider, now.Status.AtProvider
			return is.Bundle != was.Bundle || is.Reason == steading.ReasonBundleRefused && is.Message != was.Message
		})),
		framework.Watch(mgr, &v1alpha1.BundleRequest{}, catalog.ToTenant, framework.Changed(func(_, now *v1alpha1.BundleRequest) bool {
			return now.Status.Phase == v1alpha1.Failed
		})),
	}}.Setup(mgr, o)
}

// Reconciler reviews all exports of one tenant.
func Reconciler(catalogs *catalog.Catalogs) reconcile.Func {
	return func(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
		ctx, cancel := context.WithTimeout(ctx, 10*time.Minute)
		defer cancel()
		api, home, exports := catalogs.Client, &runtimev1.Home{}, &v1alpha1.TenantExportList{}
		err := cmp.Or(
			api.Get(ctx, req.NamespacedName, home),
			api.Get(ctx, client.ObjectKey{Name: names.DefaultProviderConfig}, &v1alpha1.ClusterProviderConfig{}),
			api.List(ctx, exports, client.InNamespace(names.TenantNamespace(req.Name))),
		)
		if err != nil || meta.WasDeleted(home) {
			return reconcile.Result{}, client.IgnoreNotFound(err)
		}
		if len(exports.Items) == 0 {
			return reconcile.Result{RequeueAfter: interval}, nil
		}
		c, err := catalogs.Open(ctx, req.Name)
		if err == nil {
			err = Exports(ctx, api, c, exports.Items)
		}
		if err != nil {
			return errors.SilentlyRequeueOnConflict(reconcile.Result{}, err)
		}
		return reconcile.Result{RequeueAfter: interval}, nil
	}
}
