// Package schedule implements a tenant's spec.backup: it creates a TenantExport for each environment that is due, deletes expired bundles,
// rehearses restores, and reports the status of the backups. Due backups are computed from the existing TenantExports.
package schedule

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/backupdefaults"
	"github.com/steading-dev/steading/internal/disposable"
	"github.com/steading-dev/steading/internal/retention"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/integrity"
	"github.com/steading-dev/steading/providers/backup/storespace"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// Setup adds the controller of BackupSchedules.
func Setup(mgr manager.Manager, o framework.Options, catalogs *catalog.Catalogs, store *storespace.Monitor) error {
	return framework.Managed[*v1alpha1.BackupSchedule]{
		Claim: func(mg *v1alpha1.BackupSchedule) framework.Claim {
			return framework.TenantClaim(mg.Spec.ForProvider.Claim)
		},
		Connect: Connector(mgr.GetClient(), o, catalogs, store),
		Watches: []source.Source{
			&store.Changes,
			framework.Watch(mgr, &v1alpha1.TenantExport{}, catalog.ToTenant, predicate.Or(framework.Gone(), framework.Changed(func(_, now *v1alpha1.TenantExport) bool {
				return now.Status.Phase.Final()
			}))),
			framework.Watch(mgr, &steading.Environment{}, catalog.ToTenant, predicate.Or(framework.Gone(), framework.Changed(affectsPlan))),
			framework.Watch(mgr, &v1alpha1.Origin{}, framework.ToTenant, predicate.Or(framework.Gone(), framework.Changed(func(before, now *v1alpha1.Origin) bool {
				return now.Status.AtProvider.Phase.Final() && !before.Status.AtProvider.Phase.Final()
			}))),
			framework.Watch(mgr, &v1alpha1.TenantRestore{}, catalog.ToTenant, predicate.Or(framework.Gone(), framework.Changed(func(before, now *v1alpha1.TenantRestore) bool {
				return now.Status.Phase.Final() && !before.Status.Phase.Final()
			}))),
		},
	}.Setup(mgr, o)
}

// affectsPlan reports whether an update of an Environment may change which backups are due, or what is reported about them.
func affectsPlan(before, now *steading.Environment) bool {
	changed := func(t xpv2.ConditionType) bool {
		return before.Status.GetCondition(t).Reason != now.Status.GetCondition(t).Reason
	}
	return !equality.Semantic.DeepEqual(before.Spec.Backup, now.Spec.Backup) ||
		meta.WasDeleted(before) != meta.WasDeleted(now) || disposable.Is(before) != disposable.Is(now) ||
		before.Status.Power != now.Status.Power || before.Status.DefaultBackupsSkipped != now.Status.DefaultBackupsSkipped ||
		changed(steading.ConditionRestored) || changed(steading.ConditionDataKept)
}

// Connector returns the function that creates the external client for a BackupSchedule.
func Connector(c client.Client, o framework.Options, catalogs *catalog.Catalogs, store *storespace.Monitor) func(context.Context, *v1alpha1.BackupSchedule) (framework.External[*v1alpha1.BackupSchedule], error) {
	return func(context.Context, *v1alpha1.BackupSchedule) (framework.External[*v1alpha1.BackupSchedule], error) {
		return &external{o: o, client: c, catalogs: catalogs, store: store}, nil
	}
}

// external holds one tenant's exports during one reconcile.
type external struct {
	framework.Requeue
	o        framework.Options
	client   client.Client
	catalogs *catalog.Catalogs
	store    *storespace.Monitor

	tenant  retention.Tenant
	catalog *catalog.Catalog
	exports []v1alpha1.TenantExport
	// deciding lists the bundles on which it depends that retention deletes an export. It is empty if retention deletes none.
	deciding []string
	plan     plan
}

// Observe computes which backups are due or expired, and reports the state of the tenant's backups in the status.
func (e *external) Observe(ctx context.Context, mg *v1alpha1.BackupSchedule) (framework.State, error) {
	tenant, p := mg.Spec.ForProvider.Identity.Tenant, &e.plan
	if meta.WasDeleted(mg) {
		forget(tenant)
		return framework.Missing, nil
	}
	claims, exports, in := &steading.EnvironmentList{}, &v1alpha1.TenantExportList{}, client.InNamespace(names.TenantNamespace(tenant))
	if err := cmp.Or(e.client.List(ctx, claims, in), e.client.List(ctx, exports, in)); err != nil {
		return framework.Unknown, err
	}
	claims.Items = slices.DeleteFunc(claims.Items, func(c steading.Environment) bool { return c.Spec.Builder != nil }) // Skip builders: they hold only caches.
	p.settings, p.since, p.now = mg.Spec.ForProvider.Settings, mg.CreationTimestamp.Time, e.o.Clock.Now()
	if err := e.applyDefaults(ctx, mg); err != nil {
		return framework.Unknown, err
	}
	e.exports = exports.Items
	again := e.o.Poll.Ready
	if err := e.open(ctx, tenant); err != nil {
		p.problem(steading.ReasonNoDestination, "%v", framework.Clean(err))
		again = 30 * time.Second
	}
	p.decide(slices.DeleteFunc(slices.Clone(claims.Items), func(c steading.Environment) bool { return mg.Status.AtProvider.IsScratch(c.Name) }), recordsOf(e.exports))
	p.rehearse(&mg.Status.AtProvider, claims.Items)
	// This decision trusts the TenantExports. Apply decides again with the bucket.
	e.tenant = retention.Tenant{Name: tenant, UID: mg.Spec.ForProvider.Identity.UID, NoOwnSchedule: !backupdefaults.HasOwnSchedule(&p.settings)}
	state, err := catalog.RetentionState(ctx, e.client, e.tenant, e.exports, p.now)
	if err != nil {
		return framework.Unknown, err
	}
	candidates, shrunk := unselected(p.settings, state)
	gone := state.Decide(retention.Rotation, candidates).Delete
	e.deciding = decidingBundles(state, gone)
	reported := p.reportLosses(claims.Items, state, shrunk)
	p.warnOfSpace(e.store.Warning(ctx, tenant))
	nextDelay := p.reportDelays(state, candidates)
	p.report(mg)
	p.measure(tenant, reported)
	for _, next := range []time.Time{p.next, p.nextRehearsal, nextDelay} {
		if !next.IsZero() {
			again = min(again, next.Sub(p.now))
		}
	}
	e.RequeueAfter(again)
	return framework.CurrentIf(len(p.due)+len(gone) == 0), nil
}

