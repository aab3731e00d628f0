package target

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Targets holds the clusters that environments run on, by [NameOf]. Add it to the manager, which starts the watches.
type Targets struct {
	mu          sync.Mutex
	run         context.Context //nolint:containedctx // Watches outlive the caller of Add. Nil until started.
	started     time.Time
	byContext   map[string]*running
	subscribers []subscriber
	onExcess    []func(context string)
	rest        func(context.Context) // waits before watches restart after an exceeded limit
}

type running struct {
	*Target
	cancel context.CancelFunc
	// anew recreates the Target with empty caches.
	anew func() (*Target, error)
}

// A subscriber receives the events of one kind from all clusters.
type subscriber struct {
	kind   string
	notify func(context string, obj client.Object)
}

// New returns an empty set of clusters.
func New() *Targets { return &Targets{byContext: map[string]*running{}, rest: pause} }

// Add registers a cluster, replacing any of the same name.
func (t *Targets) Add(name string, kind Kind, cfg *rest.Config) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	h := t.holdingsOf(name)
	anew := func() (*Target, error) { return newTarget(name, kind, cfg, h, t.dispatch) }
	tg, err := anew()
	if err != nil {
		return fmt.Errorf("cannot set up the cluster of context %s: %w", name, err)
	}
	t.stop(name)
	r := &running{Target: tg, anew: anew}
	t.byContext[name] = r
	if t.run != nil {
		t.start(r)
	}
	return nil
}

// holdingsOf returns the memory counters that the cluster shares with its tenant's other clusters.
func (t *Targets) holdingsOf(name string) *holdings {
	tenant, _ := tenantOf(name)
	for other, r := range t.byContext {
		if of, _ := tenantOf(other); of == tenant && r.holdings != nil {
			return r.holdings
		}
	}
	return &holdings{}
}

// Remove unregisters a cluster and stops its watches.
func (t *Targets) Remove(name string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.stop(name)
	delete(t.byContext, name)
}

// Get returns a cluster after waiting briefly for its cache to sync.
func (t *Targets) Get(ctx context.Context, name string) (*Target, error) {
	t.mu.Lock()
	r, ok := t.byContext[name]
	t.mu.Unlock()
	if !ok {
		return nil, &UnreachableError{Context: name, Err: t.unknown()}
	}
	return r.Target, r.synced(ctx)
}

// Explain sets why a cluster is unreachable, so that all controllers report the same cause as its Cluster. Nil clears it.
func (t *Targets) Explain(name string, why Cause) {
	t.mu.Lock()
	defer t.mu.Unlock()
	r, ok := t.byContext[name]
	switch {
	case !ok:
	case why == nil:
		r.breaker.cause.Store(nil)
	default:
		r.breaker.cause.Store(&why)
	}
}

// registering is the grace period for registering all clusters after a start, and for a cluster's first cache sync.
const registering = 30 * time.Second

// unknown returns the error for an unregistered cluster.
func (t *Targets) unknown() error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.run == nil || time.Since(t.started) < registering {
		return ErrNotYet
	}
	return errUnknownContext
}

// Start runs the clusters' watches until ctx is done.
func (t *Targets) Start(ctx context.Context) error {
	t.mu.Lock()
	t.run, t.started = ctx, time.Now()
	for _, r := range t.byContext {
		t.start(r) //nolint:contextcheck // It uses t.run, which is ctx.
	}
	t.mu.Unlock()
	<-ctx.Done()
	return nil
}

// NeedLeaderElection returns true, because only the leader reconciles.
func (t *Targets) NeedLeaderElection() bool { return true }

func (t *Targets) start(r *running) {
	ctx, cancel := context.WithCancel(t.run)
	r.cancel = cancel
	go t.watch(ctx, r)
}

// resting is how long a cluster stays unwatched after exceeding a memory limit.
const resting = 5 * time.Minute

// watch watches a cluster until ctx is done. If it exceeds a memory limit, its caches are dropped and the watches restart after a
// pause.
func (t *Targets) watch(ctx context.Context, r *running) {
	for t.round(ctx, r); ctx.Err() == nil; t.round(ctx, r) {
		if r = t.replace(r); r == nil {
			return
		}
		t.notify(r.Name)
		t.rest(ctx)
	}
}

