package placement

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/floor"
)

// A ChartSource identifies a chart and how to access its registry.
type ChartSource struct {
	v1alpha1.ChartSource
	// PullSecret in steading-system that can read the registry. Empty: anonymous.
	PullSecret string
	// Insecure is the repository's host if it may use plain HTTP.
	Insecure string
	// Pinned is the digest that the version was resolved to before. Empty: the registry is asked for it.
	Pinned string
	// Values that a component's chart is rendered with, as JSON. Empty: it is the runtime's chart.
	Values string
	// Image selects an image for a machine instead of a chart. Repository and Version then name the canonical image.
	Image ImageQuery
}

// A ResolvedChart is pinned by digest.
type ResolvedChart struct {
	// Digest of the chart's manifest.
	Digest string
	// Image is the only field set in the answer to an [ImageQuery].
	Image *steading.ChosenImage
	// Floor is the least that the chart can run with, DockerFloor the same with the docker sidecar.
	Floor, DockerFloor steading.Resources
	// Plain is true if the runtime chart does not support workspaces.
	Plain bool
	// Needs of a component's chart. NeedsProblem is set if they cannot be computed.
	Needs        floor.Needs
	NeedsProblem string
}

func (c ResolvedChart) known() bool { return c.Digest != "" || c.Image != nil }

// Charts resolves chart versions to digests and resource needs.
type Charts interface {
	// Resolve never blocks. It returns [ErrAsking] during the first lookup, and enqueues the tenant when the result arrives.
	Resolve(tenant string, source ChartSource) (ResolvedChart, error)
}

// ErrAsking means that a chart's lookup is in progress.
var ErrAsking = errors.New("the registry is being asked for the chart")

// An AbsentError means that the registry does not have the chart version.
type AbsentError struct {
	Err error
	// Hidden is true if the repository may be private rather than missing.
	Hidden bool
}

// Error returns the registry's message.
func (e *AbsentError) Error() string { return e.Err.Error() }

// Unwrap returns the registry's error.
func (e *AbsentError) Unwrap() error { return e.Err }

// ResolveFunc looks a chart up for a tenant. The tenant is empty for a background refresh.
type ResolveFunc func(ctx context.Context, tenant string, source ChartSource) (ResolvedChart, error)

const (
	// chartAge is the age at which a result is refreshed in the background.
	chartAge = 10 * time.Minute
	// firstChartRetry and lastChartRetry bound the backoff after a failed lookup.
	firstChartRetry = time.Second
	lastChartRetry  = 2 * time.Minute
	// chartTimeout bounds one lookup.
	chartTimeout = time.Minute
	// chartIdle is how long an unused result is kept. It exceeds the poll interval.
	chartIdle = 3 * time.Hour
	// componentIdle is chartIdle for components and images. They are needed only during admission, and each set of values adds an
	// entry.
	componentIdle = 15 * time.Minute
	// lookups limits concurrency. One tenant may use half, so that deliberately slow charts cannot starve the others.
	lookups         = 8
	lookupsOfTenant = lookups / 2
)

// A Resolver implements Charts with background lookups, so that admission never waits for a registry or for rendering. It is a
// manager.Runnable.
type Resolver struct {
	ask     ResolveFunc
	enqueue func(tenant string)
	clock   clock.WithTicker
	queue   workqueue.TypedRateLimitingInterface[ChartSource]

	mu      sync.Mutex
	answers map[ChartSource]*answer
	// asking counts each tenant's running lookups; put holds its deferred ones.
	asking map[string]int
	put    map[string][]ChartSource
}

// answer holds a lookup's result and the tenants that wait for it.
type answer struct {
	chart   ResolvedChart // zero while err is set
	err     error
	at      time.Time
	asked   time.Time
	waiting []string
}

// NewResolver returns a Resolver that looks charts up with ask and then calls enqueue for the waiting tenants.
func NewResolver(ask ResolveFunc, enqueue func(tenant string), c clock.WithTicker) *Resolver {
	retries := workqueue.NewTypedItemExponentialFailureRateLimiter[ChartSource](firstChartRetry, lastChartRetry)
	return &Resolver{
		ask:     ask,
		enqueue: enqueue,
		clock:   c,
		queue:   workqueue.NewTypedRateLimitingQueueWithConfig(retries, workqueue.TypedRateLimitingQueueConfig[ChartSource]{Clock: c}),
		answers: map[ChartSource]*answer{},
		asking:  map[string]int{},
		put:     map[string][]ChartSource{},
	}
}

