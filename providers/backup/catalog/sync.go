package catalog

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/move"
	"github.com/steading-dev/steading/internal/retention"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
)

// syncInterval is the time between two listings of a tenant's folder.
const syncInterval = time.Hour

// Setup adds the controller that creates missing TenantExports for bundles, deletes expired backups, and cleans up after failed exports.
func (cs *Catalogs) Setup(mgr manager.Manager, o framework.Options) error {
	everyHome := framework.Matching(cs.Client, func(*runtimev1.Home, client.Object) bool { return true })
	byName := func(_ context.Context, obj client.Object) []reconcile.Request {
		return framework.Requests(obj.GetName())
	}
	s := cs.newSyncer(mgr.GetAPIReader(), o)
	return framework.Controller[*v1alpha1.BackupSchedule]{Name: "catalog", Reconciler: s, Watches: []source.Source{
		framework.Watch(mgr, &v1alpha1.ClusterProviderConfig{}, everyHome, predicate.GenerationChangedPredicate{}),
		framework.Watch(mgr, &runtimev1.Home{}, byName, predicate.GenerationChangedPredicate{}),
		framework.Watch(mgr, &steading.Tenant{}, byName, predicate.Or[client.Object](predicate.AnnotationChangedPredicate{}, predicate.GenerationChangedPredicate{})),
		framework.Watch(mgr, &steading.Environment{}, ToTenant, predicate.Or(framework.Gone(), framework.Changed(func(before, now *steading.Environment) bool {
			return now.Status.Phase == steading.EnvironmentExpired || mayEndMove(before, now) ||
				before.Status.GetCondition(steading.ConditionDataKept).Reason == steading.ReasonVolumeLost &&
					now.Status.GetCondition(steading.ConditionDataKept).Reason != steading.ReasonVolumeLost
		}))),
		framework.Watch(mgr, &runtimev1.Release{}, framework.ToTenant, framework.Changed(func(before, now *runtimev1.Release) bool {
			return (before.Status.AtProvider.UnfinishedRestore == nil) != (now.Status.AtProvider.UnfinishedRestore == nil)
		})),
		framework.Watch(mgr, &v1alpha1.TenantExport{}, ToTenant, framework.Changed(func(before, now *v1alpha1.TenantExport) bool {
			adopted := now.Spec.Trigger == v1alpha1.TriggerFound && !isUnrequested(before) && isUnrequested(now)
			failed := before.Status.Phase != v1alpha1.Failed && now.Status.Phase == v1alpha1.Failed
			accepted := before.Annotations[names.AnnotationSizeAccepted] != now.Annotations[names.AnnotationSizeAccepted]
			return adopted || failed || accepted || !hasEnd(before) && hasEnd(now)
		})),
		framework.Watch(mgr, &v1alpha1.TenantExport{}, s.toTenantWithNewLosses, framework.Changed(func(before, now *v1alpha1.TenantExport) bool {
			return now.Status.Phase.Final() && !before.Status.Phase.Final()
		})),
		framework.Watch(mgr, &v1alpha1.TenantRestore{}, ToTenant, framework.Changed(func(before, now *v1alpha1.TenantRestore) bool {
			return now.Status.Phase.Final() && !before.Status.Phase.Final()
		})),
		framework.Watch(mgr, &v1alpha1.TenantRestore{}, ToTenant, framework.Gone()), // A cancelled restore leaves its safety copy.
		framework.Watch(mgr, &v1alpha1.Origin{}, framework.ToTenant, framework.Changed(func(before, now *v1alpha1.Origin) bool {
			finished := now.Status.AtProvider.Phase.Final() && !before.Status.AtProvider.Phase.Final()
			return finished || now.Status.SafetyExport != before.Status.SafetyExport
		})),
	}}.Setup(mgr, o)
}

// mayEndMove reports whether a change of a claim may finish or cancel a move.
func mayEndMove(before, now *steading.Environment) bool {
	if move.RecordOf(before) != nil && before.Generation != now.Generation {
		return true
	}
	runs := func(e *steading.Environment) bool {
		return move.HasAllData(e) && e.Status.Phase == steading.EnvironmentRunning && e.Status.Power == steading.PowerRunning
	}
	from := now.Spec.From
	return from != nil && move.IsTarget(now, from.Export) && runs(now) && !runs(before)
}

// ToTenant maps an object in a tenant's namespace to a request with the tenant's name.
func ToTenant(_ context.Context, obj client.Object) []reconcile.Request {
	tenant, _ := names.TenantOf(obj.GetNamespace())
	return framework.Requests(tenant)
}

// Reconciler returns the reconciler of the controller. Its requests name tenants.
func (cs *Catalogs) Reconciler(uncached client.Reader, o framework.Options) reconcile.Reconciler {
	return cs.newSyncer(uncached, o)
}

func (cs *Catalogs) newSyncer(uncached client.Reader, o framework.Options) *syncer {
	cs.rights = tenantrefs.Permissions{Provider: names.ProviderBackup, Client: cs.Client, Reader: uncached, Uncached: uncached, Claims: o.Claims}
	return &syncer{Catalogs: cs, o: o}
}

type syncer struct {
	*Catalogs
	o framework.Options
	// secretsSwept maps each tenant to the time of the last sweep of its compose Secrets.
	secretsSwept sync.Map
}

