package reconciliation

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	utilcache "k8s.io/apimachinery/pkg/util/cache"

	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
)

const (
	// maxReadings is the number of bundles that are read concurrently for each kind of transfer object (TenantExport, TenantRestore or
	// Origin).
	maxReadings = 2
	// readingPoll is the delay before a transfer first polls for the result of a read.
	readingPoll = 300 * time.Millisecond
	// readingLimit is the timeout for a read whose connection hangs.
	readingLimit = 12 * time.Hour
)

// Readings tracks the bundles that are read in the background, because reading takes too long for a reconcile.
type Readings struct {
	mu      sync.Mutex
	running map[string]int
	results *utilcache.Expiring
}

type reading[T any] struct {
	begun  time.Time
	done   bool
	result *T
	err    error
}

func newReadings() *Readings {
	return &Readings{running: map[string]int{}, results: utilcache.NewExpiring()}
}

// Busy reports whether any bundle is being read.
func (all *Readings) Busy() bool {
	all.mu.Lock()
	defer all.mu.Unlock()
	return slices.ContainsFunc(slices.Collect(maps.Values(all.running)), func(n int) bool { return n > 0 })
}

// ReadBack returns a bundle once all of it was verified, and nil until then.
func (r *Run) ReadBack(ctx context.Context, id string) (*bundle.Bundle, error) {
	c := r.Catalog
	return InBackground(ctx, r, id, "reading the bundle to verify it", func(ctx context.Context) (*bundle.Bundle, error) {
		b, err := c.Bundle(ctx, id)
		if err == nil {
			err = b.Verify(ctx)
		}
		return b, err
	})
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
	r.Status.Message = doing
	r.Status.Again = min(max(r.Status.Now.Sub(last.begun)/4, readingPoll), Poll)
	if !begun && all.running[kind] < maxReadings {
		r.Status.Again = readingPoll
		all.running[kind]++
		all.results.Set(key, reading[T]{begun: r.Status.Now}, readingLimit)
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
		}()
	}
	return nil, nil //nolint:nilnil // The reading is under way.
}
