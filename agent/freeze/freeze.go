// Package freeze suspends and resumes a container's processes.
//
// It uses SIGSTOP, because a container cannot write to its cgroup. The processes are recorded before they are stopped, and a separate timer
// process resumes them if no caller does.
package freeze

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"os/signal"
	"strconv"
	"syscall"
	"time"

	"github.com/steading-dev/steading/agent"
)

// The agent subcommands that implement a freeze.
const (
	Freeze = "freeze"
	Thaw   = "thaw"
	Timer  = "thaw-later"
)

// Command returns the command line that freezes the container. If the freeze with this ID is already active, the command resets its timer.
// If all is true, the command freezes nothing unless it can freeze every process.
func Command(id string, timer time.Duration, all bool) []string {
	return []string{agent.Path, Freeze, id, timer.String(), strconv.FormatBool(all)}
}

// ThawCommand returns the command that ends a freeze. Repeating the command prints the same report.
func ThawCommand(id string) []string { return []string{agent.Path, Thaw, id} }

// A Report is the result that the freeze and thaw commands print, as JSON.
type Report struct {
	// Held is true if the freeze has lasted until now, or until it was explicitly thawed.
	Held bool `json:"held"`
	// Running names a process that cannot be frozen and may write.
	Running string `json:"running,omitempty"`
	// NoInit is true if the container's first process cannot be frozen. Running an init process would fix that.
	NoInit bool `json:"noInit,omitempty"`
	// Milliseconds is the duration of the freeze.
	Milliseconds int64 `json:"milliseconds,omitempty"`
}

// A Container is the container that the caller runs in.
type Container struct {
	// Dir is the directory that stores the record of the freeze.
	Dir string
	// Program is the binary that implements the [Timer] command, which calls [Container.Await].
	Program string
}

// Freeze stops all running processes. They resume when the timer expires, unless Freeze is called again before that.
func (c Container) Freeze(ctx context.Context, id string, timer time.Duration, all bool) (report Report, _ error) {
	err := c.withRecord(func(r *record) error {
		if r.ID != id {
			r.thaw(false) // Resume the processes of any earlier freeze.
			*r = record{ID: id, Began: uptime()}
			report.Running = busyFirstProcess()
			report.NoInit = report.Running != ""
			if all && report.NoInit {
				r.thaw(false)
				return nil
			}
			if err := c.startTimer(r); err != nil {
				r.thaw(false)
				return err
			}
		}
		if r.Ended != 0 || !r.Timer.alive() {
			r.thaw(false)
			return nil
		}
		r.Until = uptime() + timer
		running, err := stopAll(ctx, r, func() error { return c.save(r) })
		if running != "" {
			report.Running = running
		}
		if report.Held = err == nil && (!all || running == ""); !report.Held {
			r.thaw(false)
		}
		return err
	})
	return report, err
}

func (c Container) startTimer(r *record) error {
	// Start the timer in its own session and without standard streams: it has to outlive this command, and must not keep this command's
	// output open.
	cmd := exec.Command(c.Program, Timer, r.ID) //nolint:gosec,noctx // The agent itself.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	if err := cmd.Start(); err != nil {
		return err
	}
	timer, err := readProcess(cmd.Process.Pid)
	r.Timer = timer.identity
	return errors.Join(err, cmd.Process.Release())
}

// Thaw resumes the processes that the freeze with this ID has stopped.
func (c Container) Thaw(id string) (report Report, _ error) {
	err := c.withRecord(func(r *record) error {
		if r.ID == id {
			// Report the freeze as held only if its timer is alive. If the container was restarted, the timer is gone and the processes
			// have been running since.
			r.thaw(r.Timer.alive())
			report = Report{Held: r.Held, NoInit: busyFirstProcess() != "", Milliseconds: (r.Ended - r.Began).Milliseconds()}
		}
		return nil
	})
	return report, err
}

// Await thaws the container when the freeze times out, or when the container receives a termination signal.
func (c Container) Await(ctx context.Context, id string) error {
	ctx, stop := signal.NotifyContext(ctx, syscall.SIGTERM, syscall.SIGHUP, os.Interrupt)
	defer stop()
	var last record
	for {
		err := c.withRecord(func(r *record) error {
			if r.ID == id && (ctx.Err() != nil || uptime() > r.Until) {
				r.thaw(false)
			}
			switch r.ID {
			case id:
				last = *r
			case "": // The record was removed.
				last.thaw(false)
			default: // A later freeze has taken over.
				last.Ended = uptime()
			}
			return nil
		})
		if err != nil {
			last.thaw(false)
		}
		if last.Ended != 0 {
			return err
		}
		time.Sleep(200 * time.Millisecond)
	}
}