// Reconcile compares one tenant's folder with its TenantExports.
func (s *syncer) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Minute)
	defer cancel()
	home := &runtimev1.Home{}
	err := cmp.Or(s.Client.Get(ctx, req.NamespacedName, home), s.Client.Get(ctx, client.ObjectKey{Name: names.DefaultProviderConfig}, &v1alpha1.ClusterProviderConfig{}))
	if err != nil || meta.WasDeleted(home) {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	c, err := s.Open(ctx, req.Name)
	if err != nil {
		return reconcile.Result{}, err
	}
	// List the bucket before the TenantExports. An export records its bundle's name before it writes any file, so a new bundle is never
	// mistaken for one without an export.
	files, err := c.list(ctx)
	if err != nil {
		return reconcile.Result{}, err
	}
	adopting := s.adoptAll(ctx, c, files)
	again, err := s.expire(ctx, c, files)
	if err := errors.Join(adopting, err, c.SweepDownloads(ctx)); err != nil {
		return errors.SilentlyRequeueOnConflict(reconcile.Result{}, err)
	}
	return reconcile.Result{RequeueAfter: again}, nil
}

func (s *syncer) adoptAll(ctx context.Context, c *Catalog, files *listing) (err error) {
	exports := &v1alpha1.TenantExportList{}
	if err := s.Client.List(ctx, exports, client.InNamespace(names.TenantNamespace(c.Tenant.Tenant))); err != nil {
		return err
	}
	known := map[string]bool{}
	for _, export := range exports.Items {
		for _, e := range export.Status.Environments {
			known[e.Bundle] = known[e.Bundle] || e.Phase != v1alpha1.Failed || e.Sealed()
		}
	}
	for _, e := range files.entries {
		if _, ours := bundle.Began(e.ID); ours && e.Complete && !known[e.ID] {
			err = errors.Join(err, s.adopt(ctx, c, e.ID))
		}
	}
	return err
}

// adopt creates a TenantExport for a bundle of the tenant.
func (s *syncer) adopt(ctx context.Context, c *Catalog, id string) error {
	b, err := c.Bundle(ctx, id)
	if reason := bundle.ReasonOf(err); reason != "" {
		s.o.Log.Debug("Skipping a bundle in the bucket", "bundle", id, "reason", reason)
		return nil
	}
	verified, reading := c.readBack(ctx, id)
	hold, readingHold := c.savedHold(ctx, id)
	if err := cmp.Or(err, reading, readingHold); err != nil {
		return err
	}
	export := &v1alpha1.TenantExport{
		ObjectMeta: metav1.ObjectMeta{Namespace: names.TenantNamespace(c.Tenant.Tenant), Name: foundName(id)},
		Spec:       v1alpha1.TenantExportSpec{Environments: []string{b.Environment}, Trigger: v1alpha1.TriggerFound},
	}
	if err = s.Client.Create(ctx, export); kerrors.IsAlreadyExists(err) {
		err = s.Client.Get(ctx, client.ObjectKeyFromObject(export), export)
	}
	if err != nil || export.Spec.Trigger != v1alpha1.TriggerFound {
		return errors.Wrapf(err, "cannot create a TenantExport for bundle %s", id)
	}
	e := v1alpha1.EnvironmentExport{Hold: hold}
	// Point the claim's spec.from.export at the new TenantExport, because another export may have taken the original name.
	if b.Claim, err = claimFrom(b.Claim, export.Name); err != nil {
		return errors.Wrapf(err, "cannot read the claim of bundle %s", id)
	}
	Describe(b.Manifest, &e)
	// A new safety copy is not rediscovered: this is how it gets its first TenantExport.
	if now := s.o.Clock.Now(); !b.IsSafetyCopy() || b.TenantUID != string(c.Tenant.UID) || now.Sub(b.CreatedAt) > c.longestTransfer() {
		retention.GiveNotice(&e, now)
	}
	if !verified.IsZero() {
		e.VerifiedAt = new(metav1.NewTime(verified))
	}
	export.Status = v1alpha1.TenantExportStatus{Phase: e.Phase, Size: Size(e.Size), Environments: []v1alpha1.EnvironmentExport{e}}
	export.Status.Message = fmt.Sprintf("%s as of %s", e.Name, b.CreatedAt.UTC().Format(time.RFC3339))
	ready := xpv2.Available()
	if e.Phase == v1alpha1.Failed {
		export.Status.Message += ": " + e.Message
		ready = xpv2.Unavailable().WithMessage(export.Status.Message)
		ready.Reason = e.Reason
	}
	export.Status.SetConditions(ready.WithObservedGeneration(export.Generation))
	return errors.Wrapf(s.Client.Status().Update(ctx, export), "cannot write the TenantExport status for bundle %s", id)
}

// foundName returns the name of the TenantExport for a bundle found in the bucket. The name has a suffix, so that the original name remains
// available to the manifest that created the export.
func foundName(id string) string {
	export, _, _ := names.BundleOf(id)
	return fmt.Sprintf("%s.%.4x", strings.TrimRight(fmt.Sprintf("%.90s", export), ".-"), sha256.Sum256([]byte(id)))
}
