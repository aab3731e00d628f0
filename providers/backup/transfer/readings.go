package transfer

import (
	"context"
	"sync"
	"time"

	utilcache "k8s.io/apimachinery/pkg/util/cache"

	"github.com/steading-dev/steading/providers/backup/bundle"
)

const (
	// maxReadings is how many bundles are read back at a time, for each kind of holder.
	maxReadings = 2
	// readingPoll is how soon a holder first asks for the result.
	readingPoll = 300 * time.Millisecond
	// readingLimit ends a reading whose connection hangs.
	readingLimit = 12 * time.Hour
)

// readings verify bundles in the background, since that takes longer than a reconcile may.
type readings struct {
	mu      sync.Mutex
	running map[string]int
	results *utilcache.Expiring
}

type reading struct {
	begun  time.Time
	done   bool
	bundle *bundle.Bundle
	err    error
}

func newReadings() *readings {
	return &readings{running: map[string]int{}, results: utilcache.NewExpiring()}
}

// readBack returns a bundle once all of it was verified, and nil until then. A result is kept for a while, a
// refusal longest: each new reading downloads the whole bundle.
func (r *run) readBack(ctx context.Context, id string) (*bundle.Bundle, error) {
	all, kind, key := r.readings, r.kind, string(r.owner.GetUID())+id
	all.mu.Lock()
	defer all.mu.Unlock()
	kept, _ := all.results.Get(key)
	result, begun := kept.(reading)
	if result.done {
		return result.bundle, result.err
	}
	r.Message, r.again = "reading the bundle to verify it", min(max(r.now.Sub(result.begun)/4, readingPoll), poll)
	if !begun && all.running[kind] < maxReadings {
		r.again = readingPoll
		all.running[kind]++
		all.results.Set(key, reading{begun: r.now}, readingLimit)
		go func() {
			ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), readingLimit)
			defer cancel()
			b, err := r.catalog.Bundle(ctx, id)
			if err == nil {
				err = b.Verify(ctx)
			}
			life := time.Minute
			if reasonOf(err) != "" {
				life = 24 * time.Hour
			}
			all.mu.Lock()
			defer all.mu.Unlock()
			all.running[kind]--
			all.results.Set(key, reading{done: true, bundle: b, err: err}, life)
		}()
	}
	return nil, nil //nolint:nilnil // There is no result yet.
}
