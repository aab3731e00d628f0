//go:build linux

package process

import (
	"context"
	"slices"
	"syscall"
	"time"

	"github.com/steading-dev/steading/agent/service"
)

// tick is the interval at which exiting processes are polled.
const tick = 20 * time.Millisecond

// Stop sends SIGTERM to the container's processes, and returns when they have exited or after the timeout. It runs before the container
// runtime sends the image's stop signal to the main process, whose exit kills all other processes without warning.
//
// Processes that were started from outside or are orphaned are stopped first. A main process that handles SIGTERM is then left to stop its
// children in its own order. Stop terminates the children of any other main process.
func Stop(ctx context.Context, timeout time.Duration) error {
	all, err := readTable()
	if err != nil || len(all) == 0 {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	r := all.roles()
	strays := terminate(r.strays)
	first := ctx
	if r.supervises() || len(r.children) > 0 {
		// Wait only half of the timeout for the strays, so that a slow one does not use up the time that a database needs to shut down.
		first, cancel = context.WithTimeout(ctx, timeout/2)
		defer cancel()
	}
	if err := await(first, strays); err != nil || r.supervises() {
		return err
	}
	if err := await(ctx, append(strays, terminate(r.children)...)); err != nil {
		return err
	}
	if isInteractiveShell(r.main.command) {
		_ = syscall.Kill(r.main.pid, syscall.SIGHUP) // On error, the container runtime's signal still follows.
	}
	return nil
}

// roles classifies a container's processes.
type roles struct {
	// main is the container's command, as set by the image or the Environment. children are all its descendants.
	main     process
	children table
	// strays are all other processes, except the init processes.
	strays table
}

// supervises reports whether the main process is expected to stop its own children on SIGTERM. It is false for a shell script, because a
// script's trap often exits only the script.
func (r roles) supervises() bool { return r.main.handlesTerm && !isShell(r.main.command) }

func (t table) roles() roles {
	r, inits := roles{main: t[0]}, table{}
	for isWrapper(r.main) && len(t.children(r.main)) > 0 {
		inits, r.main = append(inits, r.main), t.children(r.main)[0]
	}
	own := t.children(r.main)
	if r.main.pid == 1 {
		// Exclude orphans, which are reparented to PID 1. A real child of PID 1 shares its session or, as in PostgreSQL, its process name.
		own = own.where(func(p process) bool { return p.session == r.main.session || p.name == r.main.name && r.supervises() })
	}
	r.children = t.families(own)
	r.strays = t.where(func(p process) bool { return p.pid != r.main.pid && !inits.has(p) && !r.children.has(p) })
	return r
}

func isWrapper(p process) bool {
	return slices.Contains(wrappers, p.name) || p.name == "agent" && len(p.command) > 1 && (p.command[1] == "init" || p.command[1] == service.FinishCommand)
}

// terminate sends SIGTERM to the processes, and returns those that can be expected to exit.
func terminate(all table) table {
	return all.where(func(p process) bool {
		if syscall.Kill(p.pid, syscall.SIGTERM) != nil {
			return false // It has exited, or belongs to another user.
		}
		_ = syscall.Kill(p.pid, syscall.SIGCONT) // Resume a suspended job, so that it handles SIGTERM.
		return !p.ignoresTerm || isInteractiveShell(p.command)
	})
}

// await waits until the processes have exited or ctx is done. It sends SIGHUP to an interactive shell only after the shell's jobs have
// exited, because the shell would forward the signal to jobs that are still saving their work.
func await(ctx context.Context, asked table) error {
	var hungUp table
	for {
		all, err := readTable()
		if err != nil {
			return err
		}
		if asked = asked.where(all.has); len(asked) == 0 {
			return nil
		}
		for _, p := range asked {
			if isInteractiveShell(p.command) && !hungUp.has(p) && !slices.ContainsFunc(all.families(all.children(p)), asked.has) {
				_ = syscall.Kill(p.pid, syscall.SIGHUP) // It may have just exited.
				hungUp = append(hungUp, p)
			}
		}
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(tick):
		}
	}
}
