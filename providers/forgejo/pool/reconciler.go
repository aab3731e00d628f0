package pool

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/forgejo/serverpoll"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
)

// Policies maintains the policy objects of job namespaces. If a returned error has a Reason method, its result becomes the reason of the
// condition RunnersMade.
type Policies interface {
	// Ensure checks that the pool may use its job namespace, and creates the policy objects there.
	Ensure(ctx context.Context, r *forgejov1.Runner) error
	// Release releases a deleted pool's job namespaces. A missing namespace is not an error.
	Release(ctx context.Context, r *forgejov1.Runner) error
}

// CheckFunc validates a config for a namespace with these labels.
type CheckFunc func(c forgejov1.RunnerConfig, namespaceLabels map[string]string) error

// TryFunc creates a runner's child in a dry run. A result of false with a nil error is inconclusive. If the error has a Reason method, its
// result becomes the reason of the condition RunnersMade.
type TryFunc func(ctx context.Context, i *forgejov1.RunnerInstance) (taken bool, err error)

// A Watcher enqueues a Runner when an object that it refers to changes.
type Watcher interface {
	Of(ctx context.Context, name string, subjects ...tenantrefs.Subject)
}

// A Reconciler reconciles Runners.
type Reconciler struct {
	client      client.Client // cached
	uncached    client.Reader
	log         logging.Logger
	clock       clock.WithTicker
	poll        framework.Poll
	report      *framework.ClaimReporter
	rights      tenantrefs.Permissions
	watches     Watcher
	servers     *serverpoll.Servers
	policies    Policies
	check       CheckFunc
	try         TryFunc
	kinds       Kinds
	assignments *Assignments
	memories    *memories
}

// Reconcile subscribes a pool to its server's queue, and creates, drains and deletes its runners.
func (r *Reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	pool := &forgejov1.Runner{}
	if err := r.client.Get(ctx, req.NamespacedName, pool); err != nil {
		if client.IgnoreNotFound(err) == nil {
			r.forget(ctx, req.NamespacedName)
		}
		return reconcile.Result{}, errors.Wrapf(client.IgnoreNotFound(err), "cannot read Runner %s", req.Name)
	}
	p := &reconciliation{Reconciler: r, pool: pool, key: req.NamespacedName, memory: r.memories.of(req.NamespacedName), now: r.clock.Now()}
	switch {
	case meta.IsPaused(pool):
		forgetQueue(p.key)
		p.abstain(ctx)
		return reconcile.Result{}, nil
	case meta.WasDeleted(pool):
		return p.leave(ctx)
	}
	err := p.addFinalizer(ctx)
	if err == nil {
		err = p.run(ctx)
	}
	if !p.bid {
		p.abstain(ctx)
	}
	wait, statusErr := p.writeStatus(ctx, err)
	if err = errors.Join(err, p.cleanupErr, statusErr); err != nil {
		return reconcile.Result{}, err
	}
	return reconcile.Result{RequeueAfter: p.next(wait)}, nil
}

// forget drops a deleted pool's subscription, watches, jobs, memory and metrics.
func (r *Reconciler) forget(ctx context.Context, key client.ObjectKey) {
	if m := r.memories.of(key); m.session != nil {
		m.session.Unsubscribe(key)
	}
	r.watches.Of(ctx, key.Name)
	r.assignments.Leave(key)
	r.memories.forget(key)
	forgetMetrics(key)
}

// A reconciliation holds the state of one reconcile.
type reconciliation struct {
	*Reconciler
	pool   *forgejov1.Runner
	key    client.ObjectKey
	memory *memory
	now    time.Time

	session    *serverpoll.Session
	sessionErr error // Why the current token and settings have no session.
	instances  []forgejov1.RunnerInstance
	namespace  jobNamespace
	backoff    Backoff
	state      State
	decision   Decision
	unserved   map[string]int
	// restriction is nil if the pool's network is not restricted, or has not been read.
	restriction *restriction
	// bid means that the pool has bid for jobs in this reconcile.
	bid bool
	// cleanupErr has the errors of draining, pruning and sweeping, which do not stop new runners.
	cleanupErr error
	// again is a requeue delay for changes that no watch covers, or zero for none.
	again time.Duration
}

func (p *reconciliation) run(ctx context.Context) error {
	if err := p.connect(ctx); err != nil {
		return err
	}
	if err := p.readInstances(ctx); err != nil {
		return err
	}
	p.noteNamespaces()
	if err := p.countResults(ctx); err != nil {
		return err
	}
	if err := p.readState(ctx); err != nil {
		return err
	}
	p.decision = Decide(p.state)
	p.memory.read = p.memory.read || p.memory.plan.Listing != p.decision.Plan.Listing
	p.memory.plan = p.decision.Plan
	if p.decision.Again {
		p.session.Again()
	}
	return p.act(ctx)
}

// addFinalizer adds the finalizer to a Runner that was created by hand. The composition already sets it on the Runners that it creates.
func (p *reconciliation) addFinalizer(ctx context.Context) error {
	before := p.pool.DeepCopy()
	if !controllerutil.AddFinalizer(p.pool, names.Finalizer) {
		return nil
	}
	return errors.Wrap(p.client.Patch(ctx, p.pool, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})), "cannot add the finalizer")
}

// next returns the requeue delay: the earliest of the poll interval, a delayed status write, a retry and the end of the backoff.
func (p *reconciliation) next(wait time.Duration) time.Duration {
	after := p.poll.After(true)
	if wait > 0 {
		after = min(after, wait)
	}
	if p.again > 0 {
		after = min(after, p.again)
	}
	if t := p.backoff.Next.Sub(p.now); t > 0 {
		after = min(after, t)
	}
	return after
}
