//go:build linux

package session

import (
	"sync"
	"time"
)

// idleDelayBeats is the number of heartbeat intervals for which a connection still counts as use after its last channel closes. It is
// longer than the interval between two activity samples, so that short commands are detected.
const idleDelayBeats = 8

// A use tracks whether the connection has open channels, and exposes that to package activity through the process name. A connection that
// is only kept open, such as by ControlPersist, does not prevent the environment from becoming idle.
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

// during counts the connection as in use while serve runs.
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

// end prevents later channels from resetting the process name to "agent", so that the process can keep [ReaperName].
func (u *use) end() {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.ended = true
}
