package freeze

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// A record describes the last freeze of a container. Its times are relative to the machine's boot.
type record struct {
	ID    string   `json:"id"`
	Timer identity `json:"timer"`
	// Stopped lists parents before their children. It omits jobs that a user had already stopped, so that they stay stopped.
	Stopped []identity    `json:"stopped"`
	Began   time.Duration `json:"began"`
	Until   time.Duration `json:"until"`
	Ended   time.Duration `json:"ended"`
	Held    bool          `json:"held"`
}

// thaw resumes the stopped processes, and marks the freeze as finished. It resumes children before their parents, because a shell that sees
// its job stopped moves the job to the background.
func (r *record) thaw(held bool) {
	if r.Ended != 0 {
		return
	}
	for _, p := range slices.Backward(r.Stopped) {
		if p.alive() {
			_ = syscall.Kill(p.PID, syscall.SIGCONT) // It may just have been killed.
		}
	}
	r.Stopped, r.Ended, r.Held = nil, uptime(), held
}

func (c Container) file() string { return filepath.Join(c.Dir, ".steading-freeze") }

// withRecord calls change with the record under an exclusive lock, and saves the record if it changed.
func (c Container) withRecord(change func(*record) error) error {
	dir, err := os.Open(c.Dir)
	if err != nil {
		return err
	}
	defer func() { _ = dir.Close() }()
	if err := unix.Flock(int(dir.Fd()), unix.LOCK_EX); err != nil {
		return fmt.Errorf("cannot lock %s: %w", c.Dir, err)
	}
	r := &record{}
	if text, err := os.ReadFile(c.file()); err != nil || json.Unmarshal(text, r) != nil {
		*r = record{}
	}
	before := *r
	err = change(r)
	if r.ID != before.ID || r.Until != before.Until || r.Ended != before.Ended {
		err = errors.Join(err, c.save(r))
	}
	return err
}

func (c Container) save(r *record) error {
	text, err := json.Marshal(r)
	if err == nil {
		err = os.WriteFile(c.file()+".new", text, 0o600)
	}
	if err != nil {
		return err
	}
	return os.Rename(c.file()+".new", c.file())
}

func uptime() time.Duration {
	var now unix.Timespec
	_ = unix.ClockGettime(unix.CLOCK_BOOTTIME, &now) // Cannot fail: Linux has this clock.
	return time.Duration(now.Nano())
}