// applyDefaults records when the defaults began to apply, and starts the default schedule then, so that no earlier night counts as missed.
// Without backup storage, there is no default schedule.
func (e *external) applyDefaults(ctx context.Context, mg *v1alpha1.BackupSchedule) error {
	p, seen := &e.plan, &mg.Status.AtProvider
	if err := e.client.Get(ctx, client.ObjectKey{Name: names.DefaultProviderConfig}, &v1alpha1.ClusterProviderConfig{}); err != nil {
		p.settings.Schedule = cmp.Or(p.settings.Schedule, steading.NoBackupSchedule)
		return errors.Wrap(client.IgnoreNotFound(err), "cannot determine whether the platform has backup storage")
	}
	seen.DefaultsSince = cmp.Or(seen.DefaultsSince, framework.Now(e.o.Clock))
	if p.settings.Schedule == "" {
		p.since = seen.DefaultsSince.Time
	}
	return nil
}

func (e *external) open(ctx context.Context, tenant string) error {
	ctx, cancel := context.WithTimeout(ctx, 20*time.Second)
	defer cancel()
	c, err := e.catalogs.Open(ctx, tenant)
	if err != nil {
		return err
	}
	if err = c.Check(ctx); err == nil {
		e.catalog = c
	}
	return err
}

func (p *plan) report(mg *v1alpha1.BackupSchedule) {
	status := steading.BackupStatus{Rehearsal: mg.Status.AtProvider.Rehearsal, Problems: p.listProblems()}
	if !p.next.IsZero() {
		status.Next = new(metav1.NewTime(p.next))
	}
	if p.stalest != nil {
		status.LastSuccess, status.Verified, status.Size = p.stalest.StartedAt, p.stalest.VerifiedAt, catalog.Size(p.size)
	}
	mg.Status.AtProvider.BackupStatus = status
	if len(p.problems) == 0 {
		framework.MarkReady(mg)
		return
	}
	framework.MarkNotReady(mg, p.problems[0].reason, p.describeProblems())
}

// Apply creates the exports that are due, and deletes the expired exports and their bundles.
func (e *external) Apply(ctx context.Context, mg *v1alpha1.BackupSchedule) (err error) {
	for name, due := range e.plan.due {
		err = errors.Join(err, client.IgnoreAlreadyExists(e.client.Create(ctx, &v1alpha1.TenantExport{
			ObjectMeta: metav1.ObjectMeta{
				Namespace: names.TenantNamespace(mg.Spec.ForProvider.Identity.Tenant), Name: names.ScheduledExport(name, due.at),
				Annotations: map[string]string{v1alpha1.AnnotationStartBy: due.at.Add(e.plan.settings.Window.Duration()).UTC().Format(time.RFC3339)},
			},
			Spec: v1alpha1.TenantExportSpec{Environments: []string{name}, Trigger: v1alpha1.TriggerSchedule, Files: due.files},
		})))
	}
	if err != nil || e.catalog == nil {
		return errors.Wrap(err, "cannot create a TenantExport")
	}
	return errors.Wrap(e.expire(ctx), "cannot delete an expired bundle")
}

// expire deletes the expired exports. It first checks the bucket and evaluates retention again, so that a TenantExport whose files are gone
// does not cause a good backup to expire.
func (e *external) expire(ctx context.Context) error {
	if len(e.deciding) == 0 {
		return nil
	}
	if err := integrity.Exports(ctx, e.client, e.catalog, e.exports, e.deciding...); err != nil {
		return err
	}
	state, err := catalog.RetentionState(ctx, e.client, e.tenant, e.exports, e.plan.now)
	if err != nil {
		return err
	}
	candidates, _ := unselected(e.plan.settings, state)
	return e.catalog.Delete(ctx, state, retention.Rotation, candidates)
}

// Delete has nothing to do: bundles outlive their schedule.
func (*external) Delete(context.Context, *v1alpha1.BackupSchedule) error { return nil }
