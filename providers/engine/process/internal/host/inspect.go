package host

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"time"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/store"
)

func inspect(root store.Root, ref engine.Ref) (engine.Workload, error) {
	w, err := root.Workload(store.IDOf(ref))
	if err == nil {
		o, err := observe(w)
		if o.State == engine.Stopped && lacksVolume(w) { // Report it as incomplete: a start would mount an empty directory.
			return remains(w), err
		}
		return o, err
	}
	rest := store.Workload{Root: root, ID: store.IDOf(ref)}
	if err := checkRoot(&rest); err != nil {
		return engine.Workload{}, err
	}
	if errors.Is(err, engine.ErrNotFound) && (store.Exists(rest.Path("")) || store.Exists(rest.Volume(""))) {
		return remains(&rest), nil
	}
	return engine.Workload{}, err
}

func lacksVolume(w *store.Workload) bool {
	return slices.ContainsFunc(slices.Collect(maps.Keys(w.Spec.Volumes)), func(name string) bool { return !store.Exists(w.Volume(name)) })
}

// remains returns an incomplete workload with its remaining volumes.
func remains(w *store.Workload) engine.Workload {
	left := engine.Workload{State: engine.Incomplete, Volumes: map[string]string{}}
	entries, _ := os.ReadDir(w.Volume("")) // A missing directory means that there are no volumes.
	for _, e := range entries {
		left.Volumes[e.Name()] = ""
	}
	return left
}

func findUID(root store.Root, ref engine.Ref) (uid string, _ error) {
	all, err := root.Workloads()
	if err != nil {
		return "", err
	}
	var latest time.Time
	for _, w := range all {
		if w.Ref.Namespace != ref.Namespace || w.Ref.Name != ref.Name {
			continue
		}
		status, err := w.Status()
		if err != nil {
			return "", err
		}
		if !status.StartedAt.Before(latest) {
			uid, latest = w.Ref.UID, status.StartedAt
		}
	}
	if uid == "" {
		return "", fmt.Errorf("workload %s: %w", ref.Name, engine.ErrNotFound)
	}
	return uid, nil
}

// observe returns a workload's state. It only reads a few files, and starts no process.
func observe(w *store.Workload) (engine.Workload, error) {
	active := w.Active() // Read this first, because the status is final once the unit is gone.
	status, err := w.Status()
	o := engine.Workload{
		ID: w.ID, Revision: w.Spec.Revision, Limits: w.Limits, User: w.Main().User, Ports: w.Spec.Publish, Volumes: w.Spec.Volumes,
		StartedAt: status.StartedAt, Restarts: max(0, status.Runs-1), Unhealthy: w.Spec.Health != nil && (!status.Healthy || !active),
	}
	if args := w.Main().Args; len(args) > 0 {
		o.Program = args[0]
	}
	switch {
	case !active || status.Phase == store.Ended:
		o.State, o.ExitCode, o.OutOfMemory = engine.Stopped, status.ExitCode, status.OutOfMemory
	case frozen(w):
		o.State = engine.Suspended
	case status.Phase == store.Restarting:
		o.State, o.ExitCode, o.OutOfMemory, o.Restarts = engine.Restarting, status.ExitCode, status.OutOfMemory, status.Runs
	default:
		o.State = engine.Running
	}
	return o, err
}

// require returns a conflict unless the workload is in one of the given states.
func require(w *store.Workload, otherwise string, states ...engine.State) error {
	o, err := observe(w)
	if err == nil && !slices.Contains(states, o.State) {
		return fmt.Errorf("%s: %w", otherwise, engine.ErrConflict)
	}
	return err
}

func alive(o engine.Workload) bool { return o.State == engine.Running || o.State == engine.Suspended }

func wait(ctx context.Context, w *store.Workload) (code int, err error) {
	err = store.Poll(ctx, func() (bool, error) {
		o, err := observe(w)
		if code = o.ExitCode; !store.Exists(w.Record()) {
			return true, fmt.Errorf("the workload was removed: %w", engine.ErrNotFound)
		}
		return !alive(o), err
	})
	return code, err
}