// Resolve implements [Charts].
func (r *Resolver) Resolve(tenant string, source ChartSource) (ResolvedChart, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	a := r.answers[source]
	if a == nil {
		r.sweep()
		a = &answer{err: ErrAsking}
		r.answers[source] = a
		r.queue.Add(source)
	}
	a.asked = r.clock.Now()
	if !a.chart.known() {
		if !slices.Contains(a.waiting, tenant) {
			a.waiting = append(a.waiting, tenant)
		}
		return ResolvedChart{}, a.err
	}
	if r.clock.Since(a.at) > chartAge {
		r.queue.Add(source)
	}
	return a.chart, nil
}

// Start runs the workers until ctx is done.
func (r *Resolver) Start(ctx context.Context) error {
	go func() {
		<-ctx.Done()
		r.queue.ShutDown()
	}()
	var all sync.WaitGroup
	for range lookups {
		all.Go(func() {
			for r.next(ctx) {
			}
		})
	}
	all.Wait()
	return nil
}

func (r *Resolver) next(ctx context.Context) bool {
	source, down := r.queue.Get()
	if down {
		return false
	}
	defer r.queue.Done(source)
	if r.idle(source) {
		r.queue.Forget(source)
		return true
	}
	tenant, ok := r.begin(source)
	if !ok {
		return true
	}
	defer r.end(tenant)
	asked, cancel := context.WithTimeout(ctx, chartTimeout)
	chart, err := r.ask(asked, tenant, source)
	cancel()
	for _, tenant := range r.learn(source, chart, err) {
		r.enqueue(tenant)
	}
	if err != nil {
		r.queue.AddRateLimited(source)
		return true
	}
	r.queue.Forget(source)
	return true
}

// begin charges a lookup to the tenant that has waited longest. If that tenant is at its limit, the lookup is deferred until one of
// its others ends.
func (r *Resolver) begin(source ChartSource) (tenant string, ok bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if a := r.answers[source]; a != nil && len(a.waiting) > 0 {
		tenant = a.waiting[0]
	}
	if r.asking[tenant] >= lookupsOfTenant {
		r.put[tenant] = append(r.put[tenant], source)
		return tenant, false
	}
	r.asking[tenant]++
	return tenant, true
}

func (r *Resolver) end(tenant string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.asking[tenant]--; r.asking[tenant] == 0 {
		delete(r.asking, tenant)
	}
	for _, source := range r.put[tenant] {
		r.queue.Add(source)
	}
	delete(r.put, tenant)
}

// idle evicts a chart if it is unused, and reports whether it did.
func (r *Resolver) idle(source ChartSource) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.unwanted(source) {
		return false
	}
	delete(r.answers, source)
	return true
}

// unwanted reports whether a chart has been unused for too long or is already evicted.
func (r *Resolver) unwanted(source ChartSource) bool {
	a, ok := r.answers[source]
	idle := chartIdle
	if source.Values != "" || source.Image != (ImageQuery{}) {
		idle = componentIdle
	}
	return !ok || r.clock.Since(a.asked) > idle
}

// sweep evicts the unused resolved charts.
func (r *Resolver) sweep() {
	for source, a := range r.answers {
		if a.chart.known() && r.unwanted(source) {
			delete(r.answers, source)
		}
	}
}

// learn stores a result and returns the tenants to enqueue. A failed refresh keeps the previous result.
func (r *Resolver) learn(source ChartSource, chart ResolvedChart, err error) []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	a, ok := r.answers[source]
	if !ok {
		return nil
	}
	if err != nil && a.chart.known() {
		return nil
	}
	if err != nil {
		changed := err.Error() != a.err.Error()
		a.err = err
		if !changed {
			return nil
		}
		return slices.Clone(a.waiting)
	}
	enqueued := a.waiting
	*a = answer{chart: chart, at: r.clock.Now(), asked: a.asked}
	return enqueued
}