func pause(ctx context.Context) {
	select {
	case <-ctx.Done():
	case <-time.After(resting):
	}
}

// round watches until ctx is done or a limit is exceeded. A successful sync clears the previous ExcessError.
func (t *Targets) round(ctx context.Context, r *running) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if before := r.excess.Load(); before != nil {
		go func() {
			if r.informers.WaitForCacheSync(ctx) && r.excess.CompareAndSwap(before, nil) {
				t.notify(r.Name)
			}
		}()
	}
	r.watch(ctx)
}

// replace swaps a Target for a fresh one. It returns nil if the cluster was removed or replaced meanwhile.
func (t *Targets) replace(r *running) *running {
	tg, err := r.anew()
	if err != nil {
		return nil // Not expected: the same arguments worked before.
	}
	tg.excess.Store(r.excess.Load())
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.byContext[r.Name] != r {
		return nil
	}
	tg.breaker.cause.Store(r.breaker.cause.Load())
	n := &running{Target: tg, cancel: r.cancel, anew: r.anew}
	t.byContext[r.Name] = n
	return n
}

// Excess returns the limit that a cluster's watches last exceeded, or nil.
func (t *Targets) Excess(name string) *ExcessError {
	t.mu.Lock()
	defer t.mu.Unlock()
	if r, ok := t.byContext[name]; ok {
		return r.excess.Load()
	}
	return nil
}

// OnExcess registers f to be called when the result of [Targets.Excess] changes.
func (t *Targets) OnExcess(f func(context string)) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.onExcess = append(t.onExcess, f)
}

func (t *Targets) notify(name string) {
	t.mu.Lock()
	onExcess := t.onExcess
	t.mu.Unlock()
	for _, f := range onExcess {
		f(name)
	}
}

func (t *Targets) stop(name string) {
	if r, ok := t.byContext[name]; ok && r.cancel != nil {
		r.cancel()
	}
}

// settling delays enqueuing, so that a burst of events causes one reconcile. A starting workload sends about a dozen, milliseconds
// apart.
const settling = 50 * time.Millisecond

// Subscribe returns a source that enqueues the result of mapped for each event of a kind on any cluster. Except for Namespaces, only
// objects with an environment label are watched.
func (t *Targets) Subscribe(kind client.Object, mapped func(context string, obj client.Object) []reconcile.Request) source.Source {
	return source.Func(func(_ context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
		t.mu.Lock()
		defer t.mu.Unlock()
		t.subscribers = append(t.subscribers, subscriber{kind: typeName(kind), notify: func(name string, obj client.Object) {
			for _, r := range mapped(name, obj) {
				queue.AddAfter(r, settling)
			}
		}})
		return nil
	})
}

func (t *Targets) dispatch(name string, obj client.Object) {
	t.mu.Lock()
	subscribers := t.subscribers
	t.mu.Unlock()
	for _, s := range subscribers {
		if s.kind == typeName(obj) {
			s.notify(name, obj)
		}
	}
}

// typeName identifies a kind by its Go type, or by its GVK for metadata-only objects.
func typeName(obj client.Object) string {
	if m, ok := obj.(*metav1.PartialObjectMetadata); ok {
		return m.GroupVersionKind().String()
	}
	return fmt.Sprintf("%T", obj)
}

// NameOf returns a cluster's key in [Targets]: "<tenant>-<context>", or "platform" for the platform's own. Keys are unambiguous,
// because tenant names have no hyphen.
func NameOf(tenant, context string) string {
	if context == steading.PlatformContext {
		return context
	}
	return names.Context(tenant, context)
}

// tenantOf returns the tenant in a key from [NameOf], and false for the platform's cluster.
func tenantOf(name string) (tenant string, theirs bool) {
	tenant, _, theirs = strings.Cut(name, "-")
	return tenant, theirs
}

// contextOf returns the Context's name in a key from [NameOf], for messages.
func contextOf(name string) string {
	if _, context, found := strings.Cut(name, "-"); found {
		return context
	}
	return name
}
