package reconciliation

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	utilcache "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/internal/framework"
)

const (
	// maxReadings is the number of bundles that are read concurrently for each kind of transfer object (TenantExport, TenantRestore or
	// Origin).
	maxReadings = 2
	// readingLimit is the timeout for a read whose connection hangs.
	readingLimit = 12 * time.Hour
)

// Readings tracks the bundles that are read in the background, because reading takes too long for a reconcile.
type Readings struct {
	mu      sync.Mutex
	running map[string]int
	results *utilcache.Expiring
	// waiting holds the objects of each kind that wait for a read to finish: their own read, or one that occupies a slot.
	waiting  map[string]sets.Set[client.ObjectKey]
	triggers map[string]*framework.Trigger
}

type reading[T any] struct {
	done   bool
	result *T
	err    error
}

func newReadings() *Readings {
	all := &Readings{
		running: map[string]int{}, results: utilcache.NewExpiring(),
		waiting: map[string]sets.Set[client.ObjectKey]{}, triggers: map[string]*framework.Trigger{},
	}
	for _, kind := range []string{v1alpha1.TenantExportKind, v1alpha1.TenantRestoreKind, v1alpha1.OriginKind} {
		all.waiting[kind] = sets.New[client.ObjectKey]()
		all.triggers[kind] = &framework.Trigger{}
	}
	return all
}

// Finished returns a watch that enqueues the waiting objects of a kind whenever one of that kind's reads has finished.
func (all *Readings) Finished(kind string) source.Source { return all.triggers[kind] }

// Busy reports whether any bundle is being read.
func (all *Readings) Busy() bool {
	all.mu.Lock()
	defer all.mu.Unlock()
	return slices.ContainsFunc(slices.Collect(maps.Values(all.running)), func(n int) bool { return n > 0 })
}

// ReadBack returns a bundle once it was verified, and nil until then.
func (r *Run) ReadBack(ctx context.Context, id string, bases Bases) (*bundle.Bundle, error) {
	c, began := r.Catalog, r.Status.Now
	progress, discard := r.readProgress(id)
	verified, err := InBackground(ctx, r, id, "reading the bundle to verify it", func(ctx context.Context) (*bundle.Bundle, error) {
		b, err := c.Bundle(ctx, id)
		if err != nil {
			return nil, err
		}
		read := b
		if bases == UnverifiedBases && b.Listed(ctx) {
			read = r.Readings.trustingRecentBases(b, began)
		}
		if err := progress.meter.Attach(read).Verify(ctx); err != nil {
			return b, err
		}
		r.Readings.recordBases(read, began)
		return b, nil
	})
	if verified == nil && err == nil {
		progress.show(r.Status, r.Kind)
	} else {
		discard()
	}
	return verified, err
}

// InBackground runs read in the background. It returns the result once there is one, and nil until then. name distinguishes the reads of
// one transfer. Results are cached, because each new read downloads the whole bundle. Rejections are cached longest.
func InBackground[T any](ctx context.Context, r *Run, name, doing string, read func(context.Context) (*T, error)) (*T, error) {
	all, kind, key := r.Readings, r.Kind, string(r.Owner.GetUID())+name
	all.mu.Lock()
	defer all.mu.Unlock()
	kept, _ := all.results.Get(key)
	last, begun := kept.(reading[T])
	if last.done {
		return last.result, last.err
	}
	r.Status.Wait(doing)
	all.waiting[kind].Insert(client.ObjectKeyFromObject(r.Owner))
	if !begun && all.running[kind] < maxReadings {
		all.running[kind]++
		all.results.Set(key, reading[T]{}, readingLimit)
		go func() {
			ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), readingLimit)
			defer cancel()
			result, err := read(ctx)
			life := time.Minute
			if failure.Reason(err) != "" && !errors.Is(err, catalog.ErrNoKey) {
				life = 24 * time.Hour
			}
			all.mu.Lock()
			defer all.mu.Unlock()
			all.running[kind]--
			all.results.Set(key, reading[T]{done: true, result: result, err: err}, life)
			for owner := range all.waiting[kind] {
				all.triggers[kind].EnqueueKey(owner)
			}
			clear(all.waiting[kind])
		}()
	}
	return nil, nil //nolint:nilnil // The reading is under way.
}
