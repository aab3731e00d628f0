package virt

import (
	"cmp"
	"context"
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/virt/yavirt"
)

// Create defines a guest.
func (e *Engine) Create(ctx context.Context, ref engine.Ref, spec engine.Spec, limits engine.Limits) (string, error) {
	if err := cmp.Or(checkSpec(spec), checkLimits(limits)); err != nil {
		return "", err
	}
	image, err := e.Image(ctx, spec.Image)
	if err != nil {
		return "", err
	}
	if guests, err := e.guestsOf(ctx, ref); err != nil || len(guests) > 0 {
		return "", cmp.Or(err, fmt.Errorf("the virtual machine already exists: %w", engine.ErrConflict))
	}
	created, err := e.api.CreateGuest(ctx, &yavirt.NewGuest{
		Cpus: limits.MilliCPU / 1000, Memory: limits.Memory, Resources: resourcesOf(limits), Image: image.ID,
		Labels: map[string]string{
			names.LabelWorkloadNamespace: ref.Namespace, names.LabelWorkload: ref.Name, names.LabelWorkloadUID: ref.UID, names.LabelRevision: spec.Revision,
		},
	})
	return created.GetId(), e.failed(ctx, "create the virtual machine", err)
}

// Check rejects the settings that a guest does not support.
func (*Engine) Check(_ context.Context, _ engine.Ref, spec engine.Spec, limits engine.Limits, files []engine.File) error {
	err := cmp.Or(checkSpec(spec), checkLimits(limits))
	for _, f := range files {
		err = cmp.Or(err, checkFile(f))
	}
	return err
}

// checkSpec returns an error if any field of spec other than Image, Revision and Group is set. It uses reflection, so that it also rejects
// fields that are added to Spec later.
func checkSpec(spec engine.Spec) error {
	for field, value := range reflect.ValueOf(spec).Fields() {
		empty := value.IsZero() || (value.Kind() == reflect.Map || value.Kind() == reflect.Slice) && value.Len() == 0
		if !empty && !slices.Contains([]string{"Revision", "Group", "Image"}, field.Name) {
			return notImplemented("a virtual machine supports only an image, files and resources, but " + field.Name + " is set")
		}
	}
	return nil
}

func checkLimits(l engine.Limits) error {
	switch {
	case l.MilliCPU < 1000 || l.MilliCPU%1000 != 0 || l.Memory <= 0:
		return fmt.Errorf("%w: a virtual machine requires a memory size and a whole number of CPUs", engine.ErrInvalid)
	case !l.Equal(engine.Limits{MilliCPU: l.MilliCPU, Memory: l.Memory, Tasks: engine.DefaultTasks}):
		return notImplemented("a virtual machine cannot use maxTasks, cpuSet, memoryNodes, cpuWeight, memoryReservation or io")
	default:
		return nil
	}
}

// resourcesOf returns the resources in the format of eru's cpumem plugin. yavirtd uses only this document when it resizes a guest.
func resourcesOf(l engine.Limits) map[string][]byte {
	return map[string][]byte{"cpumem": fmt.Appendf(nil, `{"cpu":%d,"memory":%d}`, l.MilliCPU/1000, l.Memory)}
}

// SetLimits resizes a guest.
func (e *Engine) SetLimits(ctx context.Context, id string, limits engine.Limits) error {
	if err := checkLimits(limits); err != nil {
		return err
	}
	_, err := e.api.ResizeGuest(ctx, &yavirt.Resize{Id: id, Cpus: limits.MilliCPU / 1000, Memory: limits.Memory, Resources: resourcesOf(limits)})
	return e.failed(ctx, "resize the virtual machine", err)
}

// Start boots a guest.
func (e *Engine) Start(ctx context.Context, id string) error {
	if g, err := e.guest(ctx, id); err != nil || stateOf(g) != engine.Stopped {
		return err
	}
	return e.control(ctx, id, "start", false)
}

// Stop shuts a guest down, and turns it off after grace.
func (e *Engine) Stop(ctx context.Context, id string, grace time.Duration) error {
	g, err := e.guest(ctx, id)
	if err != nil || stateOf(g) == engine.Stopped {
		return err
	}
	timeout, cancel := context.WithTimeout(ctx, grace)
	defer cancel()
	awake := stateOf(g) != engine.Suspended || e.Resume(timeout, id) == nil
	if awake && e.control(timeout, id, "stop", false) == nil {
		return nil
	}
	return e.control(ctx, id, "stop", true)
}

// Suspend pauses a guest.
func (e *Engine) Suspend(ctx context.Context, id string) error {
	return e.control(ctx, id, "suspend", false)
}

// Resume unpauses a guest.
func (e *Engine) Resume(ctx context.Context, id string) error {
	return e.control(ctx, id, "resume", false)
}

// Wait returns 0 once a guest is off. It polls, because yavirtd's WaitGuest would stop the guest.
func (e *Engine) Wait(ctx context.Context, id string) (int, error) {
	for {
		if g, err := e.guest(ctx, id); err != nil || !on(g) {
			return 0, err
		}
		select {
		case <-ctx.Done():
			return 0, ctx.Err()
		case <-time.After(time.Second):
		}
	}
}

func on(g *yavirt.Guest) bool { return stateOf(g) == engine.Running || stateOf(g) == engine.Suspended }

// Remove destroys a guest and its disk.
func (e *Engine) Remove(ctx context.Context, ref engine.Ref, o engine.RemoveOptions) error {
	guests, err := e.guestsOf(ctx, ref)
	if !o.Force && slices.ContainsFunc(guests, on) {
		return fmt.Errorf("the virtual machine is running: %w", engine.ErrConflict)
	}
	for _, g := range guests {
		err = cmp.Or(err, e.control(ctx, g.GetId(), "destroy", true)) // Without force, yavirtd does not destroy a guest that never ran.
	}
	return err
}

func (e *Engine) control(ctx context.Context, id, operation string, force bool) error {
	_, err := e.api.ControlGuest(ctx, &yavirt.Control{Id: id, Operation: operation, Force: force})
	return e.failed(ctx, operation+" the virtual machine", err)
}
