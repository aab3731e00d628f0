//go:build linux

package session

import (
	"context"
	"errors"
	"maps"
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// reapers are the names of first processes that are known to reap orphans.
var reapers = []string{"agent", "pause", "tini", "tini-static", "docker-init", "dumb-init", "catatonit", "s6-svscan", "systemd"}

// children tracks the commands that the SSH client has started, and the orphaned processes that they leave.
type children struct {
	// mu is held while a command starts, so that neither a stop nor the reaper misses a command that is already running.
	mu      sync.Mutex
	running map[int]*child
	// none is closed when all commands and orphans have exited. It is nil before the first command.
	none    chan struct{}
	reaping bool
}

// A child is a process that the SSH client has started.
type child struct {
	pid int
	// ended is closed once code is set. For a killed command, code is 128 plus the signal number.
	ended chan struct{}
	code  uint32
}

// adoptOrphans makes this process the parent of its descendants' orphans, since the container's first process may not reap them.
func adoptOrphans() *children {
	_ = unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) // Ignore the error: a sandbox may reject this call.
	return &children{running: map[int]*child{}}
}

func (c *children) start(program string, args []string, attributes *syscall.ProcAttr) (*child, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	pid, err := syscall.ForkExec(program, args, attributes) //nolint:gosec // The caller may run anything here.
	if err != nil {
		return nil, err
	}
	c.running[pid] = &child{pid: pid, ended: make(chan struct{})}
	if !c.reaping {
		c.reaping, c.none = true, make(chan struct{})
		go c.reap()
	}
	return c.running[pid], nil
}

// snapshot returns the running commands and the channel c.none.
func (c *children) snapshot() (running []*child, none <-chan struct{}) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Collect(maps.Values(c.running)), c.none
}

func (c *children) reap() {
	for {
		var status syscall.WaitStatus
		switch pid, err := syscall.Wait4(-1, &status, 0, nil); {
		case err == nil:
			c.end(pid, status)
		case !errors.Is(err, syscall.EINTR) && c.stopReaping():
			return
		}
	}
}

func (c *children) end(pid int, status syscall.WaitStatus) {
	c.mu.Lock()
	defer c.mu.Unlock()
	command := c.running[pid]
	if command == nil {
		return // An orphan.
	}
	code := status.ExitStatus()
	if status.Signaled() {
		code = 128 + int(status.Signal())
	}
	command.code = uint32(code) //nolint:gosec // An exit code is below 256.
	delete(c.running, pid)
	close(command.ended)
}

// stopReaping marks reaping as finished and returns true, unless a command has started since the last child exited.
func (c *children) stopReaping() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.reaping = len(c.running) > 0; !c.reaping {
		close(c.none)
	}
	return !c.reaping
}

// overdue returns a channel that is closed once the container is stopping and the given duration has passed since the commands exited. If
// no command was ever started, there is no delay.
func (c *children) overdue(stopping context.Context, after time.Duration) <-chan struct{} {
	due := make(chan struct{})
	context.AfterFunc(stopping, func() {
		running, none := c.snapshot()
		for _, command := range running {
			<-command.ended
		}
		if none != nil {
			time.Sleep(after)
		}
		close(due)
	})
	return due
}

// linger waits until no child is left or the container stops. It returns immediately if PID 1 is known to reap orphans.
func (c *children) linger(stopping context.Context) {
	first, _ := os.ReadFile("/proc/1/comm") // On error, assume that PID 1 does not reap.
	_, none := c.snapshot()
	if none == nil || slices.Contains(reapers, strings.TrimSpace(string(first))) {
		return
	}
	rename(ReaperName)
	debug.FreeOSMemory()
	select {
	case <-none:
	case <-stopping.Done():
	}
}

// rename sets the process name, which package activity reads. If that fails, the agent continues to count as use of the environment, which
// is the safe outcome.
func rename(name string) { _ = os.WriteFile("/proc/self/comm", []byte(name), 0) }
