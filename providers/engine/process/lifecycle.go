package process

import (
	"context"
	"time"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

// Create writes a workload's record and volumes.
func (e *Engine) Create(ctx context.Context, ref engine.Ref, spec engine.Spec, limits engine.Limits) (id string, err error) {
	if spec.Image, err = nameOrID(spec.Image); err != nil {
		return "", err
	}
	return get[string](ctx, e, wire.Request{Op: wire.Create, Ref: ref, Spec: spec, Limits: limits})
}

// Check has the shim check the arguments of Create and CopyTo.
func (e *Engine) Check(ctx context.Context, _ engine.Ref, spec engine.Spec, limits engine.Limits, files []engine.File) (err error) {
	if spec.Image, err = nameOrID(spec.Image); err != nil {
		return err
	}
	return e.do(ctx, wire.Request{Op: wire.Check, Spec: spec, Limits: limits, Files: files})
}

// Inspect returns a workload's state. After a reboot of the machine, the workload is stopped.
func (e *Engine) Inspect(ctx context.Context, ref engine.Ref) (engine.Workload, error) {
	return get[engine.Workload](ctx, e, wire.Request{Op: wire.Inspect, Ref: ref})
}

// FindUID searches the node's workload records. If several workloads have that name, it returns the UID of the one that started last.
func (e *Engine) FindUID(ctx context.Context, namespace, name string) (string, error) {
	return get[string](ctx, e, wire.Request{Op: wire.FindUID, Ref: engine.Ref{Namespace: namespace, Name: name}})
}

// Start creates the unit, and returns once the command is executed.
func (e *Engine) Start(ctx context.Context, id string) error {
	return e.do(ctx, wire.Request{Op: wire.Start, ID: id})
}

// Stop sends the image's stop signal, and returns once the unit is gone.
func (e *Engine) Stop(ctx context.Context, id string, grace time.Duration) error {
	return e.do(ctx, wire.Request{Op: wire.Stop, ID: id, Grace: grace})
}

// SetRestart sets whether the workload is restarted when it exits. The setting applies only to the current run: the next Start enables
// restarts again.
func (e *Engine) SetRestart(ctx context.Context, id string, restart bool) error {
	return e.do(ctx, wire.Request{Op: wire.SetRestart, ID: id, Restart: restart})
}

// Suspend freezes the workload's slice.
func (e *Engine) Suspend(ctx context.Context, id string) error {
	return e.do(ctx, wire.Request{Op: wire.Suspend, ID: id})
}

// Resume thaws the workload's slice.
func (e *Engine) Resume(ctx context.Context, id string) error {
	return e.do(ctx, wire.Request{Op: wire.Resume, ID: id})
}

// Wait returns the exit code. It is 137 if the machine went down while the workload was running.
func (e *Engine) Wait(ctx context.Context, id string) (int, error) {
	return get[int](ctx, e, wire.Request{Op: wire.Wait, ID: id})
}

// SetLimits sets the properties of the workload's slice.
func (e *Engine) SetLimits(ctx context.Context, id string, limits engine.Limits) error {
	return e.do(ctx, wire.Request{Op: wire.SetLimits, ID: id, Limits: limits})
}

// Remove removes units, mounts and files.
func (e *Engine) Remove(ctx context.Context, ref engine.Ref, o engine.RemoveOptions) error {
	return e.do(ctx, wire.Request{Op: wire.Remove, Ref: ref, Remove: o})
}
