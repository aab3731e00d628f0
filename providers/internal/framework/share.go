package framework

import "sync"

// share counts the workers of one controller that each group occupies. The group with the empty name has no limit.
type share struct {
	most int
	mu   sync.Mutex
	used map[string]int
}

func (s *share) take(group string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if group != "" && s.used[group] >= s.most {
		return false
	}
	s.used[group]++
	return true
}

func (s *share) release(group string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.used[group]--; s.used[group] == 0 {
		delete(s.used, group)
	}
}
