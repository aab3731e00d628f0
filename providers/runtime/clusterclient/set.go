package clusterclient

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

// A Set holds the clusters that environments run on, keyed by [NameOf]. Add the Set to the manager, which starts the watches.
type Set struct {
	mu          sync.Mutex
	run         context.Context //nolint:containedctx // Watches outlive the caller of Add. Nil until started.
	started     time.Time
	byName      map[string]*running
	subscribers []subscriber
	onExcess    []func(name string)
	rest        func(context.Context) // waits before watches restart after an exceeded limit
}

type running struct {
	*Cluster
	cancel context.CancelFunc
	// anew recreates the Cluster with empty caches.
	anew func() (*Cluster, error)
}

// A subscriber receives the events of one kind from all clusters.
type subscriber struct {
	kind   string
	notify func(name string, obj client.Object)
}

// New returns an empty set of clusters.
func New() *Set { return &Set{byName: map[string]*running{}, rest: pause} }

// Add registers a cluster, replacing any of the same name.
func (s *Set) Add(name string, kind Kind, cfg *rest.Config) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	h := s.holdingsOf(name)
	anew := func() (*Cluster, error) { return newCluster(name, kind, cfg, h, s.dispatch) }
	cl, err := anew()
	if err != nil {
		return fmt.Errorf("cannot set up the cluster of context %s: %w", name, err)
	}
	s.stop(name)
	r := &running{Cluster: cl, anew: anew}
	s.byName[name] = r
	if s.run != nil {
		s.start(r)
	}
	return nil
}

// holdingsOf returns the memory counters that the cluster shares with its tenant's other clusters.
func (s *Set) holdingsOf(name string) *tenantMemory {
	tenant, _ := tenantOf(name)
	for other, r := range s.byName {
		if of, _ := tenantOf(other); of == tenant && r.holdings != nil {
			return r.holdings
		}
	}
	return &tenantMemory{}
}

// Remove unregisters a cluster and stops its watches.
func (s *Set) Remove(name string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.stop(name)
	delete(s.byName, name)
}

// Get returns a cluster after waiting briefly for its cache to sync.
func (s *Set) Get(ctx context.Context, name string) (*Cluster, error) {
	s.mu.Lock()
	r, ok := s.byName[name]
	s.mu.Unlock()
	if !ok {
		return nil, &UnreachableError{Context: name, Err: s.unknown()}
	}
	return r.Cluster, r.synced(ctx)
}

// Explain sets the cause why a cluster is unreachable, so that all controllers report the same cause as the Cluster controller. A nil cause
// clears it.
func (s *Set) Explain(name string, why Cause) {
	s.mu.Lock()
	defer s.mu.Unlock()
	r, ok := s.byName[name]
	switch {
	case !ok:
	case why == nil:
		r.breaker.cause.Store(nil)
	default:
		r.breaker.cause.Store(&why)
	}
}

// startupGracePeriod is the time allowed for registering all clusters after the provider starts, and for a cluster's first cache sync.
// Until it elapses, callers get ErrNotYet.
const startupGracePeriod = 30 * time.Second

// unknown returns the error for an unregistered cluster.
func (s *Set) unknown() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.run == nil || time.Since(s.started) < startupGracePeriod {
		return ErrNotYet
	}
	return errUnknownContext
}

// Start runs the clusters' watches until ctx is done.
func (s *Set) Start(ctx context.Context) error {
	s.mu.Lock()
	s.run, s.started = ctx, time.Now()
	for _, r := range s.byName {
		s.start(r) //nolint:contextcheck // s.start uses s.run, which was just set to ctx.
	}
	s.mu.Unlock()
	<-ctx.Done()
	return nil
}

// NeedLeaderElection returns true, because only the leader reconciles.
func (s *Set) NeedLeaderElection() bool { return true }

func (s *Set) start(r *running) {
	ctx, cancel := context.WithCancel(s.run)
	r.cancel = cancel
	go s.watch(ctx, r)
}

// excessPause is how long a cluster stays unwatched after exceeding a memory limit.
const excessPause = 5 * time.Minute

// watch watches a cluster until ctx is done. If the cluster exceeds a memory limit, its caches are dropped and the watches restart after a
// pause.
func (s *Set) watch(ctx context.Context, r *running) {
	for s.round(ctx, r); ctx.Err() == nil; s.round(ctx, r) {
		if r = s.replace(r); r == nil {
			return
		}
		s.notify(r.Name)
		s.rest(ctx)
	}
}

func pause(ctx context.Context) {
	select {
	case <-ctx.Done():
	case <-time.After(excessPause):
	}
}

// round runs a cluster's watches until ctx is done or a memory limit is exceeded. A successful cache sync clears the previous ExcessError.
func (s *Set) round(ctx context.Context, r *running) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if before := r.excess.Load(); before != nil {
		go func() {
			if r.informers.WaitForCacheSync(ctx) && r.excess.CompareAndSwap(before, nil) {
				s.notify(r.Name)
			}
		}()
	}
	r.watch(ctx)
}

// replace replaces r in the Set with a new Cluster that has empty caches, and returns the replacement. It returns nil if r was removed or
// replaced in the meantime.
func (s *Set) replace(r *running) *running {
	cl, err := r.anew()
	if err != nil {
		return nil // Not expected: the same arguments worked before.
	}
	cl.excess.Store(r.excess.Load())
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.byName[r.Name] != r {
		return nil
	}
	cl.breaker.cause.Store(r.breaker.cause.Load())
	n := &running{Cluster: cl, cancel: r.cancel, anew: r.anew}
	s.byName[r.Name] = n
	return n
}

// Excess returns the error for the memory limit that a cluster's watches last exceeded, or nil.
func (s *Set) Excess(name string) *ExcessError {
	s.mu.Lock()
	defer s.mu.Unlock()
	if r, ok := s.byName[name]; ok {
		return r.excess.Load()
	}
	return nil
}

// OnExcess registers f to be called when the result of [Set.Excess] changes.
func (s *Set) OnExcess(f func(name string)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.onExcess = append(s.onExcess, f)
}

func (s *Set) notify(name string) {
	s.mu.Lock()
	onExcess := s.onExcess
	s.mu.Unlock()
	for _, f := range onExcess {
		f(name)
	}
}

func (s *Set) stop(name string) {
	if r, ok := s.byName[name]; ok && r.cancel != nil {
		r.cancel()
	}
}

// debounceDelay delays enqueuing, so that a burst of events causes one reconcile. A starting workload causes about a dozen events,
// milliseconds apart.
const debounceDelay = 50 * time.Millisecond

// Subscribe returns a source for the events of a kind on all clusters. For each event, it enqueues the requests that the given function
// returns. Except for Namespaces, only objects with an environment label are watched.
func (s *Set) Subscribe(kind client.Object, mapped func(name string, obj client.Object) []reconcile.Request) source.Source {
	return source.Func(func(_ context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.subscribers = append(s.subscribers, subscriber{kind: typeName(kind), notify: func(name string, obj client.Object) {
			for _, r := range mapped(name, obj) {
				queue.AddAfter(r, debounceDelay)
			}
		}})
		return nil
	})
}

func (s *Set) dispatch(name string, obj client.Object) {
	s.mu.Lock()
	subscribers := s.subscribers
	s.mu.Unlock()
	for _, sub := range subscribers {
		if sub.kind == typeName(obj) {
			sub.notify(name, obj)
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

// NameOf returns a cluster's key in a [Set]: "<tenant>-<context>", or "platform" for the platform's own. Keys are unambiguous,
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
