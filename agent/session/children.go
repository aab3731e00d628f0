//go:build linux

package session

import (
	"context"
	"errors"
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

// children are the session's command, and the orphans that it leaves.
type children struct {
	// mu is held while the command starts, so that a stop never overlooks one that runs already.
	mu      sync.Mutex
	command *child
	// none is closed when the command and all orphans have ended.
	none chan struct{}
}

// A child is the session's command.
type child struct {
	pid int
	// ended is closed once code is set. The code is 128 and the signal's number for a command that was killed.
	ended chan struct{}
	code  uint32
}

// adoptOrphans makes this process the parent of its descendants' orphans, since the container's first process may not reap them.
func adoptOrphans() *children {
	_ = unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) // A sandbox may refuse. The session works all the same.
	return &children{none: make(chan struct{})}
}

// start runs the command. It can succeed only once.
func (c *children) start(program string, args []string, attributes *syscall.ProcAttr) (*child, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	pid, err := syscall.ForkExec(program, args, attributes) //nolint:gosec // The caller may run anything here.
	if err != nil {
		return nil, err
	}
	command := &child{pid: pid, ended: make(chan struct{})}
	c.command = command
	go c.reap(command)
	return command, nil
}

// started returns the command, or nil.
func (c *children) started() *child {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.command
}

func (c *children) reap(command *child) {
	defer close(c.none)
	for awaited := command.pid; ; {
		var status syscall.WaitStatus
		switch pid, err := syscall.Wait4(-1, &status, 0, nil); {
		case errors.Is(err, syscall.EINTR):
		case err != nil:
			return
		case pid == awaited:
			code := status.ExitStatus()
			if status.Signaled() {
				code = 128 + int(status.Signal())
			}
			command.code, awaited = uint32(code), 0 //nolint:gosec // It is below 256. An orphan may get the same pid later.
			close(command.ended)
		}
	}
}

// overdue is closed when the container stops and the command has been over for a time, or has not begun.
func (c *children) overdue(stopping context.Context, after time.Duration) <-chan struct{} {
	due := make(chan struct{})
	context.AfterFunc(stopping, func() {
		if command := c.started(); command != nil {
			<-command.ended
			time.Sleep(after)
		}
		close(due)
	})
	return due
}

// linger waits until no child is left, or the container stops. It leaves the children to a first process that reaps.
func (c *children) linger(stopping context.Context) {
	first, _ := os.ReadFile("/proc/1/comm") // An unknown one is not trusted.
	if c.started() == nil || slices.Contains(reapers, strings.TrimSpace(string(first))) {
		return
	}
	_ = os.WriteFile("/proc/self/comm", []byte(ReaperName), 0) // Otherwise it counts as use, which is the safe side.
	debug.FreeOSMemory()
	select {
	case <-c.none:
	case <-stopping.Done():
	}
}
