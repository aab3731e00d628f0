package mock

import (
	"context"
	"fmt"
	"maps"
	"net/netip"
	"time"

	"github.com/steading-dev/steading/providers/engine"
)

type workload struct {
	engine.Workload
	ref   engine.Ref
	spec  engine.Spec
	image string // ID
	files map[string]file
	log   []line
	main  *process
	execs map[string]*process
}

func nameOf(ref engine.Ref) string { return ref.Namespace + "/" + ref.Name }

// Create records a workload.
func (e *Engine) Create(ctx context.Context, ref engine.Ref, spec engine.Spec, limits engine.Limits) (id string, _ error) {
	image, err := e.Image(ctx, spec.Image)
	if err != nil {
		return "", err
	}
	err = e.locked(ctx, func() error {
		if e.byName[nameOf(ref)] != nil {
			return fmt.Errorf("workload %s exists: %w", nameOf(ref), engine.ErrConflict)
		}
		id = e.newID()
		w := &workload{ref: ref, spec: spec, image: image.ID, files: map[string]file{}, execs: map[string]*process{}}
		w.Workload = engine.Workload{
			ID: id, Revision: spec.Revision, State: engine.Stopped, Limits: limits, User: spec.User, Ports: spec.Publish, Networks: map[string]netip.Addr{},
		}
		e.byID[id], e.byName[nameOf(ref)] = w, w
		if len(spec.Volumes) > 0 && e.volumes[ref.UID] == nil {
			e.volumes[ref.UID] = map[string]file{}
		}
		return nil
	})
	return id, err
}

// Inspect returns a workload.
func (e *Engine) Inspect(ctx context.Context, ref engine.Ref) (seen engine.Workload, _ error) {
	err := e.locked(ctx, func() error {
		switch w := e.byName[nameOf(ref)]; {
		case w != nil && w.ref == ref:
			seen = w.Workload
			seen.Networks = maps.Clone(w.Networks)
			return nil
		case e.volumes[ref.UID] != nil:
			return nil
		case w != nil:
			return fmt.Errorf("workload %s exists, but %w", nameOf(ref), engine.ErrNotOurs)
		default:
			return engine.ErrNotFound
		}
	})
	return seen, err
}

// Start simulates a workload's process.
func (e *Engine) Start(ctx context.Context, id string) error {
	return e.with(ctx, id, func(w *workload) error {
		if w.State != engine.Stopped {
			return nil
		}
		w.StartedAt, w.Restarts = time.Now(), 0
		e.enter(w, engine.Running)
		e.runProgram(context.WithoutCancel(ctx), w)
		return nil
	})
}

// Stop stops the simulated process immediately.
func (e *Engine) Stop(ctx context.Context, id string, _ time.Duration) error {
	return e.with(ctx, id, func(w *workload) error {
		e.end(w, killed)
		return nil
	})
}

// Suspend only changes the state.
func (e *Engine) Suspend(ctx context.Context, id string) error {
	return e.transition(ctx, id, engine.Running, engine.Suspended)
}

// Resume only changes the state.
func (e *Engine) Resume(ctx context.Context, id string) error {
	return e.transition(ctx, id, engine.Suspended, engine.Running)
}

func (e *Engine) transition(ctx context.Context, id string, from, to engine.State) error {
	return e.with(ctx, id, func(w *workload) error {
		if w.State != from {
			return engine.ErrConflict
		}
		e.enter(w, to)
		return nil
	})
}

// Wait waits until a workload is stopped.
func (e *Engine) Wait(ctx context.Context, id string) (int, error) {
	var p *process
	if err := e.with(ctx, id, func(w *workload) error { p = w.main; return nil }); p == nil {
		return 0, err
	}
	return p.wait(ctx)
}

// SetLimits records limits.
func (e *Engine) SetLimits(ctx context.Context, id string, limits engine.Limits) error {
	return e.with(ctx, id, func(w *workload) error {
		w.Limits = limits
		return nil
	})
}

// Remove removes a recorded workload.
func (e *Engine) Remove(ctx context.Context, ref engine.Ref, o engine.RemoveOptions) error {
	return e.locked(ctx, func() error {
		if w := e.byName[nameOf(ref)]; w != nil && w.ref == ref {
			if w.State != engine.Stopped && !o.Force {
				return fmt.Errorf("workload %s is running: %w", nameOf(ref), engine.ErrConflict)
			}
			e.end(w, killed)
			delete(e.byID, w.ID)
			delete(e.byName, nameOf(ref))
		}
		if !o.KeepVolumes {
			delete(e.volumes, ref.UID)
		}
		return nil
	})
}
