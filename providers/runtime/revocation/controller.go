// Package revocation revokes tokens and closes open connections when a user loses access. It has three controllers.
//
// The environment controller acts when a user is removed from an environment, or the user's Account is deleted, replaced or reset.
// Kubernetes authorizes a stream only when it begins, and does not pass the caller's identity to the container. The controller therefore
// closes all connections to the environment, and users who still have access reconnect. The Boundary's status records who had access (the
// roster), and the remaining steps of a revocation.
//
// The session controller closes the connections of a single session that has ended. The kubectl plugin marks each connection with its
// session's ID. The session stays in the Account's status until its connections are closed. Because both of these controllers keep their
// state in a status, they can finish their work after a restart of the provider.
//
// The gate controller sends each cluster's gate the list of valid sessions and Accounts.
package revocation

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

// stepDelay is the delay before each step of a revocation, so that a removed user cannot reconnect after the step. RoleBinding changes take
// a moment to apply, and an API server caches a successful token check for ten seconds.
const stepDelay = 12 * time.Second

// Setup adds the package's three controllers to the manager.
func Setup(mgr manager.Manager, o framework.Options, set *clusterclient.Set) error {
	c := clusters{set: set, claims: o.Claims}
	return errors.Join(setupEnvironments(mgr, o, c), setupSessions(mgr, o, c), setupGates(mgr, o, set))
}

func setupEnvironments(mgr manager.Manager, o framework.Options, c clusters) error {
	r := &reconciler{client: mgr.GetClient(), uncached: mgr.GetAPIReader(), clock: o.Clock, revokeTokens: c.revokeTokens, hangUp: c.closeConnections}
	ofTenant := framework.Matching(r.client, func(b *v1alpha1.Boundary, home client.Object) bool {
		return names.Home(b.Spec.ForProvider.Identity.Tenant) == home.GetName()
	})
	ofClaim := func(_ context.Context, claim client.Object) []reconcile.Request {
		tenant, _ := names.TenantOf(claim.GetNamespace())
		return framework.Requests(names.Environment(tenant, claim.GetName()))
	}
	recorded := framework.Changed(func(before, now *v1alpha1.Boundary) bool {
		return before.Status.Roster == nil && now.Status.Roster != nil
	})
	ofAccount := framework.Matching(r.client, func(b *v1alpha1.Boundary, changed client.Object) bool {
		a, ok := changed.(*v1alpha1.Account)
		return ok && b.Status.Roster != nil && hasAccess(*b.Status.Roster, a)
	})
	return framework.Controller[*v1alpha1.Boundary]{Name: "revocation", Reconciler: r, Watches: []source.Source{
		framework.Watch(mgr, &v1alpha1.Boundary{}, framework.ToEnvironment, recorded),
		framework.Watch(mgr, &v1alpha1.Account{}, ofAccount, accountChanged(o.Clock)),
		framework.Watch(mgr, &v1alpha1.Home{}, ofTenant, predicate.GenerationChangedPredicate{}),
		framework.Watch(mgr, framework.Metadata(steading.GroupVersion.WithKind(steading.EnvironmentKind)), ofClaim, predicate.GenerationChangedPredicate{}),
	}}.Setup(mgr, o)
}

// A step performs one step of a revocation. It is repeated until it succeeds.
type step func(context.Context, v1alpha1.BoundaryParameters) error

type reconciler struct {
	client   client.Client
	uncached client.Reader
	clock    clock.PassiveClock

	revokeTokens, hangUp step
}

// Reconcile records in the Boundary's status who has access to the environment (the roster). It starts a revocation if a user has lost
// access, and runs the revocation step that is due.
func (r *reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	b := &v1alpha1.Boundary{}
	if err := r.client.Get(ctx, req.NamespacedName, b); err != nil || meta.WasDeleted(b) || b.Status.Roster == nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	now, err := r.readRoster(ctx, b.Spec.ForProvider)
	if err != nil {
		return reconcile.Result{}, errors.Wrap(client.IgnoreNotFound(err), "cannot read which users have access")
	}
	accounts, err := listAccounts(ctx, r.client, r.clock.Now())
	if err != nil {
		return reconcile.Result{}, err
	}
	var expiry time.Duration
	now.Accounts, expiry = accounts.in(now, r.clock.Now())
	before := b.Status.DeepCopy()
	if accessLost(*b.Status.Roster, now) || !accounts.hasAll(b.Status.Roster.Accounts) {
		b.Status.Revocation = r.schedule(v1alpha1.RevokeTokens)
	}
	b.Status.Roster = &now
	failed := r.advance(ctx, b)
	if !equality.Semantic.DeepEqual(before, &b.Status) {
		if err := r.client.Status().Update(ctx, b); err != nil {
			return errors.SilentlyRequeueOnConflict(reconcile.Result{}, errors.Wrap(client.IgnoreNotFound(err), "cannot record which users have access"))
		}
	}
	if failed != nil {
		return reconcile.Result{}, failed
	}
	if b.Status.Revocation == nil {
		return reconcile.Result{RequeueAfter: expiry}, nil
	}
	return reconcile.Result{RequeueAfter: max(b.Status.Revocation.Due.Sub(r.clock.Now()), time.Millisecond)}, nil
}

// advance runs a step if one is due, and schedules the next.
func (r *reconciler) advance(ctx context.Context, b *v1alpha1.Boundary) error {
	switch pending := b.Status.Revocation; {
	case pending == nil || pending.Due.After(r.clock.Now()):
	case pending.Next == v1alpha1.RevokeTokens:
		if err := r.revokeTokens(ctx, b.Spec.ForProvider); err != nil {
			return err
		}
		b.Status.Revocation = r.schedule(v1alpha1.RevokeConnections)
	default:
		if err := r.hangUp(ctx, b.Spec.ForProvider); err != nil {
			return err
		}
		b.Status.Revocation = nil
	}
	return nil
}

func (r *reconciler) schedule(next v1alpha1.RevocationStep) *v1alpha1.Revocation {
	return &v1alpha1.Revocation{Next: next, Due: metav1.NewTime(r.clock.Now().Add(stepDelay))}
}

// readRoster returns the environment's current roster. It queries the API server only if the tenant has members.
func (r *reconciler) readRoster(ctx context.Context, p v1alpha1.BoundaryParameters) (v1alpha1.Roster, error) {
	home, claim := &v1alpha1.Home{}, &steading.Environment{}
	err := r.client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: names.Home(p.Identity.Tenant)}, home)
	members := home.Spec.ForProvider.Settings.Members
	if len(members) > 0 {
		err = r.uncached.Get(ctx, client.ObjectKey(p.Claim), claim)
	}
	return rosterOf(p.Owners, members, claim.Spec.People), err
}
