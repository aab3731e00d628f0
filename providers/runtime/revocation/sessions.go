package revocation

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/client-go/util/retry"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// environmentsAtOnce is the number of environments in which one session's connections are closed concurrently.
const environmentsAtOnce = 8

// sessionRetry is the delay before a failed attempt to close a session's connections is repeated.
const sessionRetry = 10 * time.Second

func setupSessions(mgr manager.Manager, o framework.Options, c clusters) error {
	r := &sessionCloser{client: mgr.GetClient(), uncached: mgr.GetAPIReader(), clock: o.Clock, hangUp: c.closeSessionConnections}
	itself := func(_ context.Context, a client.Object) []reconcile.Request {
		return []reconcile.Request{{NamespacedName: client.ObjectKeyFromObject(a)}}
	}
	changed := framework.Changed(func(before, now *v1alpha1.Account) bool {
		return !equality.Semantic.DeepEqual(before.Status.Sessions, now.Status.Sessions) ||
			!equality.Semantic.DeepEqual(before.Status.ServiceAccounts, now.Status.ServiceAccounts)
	})
	return framework.Controller[*v1alpha1.Account]{
		Name: "session", Reconciler: r, Watches: []source.Source{framework.Watch(mgr, &v1alpha1.Account{}, itself, changed)},
	}.Setup(mgr, o)
}

// A sessionCloser closes the connections of sessions that have ended, and then removes those sessions from their Account.
type sessionCloser struct {
	client   client.Client
	uncached client.Reader
	clock    clock.PassiveClock
	hangUp   func(ctx context.Context, p v1alpha1.BoundaryParameters, session string) error
	// closed holds a key for each environment in which a session's connections have been closed, until the session is removed. If one
	// cluster is unreachable, the retries therefore do not repeat the commands on the other clusters.
	closed sync.Map
	// deadlines holds the last result of [sessionCloser.schedule] for each Account. After a restart, the delays start again.
	deadlines sync.Map
}

type closing struct{ session, environment string }

// Reconcile handles the Account's sessions that have ended, and waits for the next one to expire.
func (r *sessionCloser) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	a := &v1alpha1.Account{}
	if err := r.client.Get(ctx, req.NamespacedName, a); err != nil {
		r.deadlines.Delete(req.Name)
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	var (
		now      = r.clock.Now()
		next     = credentialcheck.NextExpiry(a, now)
		finished []string
		failures []error
	)
	deadlines := r.schedule(a, now)
	for _, s := range a.Status.Sessions {
		due, scheduled := deadlines[s.ID]
		if !scheduled {
			continue
		}
		if left := due.Sub(now); left > 0 {
			next = credentialcheck.Sooner(next, left)
			continue
		}
		if err := r.disconnect(ctx, a, s); err != nil {
			failures = append(failures, err)
			continue
		}
		finished = append(finished, s.ID)
	}
	if err := r.remove(ctx, req.Name, finished); err != nil {
		failures = append(failures, errors.Wrap(err, "cannot remove the expired or revoked sessions"))
	}
	if len(failures) > 0 {
		// Log the errors instead of returning them. A returned error would replace RequeueAfter with a growing backoff, and so delay the
		// Account's other sessions.
		log.FromContext(ctx).Error(errors.Join(failures...), "Cannot finish the revocation of a session")
		next = credentialcheck.Sooner(next, r.clock.Since(now)+sessionRetry)
	}
	if next > 0 {
		next = max(next-r.clock.Since(now), time.Millisecond)
	}
	return reconcile.Result{RequeueAfter: next}, nil
}

// schedule returns the time at which the connections of each ended session are due to be closed, keyed by session ID. A terminal or a
// coding agent can reconnect until the API server rejects its token. Its delay therefore starts only when package accounttoken has deleted
// the session's ServiceAccounts.
func (r *sessionCloser) schedule(a *v1alpha1.Account, now time.Time) map[string]time.Time {
	stored, _ := r.deadlines.LoadAndDelete(a.Name)
	previous, _ := stored.(map[string]time.Time)
	deadlines := map[string]time.Time{}
	for _, s := range a.Status.Sessions {
		switch due, scheduled := previous[s.ID]; {
		case credentialcheck.EndOf(&s, now) == nil:
		case !s.Type.OpensConnections():
			deadlines[s.ID] = now
		case slices.ContainsFunc(a.Status.ServiceAccounts, func(u v1alpha1.AccountUse) bool { return u.Origin == s.ID }):
		case scheduled:
			deadlines[s.ID] = due
		default:
			deadlines[s.ID] = now.Add(stepDelay)
		}
	}
	if len(deadlines) > 0 {
		r.deadlines.Store(a.Name, deadlines)
	}
	return deadlines
}

// disconnect closes a session's connections in every environment that it may have accessed. This also terminates a coding
// agent's commands.
func (r *sessionCloser) disconnect(ctx context.Context, a *v1alpha1.Account, s v1alpha1.AccountSession) error {
	if !s.Type.OpensConnections() {
		return nil
	}
	boundaries := &v1alpha1.BoundaryList{}
	if err := r.client.List(ctx, boundaries, client.InNamespace(names.SystemNamespace), client.UnsafeDisableDeepCopy); err != nil {
		return errors.Wrap(err, "cannot list the environments")
	}
	var group errgroup.Group
	group.SetLimit(environmentsAtOnce)
	for i := range boundaries.Items {
		b := &boundaries.Items[i]
		key := closing{s.ID, b.Name}
		entered := b.Status.Roster != nil && (slices.Contains(s.Environments, b.Name) || isAmong(b.Status.Roster.Owners, a))
		if _, done := r.closed.Load(key); done || !entered || meta.WasDeleted(b) {
			continue
		}
		group.Go(func() error {
			if err := r.hangUp(ctx, b.Spec.ForProvider, s.ID); err != nil {
				return errors.Wrapf(err, "cannot close the connections of a session in environment %s", b.Name)
			}
			r.closed.Store(key, true)
			return nil
		})
	}
	return group.Wait()
}

func (r *sessionCloser) remove(ctx context.Context, account string, sessions []string) error {
	if len(sessions) == 0 {
		return nil
	}
	err := retry.RetryOnConflict(credentialcheck.Retry(), func() error {
		a := &v1alpha1.Account{}
		if err := r.uncached.Get(ctx, client.ObjectKey{Name: account}, a); err != nil {
			return err
		}
		for _, id := range sessions {
			credentialcheck.Remove(&a.Status, id)
		}
		return r.client.Status().Update(ctx, a)
	})
	if client.IgnoreNotFound(err) != nil {
		return err
	}
	for key := range r.closed.Range {
		if c, ok := key.(closing); ok && slices.Contains(sessions, c.session) {
			r.closed.Delete(key)
		}
	}
	return nil
}
