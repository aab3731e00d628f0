package clusterclient

import (
	"context"
	"sync/atomic"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	toolscache "k8s.io/client-go/tools/cache"
)

// objectCost is the estimated number of bytes that an object takes in memory in addition to its serialized size.
const objectCost = 1 << 10

// informerMemory tracks the memory of the informers on a tenant's cluster.
type informerMemory struct {
	onExcess func(*ExcessError)
	// stored is the memory of cached objects. gathered is the memory of objects in unfinished lists.
	stored, gathered part
	// turn is a semaphore that lets one informer list at a time, which limits concurrent responses.
	turn chan struct{}
	// refused is a list request that the server rejected, for example as forbidden, or nil.
	refused atomic.Pointer[refusal]
}

// A refusal holds the error of a rejected list request, and identifies the informer that sent the request.
type refusal struct {
	of  *listAccountant
	err error
}

func newInformerMemory(h *tenantMemory, onExcess func(*ExcessError)) *informerMemory {
	return &informerMemory{onExcess: onExcess, stored: part{all: &h.stored}, gathered: part{all: &h.gathered}, turn: make(chan struct{}, 1)}
}

// giveBack releases the cluster's part of the tenant's budget when its watches end.
func (k *informerMemory) giveBack() {
	if k != nil {
		k.stored.add(-k.stored.mine.Load())
		k.gathered.add(-k.gathered.mine.Load())
	}
}

// A part is one cluster's share of a tenant-wide counter.
type part struct {
	mine atomic.Int64
	all  *atomic.Int64
}

// add adds an amount to the cluster's counter and to the tenant's counter, and returns the tenant's total.
func (p *part) add(more int64) int64 {
	p.mine.Add(more)
	return p.all.Add(more)
}

// store updates the memory counters for an added, changed or deleted object. Either argument may be nil.
func (k *informerMemory) store(before, after any) {
	if k != nil {
		_ = k.note(&k.stored, weight(after)-weight(before)) // Ignore the error: onExcess reports it.
	}
}

// note adds to a counter, and returns an error if the tenant is over the limit.
func (k *informerMemory) note(of *part, more int64) *ExcessError {
	if of.add(more) <= maxKept {
		return nil
	}
	over := excess("has so many namespaces and objects with an environment label that they", maxKept)
	k.onExcess(over)
	k.giveBack() // Release now, or the tenant's other clusters would exceed the limit until this cluster's watches end.
	return over
}

// weight estimates an object's size in memory.
func weight(obj any) int64 {
	switch o := obj.(type) {
	case nil:
		return 0
	case interface{ Size() int }: // serialized size
		return objectCost + int64(o.Size())
	}
	return objectCost
}

// newInformer returns an informer that counts the memory of its unfinished lists. The memory of cached objects is counted by the event
// handler.
func (k *informerMemory) newInformer(lw toolscache.ListerWatcher, obj runtime.Object, resync time.Duration, indexers toolscache.Indexers) toolscache.SharedIndexInformer {
	if k != nil {
		g := &listAccountant{informerMemory: k, from: toolscache.ToListerWatcherWithContext(lw)}
		lw = &toolscache.ListWatch{ListWithContextFunc: g.list, WatchFuncWithContext: g.watch}
	}
	return toolscache.NewSharedIndexInformer(lw, obj, resync, indexers)
}

// listAccountant counts the memory of an informer's unfinished list, which consists of list pages or of a watch's initial events. An API
// server could send an endless series of either.
type listAccountant struct {
	*informerMemory
	from toolscache.ListerWatcherWithContext
	sum  atomic.Int64
}

func (g *listAccountant) list(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
	select {
	case <-ctx.Done():
		return nil, ctx.Err()
	case g.turn <- struct{}{}:
		defer func() { <-g.turn }()
	}
	if o.Continue == "" {
		g.done()
	}
	if o.ResourceVersion == "0" {
		o.ResourceVersion = "" // With resource version "0", the API server's watch cache returns everything in one page.
	}
	page, err := g.from.ListWithContext(ctx, o)
	g.recordListError(err)
	if err != nil {
		return nil, err //nolint:wrapcheck // The informer inspects the error's type.
	}
	if err := meta.EachListItem(page, func(obj runtime.Object) error { return g.gather(obj) }); err != nil {
		return nil, err
	}
	if l, err := meta.ListAccessor(page); err == nil && l.GetContinue() == "" {
		g.done()
	}
	return page, nil
}

// recordListError records the first list request that the API server rejected. It clears the record once the requests of the same informer
// are no longer rejected.
func (g *listAccountant) recordListError(err error) {
	if first := g.refused.Load(); first != nil && first.of != g {
		return
	}
	if kerrors.ReasonForError(err) == metav1.StatusReasonUnknown {
		g.refused.Store(nil)
		return
	}
	g.refused.Store(&refusal{g, err})
}

// watch starts a watch and accounts for its initial events, if any were requested.
func (g *listAccountant) watch(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
	g.done()
	w, err := g.from.WatchWithContext(ctx, o)
	if err != nil || o.SendInitialEvents == nil || !*o.SendInitialEvents {
		return w, err //nolint:wrapcheck // The informer inspects the error's type.
	}
	complete := false
	return watch.Filter(w, func(e watch.Event) (watch.Event, bool) {
		switch {
		case complete:
		case e.Type == watch.Bookmark:
			if m, err := meta.Accessor(e.Object); err == nil && m.GetAnnotations()[metav1.InitialEventsAnnotationKey] == "true" {
				complete = true
				g.done()
			}
		default:
			return e, g.gather(e.Object) == nil
		}
		return e, true
	}), nil
}

func (g *listAccountant) gather(obj runtime.Object) error {
	w := weight(obj)
	g.sum.Add(w)
	if over := g.note(&g.gathered, w); over != nil {
		return over
	}
	return nil
}

// done subtracts the memory of the list from the gathered counter.
func (g *listAccountant) done() { g.gathered.add(-g.sum.Swap(0)) }
