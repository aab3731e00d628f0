package render

import (
	"context"
	"slices"
	"sync"
)

// slots limits the number of concurrent renders. Waiters are served in order, except that a waiter is skipped while its tenant holds the
// maximum number of slots for one tenant.
type slots struct {
	share int

	mu      sync.Mutex
	free    int
	used    map[string]int
	waiting []*waiter
}

type waiter struct {
	tenant string
	served chan struct{}
}

func newSlots(together, share int) *slots {
	return &slots{share: share, free: together, used: map[string]int{}}
}

// take waits for a slot and returns the function that releases it.
func (s *slots) take(ctx context.Context, tenant string) (func(), error) {
	w := &waiter{tenant: tenant, served: make(chan struct{})}
	s.mu.Lock()
	s.waiting = append(s.waiting, w)
	s.serve()
	s.mu.Unlock()
	select {
	case <-w.served:
		return func() { s.giveBack(tenant) }, nil
	case <-ctx.Done():
	}
	s.mu.Lock()
	i := slices.Index(s.waiting, w)
	if i >= 0 {
		s.waiting = slices.Delete(s.waiting, i, i+1)
	}
	s.mu.Unlock()
	if i < 0 {
		s.giveBack(tenant) // The slot was granted just as ctx ended.
	}
	return nil, ctx.Err()
}

// serve hands free slots to eligible waiters. The caller holds mu.
func (s *slots) serve() {
	s.waiting = slices.DeleteFunc(s.waiting, func(w *waiter) bool {
		if s.free == 0 || s.used[w.tenant] >= s.share {
			return false
		}
		s.free--
		s.used[w.tenant]++
		close(w.served)
		return true
	})
}

func (s *slots) giveBack(tenant string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.free++
	if s.used[tenant]--; s.used[tenant] == 0 {
		delete(s.used, tenant)
	}
	s.serve()
}
