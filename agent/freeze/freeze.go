// Package freeze stops a container's processes where they are, and lets them go on.
//
// A container may not write to its control group, so this is SIGSTOP. Which processes were stopped is written down before they are,
// and a timer of its own process thaws them when nobody else does.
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

// The agent's commands.
const (
	Freeze = "freeze"
	Thaw   = "thaw"
	Timer  = "thaw-later"
)

// Command freezes the container, or sets the timer of this freeze again. With all, it freezes nothing unless it can freeze all.
func Command(id string, timer time.Duration, all bool) []string {
	return []string{agent.Program, Freeze, id, timer.String(), strconv.FormatBool(all)}
}

// ThawCommand ends a freeze. It gives the same report when it is repeated.
func ThawCommand(id string) []string { return []string{agent.Program, Thaw, id} }

// A Report is what both commands print, as JSON.
type Report struct {
	// Held says that the freeze has lasted until now, or until it was thawed on purpose.
	Held bool `json:"held"`
	// Running names a process that cannot be frozen and may write.
	Running string `json:"running,omitempty"`
	// NoInit says that the container's first process is one that cannot be frozen, which an init would change.
	NoInit bool `json:"noInit,omitempty"`
	// Milliseconds for which the freeze has lasted.
	Milliseconds int64 `json:"milliseconds,omitempty"`
}

// A Container is the one that the caller runs in.
type Container struct {
	// Dir takes the record of the freeze.
	Dir string
	// Program has the command [Timer], which calls [Container.Await].
	Program string
}

// Freeze stops all processes that run. They thaw when the timer ends, unless Freeze is called again before.
func (c Container) Freeze(ctx context.Context, id string, timer time.Duration, all bool) (report Report, _ error) {
	err := c.withRecord(func(r *record) error {
		if r.ID != id {
			r.thaw(false) // An earlier freeze may be left.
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
	// The timer has to outlive this command, and must not keep its output open.
	cmd := exec.Command(c.Program, Timer, r.ID) //nolint:gosec,noctx // The agent itself.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	if err := cmd.Start(); err != nil {
		return err
	}
	timer, err := readProcess(cmd.Process.Pid)
	r.Timer = timer.identity
	return errors.Join(err, cmd.Process.Release())
}

// Thaw lets the processes go on that this freeze has stopped.
func (c Container) Thaw(id string) (report Report, _ error) {
	err := c.withRecord(func(r *record) error {
		if r.ID == id {
			// A container that was restarted has lost its timer, and has run since.
			r.thaw(r.Timer.alive())
			report = Report{Held: r.Held, NoInit: busyFirstProcess() != "", Milliseconds: (r.Ended - r.Began).Milliseconds()}
		}
		return nil
	})
	return report, err
}

// Await thaws the container when the freeze has lasted too long, or the container is asked to end.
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
			case "": // Somebody has removed the record.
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
