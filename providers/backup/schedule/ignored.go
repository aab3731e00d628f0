package schedule

import (
	"cmp"
	"context"
	"errors"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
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

// SetupWarnings adds the controller that records an event on each Environment whose spec.backup.schedule is ignored. It reconciles by
// tenant name, including tenants without a BackupSchedule.
func SetupWarnings(mgr manager.Manager, o framework.Options) error {
	c := mgr.GetClient()
	warn := func(ctx context.Context, req reconcile.Request) (result reconcile.Result, _ error) {
		schedule, claims := &v1alpha1.BackupSchedule{}, &steading.EnvironmentList{}
		err := c.List(ctx, claims, client.InNamespace(names.TenantNamespace(req.Name)))
		if err := cmp.Or(err, client.IgnoreNotFound(c.Get(ctx, req.NamespacedName, schedule))); err != nil {
			return result, err
		}
		for _, e := range claims.Items {
			if why := whyIgnored(e, schedule); why != nil {
				claim := framework.EnvironmentClaim(runtimev1.ClaimReference{Namespace: e.Namespace, Name: e.Name})
				o.Claims.Event(ctx, claim, event.Warning(event.Reason(steading.ReasonScheduleRefused), why))
				result.RequeueAfter = o.Poll.Ready // Record the event again later, because events expire.
			}
		}
		return result, nil
	}
	scheduled := predicate.NewPredicateFuncs(func(obj client.Object) bool {
		e, ok := obj.(*steading.Environment)
		return ok && e.Spec.Backup.GetSchedule() != ""
	})
	return framework.Controller[*v1alpha1.BackupSchedule]{Name: "schedule-warnings", Reconciler: reconcile.Func(warn), Watches: []source.Source{
		framework.Watch(mgr, &steading.Environment{}, catalog.ToTenant, scheduled, predicate.GenerationChangedPredicate{}),
	}}.Setup(mgr, o)
}

// whyIgnored returns why an Environment's own schedule does not run, or nil. schedule is an empty object if the tenant has none.
func whyIgnored(e steading.Environment, schedule *v1alpha1.BackupSchedule) error {
	if e.Spec.Backup.GetSchedule() == "" {
		return nil
	}
	if schedule.Name == "" {
		return errors.New("spec.backup.schedule is ignored, and no backups are taken: ask an operator to set up backup storage")
	}
	if p := (plan{settings: schedule.Spec.ForProvider.Settings}); p.ownSchedule(e) == nil {
		return errors.New(p.problems[0].message)
	}
	return nil
}
