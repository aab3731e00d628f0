package host

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"time"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/store"
	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

// stopMargin is how long a workload's supervisor may take to exit after the grace period, before its systemd unit is stopped.
const stopMargin = 10 * time.Second

func start(ctx context.Context, w *store.Workload) error {
	o, err := observe(w)
	if err != nil || o.State != engine.Stopped {
		return err
	}
	if err := errors.Join(thaw(w), stopUnit(ctx, w)); err != nil {
		return err
	}
	err = errors.Join(mount(w), w.WriteMeta(), startSlice(ctx, w), w.SetStatus(store.Status{Phase: store.Starting, StartedAt: o.StartedAt, ExitCode: o.ExitCode}))
	if err != nil {
		return err
	}
	exemptFromNeedrestart()
	if err := startUnit(ctx, w); err != nil {
		return err
	}
	return store.Poll(ctx, func() (bool, error) {
		active := w.Active()
		status, err := w.Status()
		switch {
		case status.Failure != nil:
			return true, status.Failure
		case !active && status.StartedAt.Equal(o.StartedAt):
			return true, fmt.Errorf("the systemd unit exited before the command started: see journalctl -u %s on the node", w.Unit())
		default:
			return !active || status.Phase != store.Starting, err
		}
	})
}

// stop stops a workload. The workload's supervisor enforces the grace period, so that the workload is killed in time even if the provider
// has disconnected.
func stop(ctx context.Context, w *store.Workload, grace time.Duration) error {
	if err := thaw(w); err != nil {
		return err
	}
	timeout, cancel := context.WithTimeout(ctx, grace+stopMargin)
	defer cancel()
	if supervisor, err := dialSupervisor(timeout, w, wire.Request{Op: wire.Stop, Grace: grace}); err == nil {
		_, _ = io.Copy(io.Discard, supervisor.In)
	}
	return stopUnit(ctx, w)
}

func setRestart(w *store.Workload, restart bool) error {
	if restart || !w.Active() {
		return os.RemoveAll(w.LastRunMark())
	}
	return os.WriteFile(w.LastRunMark(), nil, 0o600)
}

// suspend freezes a workload by writing to the cgroup freezer directly. It avoids systemctl freeze, after which some versions of systemd
// cannot stop or restart the unit (systemd issue 37569).
func suspend(ctx context.Context, w *store.Workload) error {
	if err := require(w, "the workload is not running", engine.Running, engine.Suspended); err != nil {
		return err
	}
	defer w.Announce()
	if err := os.WriteFile(w.Cgroup()+"/cgroup.freeze", []byte("1"), 0o600); err != nil {
		return err
	}
	if err := store.Poll(ctx, func() (bool, error) { return frozen(w) || !w.Active(), nil }); err != nil {
		return errors.Join(err, thaw(w))
	}
	return nil
}

func resume(w *store.Workload) error {
	if err := require(w, "the workload is not running", engine.Running, engine.Suspended); err != nil {
		return err
	}
	return thaw(w)
}

func thaw(w *store.Workload) error {
	defer w.Announce()
	if err := os.WriteFile(w.Cgroup()+"/cgroup.freeze", []byte("0"), 0o600); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

func frozen(w *store.Workload) bool { return w.Event(w.Unit()+"/cgroup.events", "frozen") == "1" }

func setLimits(ctx context.Context, w *store.Workload, limits engine.Limits) error {
	if err := checkLimits(limits); err != nil {
		return err
	}
	defer w.Announce()
	if w.Limits = limits; w.Active() {
		if err := limitSlice(ctx, w); err != nil {
			return err
		}
	}
	return store.Save(w.Record(), w)
}
