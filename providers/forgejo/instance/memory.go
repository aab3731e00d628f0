package instance

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

// A memory holds in-process state about a runner that no object records. A restart resets its timers, which can delay a runner's result but
// never hasten it.
type memory struct {
	// registered is when the runner was registered by this process.
	registered time.Time
	// gone, ended and idle are when the runner was first seen deregistered, exited, and without a job.
	gone, ended, idle time.Time
	// stopped is when the child of a busy runner was first requested to stop.
	stopped time.Time
	// secret is the UID of the credentials Secret, and seen is when it was last known to exist.
	secret types.UID
	seen   time.Time
	// spent is true if the credential was deleted after the result was recorded.
	spent bool
	// child is the UID of the child, if this process created it.
	child types.UID
	// tasks are the IDs of the tasks that were running at the last call of free.
	tasks map[int64]bool
}

// memories holds the memory of each RunnerInstance, by UID.
type memories struct {
	mu sync.Mutex
	by map[types.UID]*memory
}

// of returns an instance's memory. That needs no lock, because reconciles of one object never overlap.
func (m *memories) of(uid types.UID) *memory {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.by == nil {
		m.by = map[types.UID]*memory{}
	}
	if m.by[uid] == nil {
		m.by[uid] = &memory{}
	}
	return m.by[uid]
}

func (m *memories) forget(uid types.UID) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.by, uid)
}

// since returns how long a condition has been true. It stores the start time in t, and clears t when the condition is false.
func since(t *time.Time, so bool, now time.Time) time.Duration {
	switch {
	case !so:
		*t = time.Time{}
		return 0
	case t.IsZero():
		*t = now
	}
	return now.Sub(*t)
}
