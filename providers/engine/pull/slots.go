package pull

import (
	"sync"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// maxPulls limits the concurrent pulls on one node.
const maxPulls = 4

// slots limits the concurrent pulls of each node. A pull that gets no slot is not queued. Its object is reconciled again when a slot is
// freed, so that no pull starts for an image that is no longer needed.
type slots struct {
	mu      sync.Mutex
	taken   map[string]int
	waiting map[string]map[client.ObjectKey]bool
}

// take takes a slot on the request's node, and reports whether one was free. If not, it records the object as waiting.
func (s *slots) take(r Request) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.taken == nil {
		s.taken, s.waiting = map[string]int{}, map[string]map[client.ObjectKey]bool{}
	}
	if s.taken[r.Node] < maxPulls {
		s.taken[r.Node]++
		return true
	}
	if s.waiting[r.Node] == nil {
		s.waiting[r.Node] = map[client.ObjectKey]bool{}
	}
	s.waiting[r.Node][r.For] = true
	return false
}

// release frees a slot, and returns the objects that waited for one.
func (s *slots) release(node string) map[client.ObjectKey]bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.taken[node]--; s.taken[node] == 0 {
		delete(s.taken, node)
	}
	waited := s.waiting[node]
	delete(s.waiting, node)
	return waited
}
