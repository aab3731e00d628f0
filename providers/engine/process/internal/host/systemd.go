package host

import (
	"context"
	"fmt"
	"maps"
	"math"
	"os"
	"strconv"

	systemd "github.com/coreos/go-systemd/v22/dbus"

	"github.com/steading-dev/steading/providers/engine/process/internal/store"
)

const (
	infinity  uint64 = math.MaxUint64
	openFiles uint64 = 65535
)

// startUnit runs the supervisor as a transient service, and returns once the supervisor has tried to start the command. Commands, variables
// and paths stay in the workload's record, so systemd neither expands nor displays them.
func startUnit(ctx context.Context, w *store.Workload) error {
	shim, err := os.Executable()
	if err != nil {
		return err
	}
	p := properties{
		"Description":              "Workload " + strconv.QuoteToASCII(w.Ref.Namespace+"/"+w.Ref.Name),
		"Type":                     "notify",
		"Slice":                    w.Slice(),
		"CollectMode":              "inactive-or-failed",
		"SyslogIdentifier":         "eru",
		"RuntimeDirectory":         []string{"steading/" + w.ID},
		"RuntimeDirectoryPreserve": "restart",
		"StartLimitIntervalUSec":   uint64(0),
		"TimeoutStartUSec":         infinity,
		"KillMode":                 "mixed",
		"OOMPolicy":                "continue",
		"TasksMax":                 infinity,
		"LimitNOFILE":              openFiles,
		"LimitNOFILESoft":          openFiles,
		// Keep the supervisor's resource usage low, because it counts against the workload's limits.
		"Environment": []string{"GOMAXPROCS=1", "GOGC=50"},
		// Make the shim read-only, so that a command that executes /proc/self/exe cannot overwrite it. This setting also gives the unit its
		// own mount namespace. Without one, the sandbox of slirp4netns would unmount the machine's file systems.
		"ReadOnlyPaths": []string{shim},
	}
	if !w.Spec.Once {
		p["Restart"] = "on-failure"
	}
	if !w.Spec.Privileged {
		maps.Copy(p, confinement())
	}
	command := systemd.PropExecStart([]string{shim, "supervise", string(w.Root), w.ID}, false)
	return runJob(ctx, "start "+w.Unit(), func(conn *systemd.Conn, ended chan<- string) (int, error) {
		return conn.StartTransientUnitContext(ctx, w.Unit(), "fail", append(p.list(), command), ended)
	})
}

func stopUnit(ctx context.Context, w *store.Workload) error {
	if w.Active() {
		// Ignore the error if the unit is no longer active: systemd reports an error for a unit that has just exited.
		if err := stopByName(ctx, w.Unit()); err != nil && w.Active() {
			return err
		}
	}
	return os.RemoveAll(w.Runtime(""))
}

func stopByName(ctx context.Context, unit string) error {
	return runJob(ctx, "stop "+unit, func(conn *systemd.Conn, ended chan<- string) (int, error) {
		return conn.StopUnitContext(ctx, unit, "replace", ended)
	})
}

// startSlice creates the workload's slice. The slice is transient, so that systemd loads it only once and from one file. If the slice
// exists, only its limits are updated.
func startSlice(ctx context.Context, w *store.Workload) error {
	if store.Exists(w.Cgroup()) || store.Exists(dropIns(w)) {
		return limitSlice(ctx, w)
	}
	conn, err := manager(ctx)
	if err != nil {
		return err
	}
	// Do not wait for this job: the job that starts the workload's service waits for it.
	if _, err := conn.StartTransientUnitContext(ctx, w.Slice(), "fail", limitsOf(w), nil); err != nil {
		return fmt.Errorf("cannot start %s: %w", w.Slice(), err)
	}
	return reserveAbove(ctx, conn, w)
}

// dropIns returns the drop-in directory that holds the limits of a non-transient slice.
func dropIns(w *store.Workload) string { return "/run/systemd/system.control/" + w.Slice() + ".d" }

func limitSlice(ctx context.Context, w *store.Workload) error {
	conn, err := manager(ctx)
	if err != nil {
		return err
	}
	if err := conn.SetUnitPropertiesContext(ctx, w.Slice(), true, limitsOf(w)...); err != nil {
		return fmt.Errorf("cannot set the limits of %s: %w", w.Slice(), err)
	}
	return reserveAbove(ctx, conn, w)
}

func removeSlice(ctx context.Context, w *store.Workload) error {
	if store.Exists(w.Cgroup()) {
		if err := stopByName(ctx, w.Slice()); err != nil {
			return err
		}
	}
	// Delete the drop-ins directly, because systemctl revert would reload all units of the machine.
	return os.RemoveAll(dropIns(w))
}
