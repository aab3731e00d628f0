//go:build linux

package session

import (
	"sync"
	"time"
)

// afterglowBeats is how long a connection still counts as use after its last channel. It outlasts the time between two samples, so
// that short commands are seen.
const afterglowBeats = 8

// A use tells the samples of package activity, by the process's name, whether the connection carries anything. A connection that is
// only kept open, as by ControlPersist, does not keep the environment awake.
type use struct {
	afterglow time.Duration

	mu       sync.Mutex
	channels int
	ended    bool
	timer    *time.Timer
}

func newUse(afterglow time.Duration) *use {
	u := &use{afterglow: afterglow}
	u.timer = time.AfterFunc(afterglow, func() {
		u.mu.Lock()
		defer u.mu.Unlock()
		if u.channels == 0 {
			rename(ReaperName)
		}
	})
	return u
}

// during counts the time that a channel is served.
func (u *use) during(serve func()) {
	u.count(1)
	defer u.count(-1)
	serve()
}

func (u *use) count(channels int) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.channels += channels; u.channels == 0 {
		u.timer.Reset(u.afterglow)
	} else if !u.ended {
		rename("agent")
	}
}

// end leaves the process's name to the reaper.
func (u *use) end() {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.ended = true
}
