package transfer

import (
	"context"
	"errors"
	"sync"
	"time"

	utilcache "k8s.io/apimachinery/pkg/util/cache"

	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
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
	begun    time.Time
	done     bool
	bundle   *bundle.Bundle
	location *catalog.Location
	err      error
}

func newReadings() *readings {
	return &readings{running: map[string]int{}, results: utilcache.NewExpiring()}
}

// readBack returns a bundle once all of it was verified, and nil until then.
func (r *run) readBack(ctx context.Context, id string) (*bundle.Bundle, error) {
	c := r.catalog
	result := r.inBackground(ctx, id, "reading the bundle to verify it", func(ctx context.Context) reading {
		b, err := c.Bundle(ctx, id)
		if err == nil {
			err = b.Verify(ctx)
		}
		return reading{bundle: b, err: err}
	})
	return result.bundle, result.err
}

// inBackground returns the result of read once there is one, and until then one that is not done. A result is kept for a while, a
// refusal longest: each new reading downloads the whole bundle.
func (r *run) inBackground(ctx context.Context, name, doing string, read func(context.Context) reading) reading {
	all, kind, key := r.readings, r.kind, string(r.owner.GetUID())+name
	all.mu.Lock()
	defer all.mu.Unlock()
	kept, _ := all.results.Get(key)
	result, begun := kept.(reading)
	if result.done {
		return result
	}
	r.Message, r.again = doing, min(max(r.now.Sub(result.begun)/4, readingPoll), poll)
	if !begun && all.running[kind] < maxReadings {
		r.again = readingPoll
		all.running[kind]++
		all.results.Set(key, reading{begun: r.now}, readingLimit)
		go func() {
			ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), readingLimit)
			defer cancel()
			result, life := read(ctx), time.Minute
			if result.done = true; reasonOf(result.err) != "" && !errors.Is(result.err, catalog.ErrNoKey) {
				life = 24 * time.Hour
			}
			all.mu.Lock()
			defer all.mu.Unlock()
			all.running[kind]--
			all.results.Set(key, result, life)
		}()
	}
	return reading{}
}
