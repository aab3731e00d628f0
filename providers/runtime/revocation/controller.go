// Package revocation ends the tokens and the open connections of an environment on a cluster when somebody loses access to it.
//
// Kubernetes checks a stream only when it begins, and tells a container nothing about the caller. So everybody's connections end, and
// those who still may enter connect again. Who could enter is kept in memory, so nothing is written until somebody leaves.
package revocation

import (
	"context"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/kit"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

// settle precedes each step, so that whoever has left cannot get in again after it. RoleBindings take a moment to change, and an API
// server trusts a token for ten seconds after it has checked it.
const settle = 12 * time.Second

// Setup adds the controller.
func Setup(mgr manager.Manager, o kit.Options, set *clusterclient.Set) error {
	c := clusters{set: set, claims: o.Claims}
	r := &reconciler{client: mgr.GetClient(), uncached: mgr.GetAPIReader(), clock: o.Clock, steps: []step{c.revokeTokens, c.hangUp}}
	ofTenant := kit.Matching(r.client, func(b *v1alpha1.Boundary, home client.Object) bool {
		return names.Home(b.Spec.ForProvider.Identity.Tenant) == home.GetName()
	})
	ofClaim := func(_ context.Context, claim client.Object) []reconcile.Request {
		tenant, _ := names.TenantOf(claim.GetNamespace())
		return kit.Requests(names.Environment(tenant, claim.GetName()))
	}
	return kit.Controller[*v1alpha1.Boundary]{Name: "revocation", Reconciler: r, Watches: []source.Source{
		kit.Watch(mgr, &v1alpha1.Home{}, ofTenant, predicate.GenerationChangedPredicate{}),
		kit.Watch(mgr, kit.Metadata(steading.GroupVersion.WithKind(steading.EnvironmentKind)), ofClaim, predicate.GenerationChangedPredicate{}),
	}}.Setup(mgr, o)
}

// A step of a revocation is repeated until it succeeds.
type step func(context.Context, v1alpha1.BoundaryParameters) error

type reconciler struct {
	client   client.Client
	uncached client.Reader
	clock    clock.PassiveClock
	steps    []step
	// records has a *record for each Boundary, by name.
	records sync.Map
}

// A record has the last roster of an environment, and what is left of its revocation.
type record struct {
	uid    types.UID
	roster roster
	left   []step
	due    time.Time
}

// Reconcile compares an environment's roster with the last one, and takes the step that is due.
func (r *reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	b := &v1alpha1.Boundary{}
	switch err := r.client.Get(ctx, req.NamespacedName, b); {
	case kerrors.IsNotFound(err), meta.WasDeleted(b):
		r.records.Delete(req.Name)
		return reconcile.Result{}, nil
	case err != nil:
		return reconcile.Result{}, err
	}
	now, err := r.readRoster(ctx, b.Spec.ForProvider)
	if err != nil {
		return reconcile.Result{}, errors.Wrap(client.IgnoreNotFound(err), "cannot read who may enter")
	}
	last := r.recordOf(b)
	if last.roster.lostBy(now) {
		last.left = r.steps
		last.due = r.clock.Now().Add(settle)
	}
	last.roster = now
	for len(last.left) > 0 {
		if wait := last.due.Sub(r.clock.Now()); wait > 0 {
			return reconcile.Result{RequeueAfter: wait}, nil
		}
		if err := last.left[0](ctx, b.Spec.ForProvider); err != nil {
			return reconcile.Result{}, err
		}
		last.left = last.left[1:]
		last.due = r.clock.Now().Add(settle)
	}
	return reconcile.Result{}, nil
}

func (r *reconciler) recordOf(b *v1alpha1.Boundary) *record {
	stored, _ := r.records.Load(b.Name)
	last, known := stored.(*record)
	if !known || last.uid != b.UID {
		last = &record{uid: b.UID}
		r.records.Store(b.Name, last)
	}
	return last
}

// readRoster asks the API server only in a tenant that has members.
func (r *reconciler) readRoster(ctx context.Context, p v1alpha1.BoundaryParameters) (roster, error) {
	home, claim := &v1alpha1.Home{}, &steading.Environment{}
	err := r.client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: names.Home(p.Identity.Tenant)}, home)
	members := home.Spec.ForProvider.Settings.Members
	if len(members) > 0 {
		err = r.uncached.Get(ctx, client.ObjectKey(p.Claim), claim)
	}
	return rosterOf(p.Owners, members, claim.Spec.People), err
}
