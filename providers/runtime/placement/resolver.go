package placement

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
)

// lookupCache provides the results of background lookups in registries and clusters.
type lookupCache[Q comparable, A any] interface {
	// Resolve never blocks. It returns errLookupPending during the first lookup, and enqueues the tenant when the result arrives.
	Resolve(tenant string, question Q) (A, error)
}

// errLookupPending means that a lookup is in progress.
var errLookupPending = errors.New("waiting for the registry's response")

// A LookupFunc performs a lookup on behalf of a tenant. The tenant is empty for a background refresh.
type LookupFunc[Q comparable, A any] func(ctx context.Context, tenant string, question Q) (A, error)

const (
	// refreshAge is the age at which a result is refreshed in the background.
	refreshAge = 10 * time.Minute
	// firstRetry and lastRetry bound the backoff after a failed lookup.
	firstRetry = time.Second
	lastRetry  = 2 * time.Minute
	// lookupTimeout bounds one lookup.
	lookupTimeout = time.Minute
	// lookups is the maximum number of concurrent lookups. One tenant may use half of them, so that its deliberately slow charts cannot
	// starve other tenants.
	lookups         = 8
	lookupsOfTenant = lookups / 2
)

// A resolver implements lookupCache with background lookups, so that admission never waits for a registry or for rendering. It is a
// manager.Runnable.
type resolver[Q comparable, A any] struct {
	ask LookupFunc[Q, A]
	// keep returns how long an unused result is cached.
	keep func(Q) time.Duration
	// expiry is the age at which a result is no longer used. If expiry is zero, an old result is still used during a refresh and after a
	// failed refresh.
	expiry  time.Duration
	enqueue func(tenant string)
	clock   clock.WithTicker
	queue   workqueue.TypedRateLimitingInterface[Q]

	mu      sync.Mutex
	answers map[Q]*lookupEntry[A]
	// asking is the number of running lookups of each tenant. put holds each tenant's lookups that were deferred because the tenant was at
	// its limit.
	asking map[string]int
	put    map[string][]Q
}

// lookupEntry holds a lookup's result and the tenants that wait for it.
type lookupEntry[A any] struct {
	result  A // zero while err is set
	err     error
	at      time.Time
	asked   time.Time
	waiting []string
}

// newResolver returns a resolver that performs lookups with ask and then calls enqueue for the waiting tenants.
func newResolver[Q comparable, A any](
	ask LookupFunc[Q, A], keep func(Q) time.Duration, enqueue func(tenant string), c clock.WithTicker,
) *resolver[Q, A] {
	retries := workqueue.NewTypedItemExponentialFailureRateLimiter[Q](firstRetry, lastRetry)
	return &resolver[Q, A]{
		keep:    keep,
		ask:     ask,
		enqueue: enqueue,
		clock:   c,
		queue:   workqueue.NewTypedRateLimitingQueueWithConfig(retries, workqueue.TypedRateLimitingQueueConfig[Q]{Clock: c}),
		answers: map[Q]*lookupEntry[A]{},
		asking:  map[string]int{},
		put:     map[string][]Q{},
	}
}

// Resolve implements lookupCache.
func (r *resolver[Q, A]) Resolve(tenant string, question Q) (A, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	a := r.answers[question]
	if a == nil || a.err == nil && r.expiry > 0 && r.clock.Since(a.at) > r.expiry {
		r.sweep()
		a = &lookupEntry[A]{err: errLookupPending}
		r.answers[question] = a
		r.queue.Add(question)
	}
	a.asked = r.clock.Now()
	if a.err != nil {
		if !slices.Contains(a.waiting, tenant) {
			a.waiting = append(a.waiting, tenant)
		}
		return a.result, a.err
	}
	if r.clock.Since(a.at) > refreshAge {
		r.queue.Add(question)
	}
	return a.result, nil
}

// Start runs the workers until ctx is done.
func (r *resolver[Q, A]) Start(ctx context.Context) error {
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

func (r *resolver[Q, A]) next(ctx context.Context) bool {
	question, down := r.queue.Get()
	if down {
		return false
	}
	defer r.queue.Done(question)
	if r.idle(question) {
		r.queue.Forget(question)
		return true
	}
	tenant, ok := r.begin(question)
	if !ok {
		return true
	}
	defer r.end(tenant)
	asked, cancel := context.WithTimeout(ctx, lookupTimeout)
	result, err := r.ask(asked, tenant, question)
	cancel()
	for _, tenant := range r.store(question, result, err) {
		r.enqueue(tenant)
	}
	if err != nil {
		r.queue.AddRateLimited(question)
		return true
	}
	r.queue.Forget(question)
	return true
}

// begin counts a lookup against the tenant that has waited longest for it. If that tenant is at its limit, begin returns false and defers
// the lookup until one of the tenant's running lookups finishes.
func (r *resolver[Q, A]) begin(question Q) (tenant string, ok bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if a := r.answers[question]; a != nil && len(a.waiting) > 0 {
		tenant = a.waiting[0]
	}
	if r.asking[tenant] >= lookupsOfTenant {
		r.put[tenant] = append(r.put[tenant], question)
		return tenant, false
	}
	r.asking[tenant]++
	return tenant, true
}

func (r *resolver[Q, A]) end(tenant string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.asking[tenant]--; r.asking[tenant] == 0 {
		delete(r.asking, tenant)
	}
	for _, question := range r.put[tenant] {
		r.queue.Add(question)
	}
	delete(r.put, tenant)
}

// idle evicts a result that has been unused for too long, and reports whether the result is now gone.
func (r *resolver[Q, A]) idle(question Q) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.unwanted(question) {
		return false
	}
	delete(r.answers, question)
	return true
}

// unwanted reports whether a result has been unused for too long or is already evicted.
func (r *resolver[Q, A]) unwanted(question Q) bool {
	a, ok := r.answers[question]
	return !ok || r.clock.Since(a.asked) > r.keep(question)
}

// sweep evicts the unused results.
func (r *resolver[Q, A]) sweep() {
	for question, a := range r.answers {
		if a.err == nil && r.unwanted(question) {
			delete(r.answers, question)
		}
	}
}

// store stores a result and returns the tenants to enqueue. A failed refresh keeps the previous result.
func (r *resolver[Q, A]) store(question Q, result A, err error) []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	a, ok := r.answers[question]
	if !ok {
		return nil
	}
	if err != nil && a.err == nil {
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
	*a = lookupEntry[A]{result: result, at: r.clock.Now(), asked: a.asked}
	return enqueued
}
