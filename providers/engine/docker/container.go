package docker

import (
	"context"
	"errors"
	"time"

	"github.com/moby/moby/api/types/container"
	moby "github.com/moby/moby/client"

	"github.com/steading-dev/steading/providers/engine"
)

// Start reconnects a container to its network, and starts it.
func (e *Engine) Start(ctx context.Context, id string) error {
	if err := e.reconnect(ctx, id); err != nil {
		return err
	}
	_, err := e.api.ContainerStart(ctx, id, moby.ContainerStartOptions{})
	return failure(ctx, err, "start the container")
}

// Stop stops a container. Grace is rounded up to seconds.
func (e *Engine) Stop(ctx context.Context, id string, grace time.Duration) error {
	_, err := e.api.ContainerStop(ctx, id, moby.ContainerStopOptions{Timeout: new(int((grace + time.Second - 1) / time.Second))})
	return failure(ctx, err, "stop the container")
}

// SetRestart changes a container's restart policy.
func (e *Engine) SetRestart(ctx context.Context, id string, restart bool) error {
	policy := &container.RestartPolicy{Name: container.RestartPolicyDisabled}
	if restart {
		policy.Name = container.RestartPolicyUnlessStopped
	}
	_, err := e.api.ContainerUpdate(ctx, id, moby.ContainerUpdateOptions{RestartPolicy: policy})
	return failure(ctx, err, "change the container's restart policy")
}

// Suspend pauses a container.
func (e *Engine) Suspend(ctx context.Context, id string) error {
	_, err := e.api.ContainerPause(ctx, id, moby.ContainerPauseOptions{})
	return failure(ctx, err, "pause the container")
}

// Resume unpauses a container.
func (e *Engine) Resume(ctx context.Context, id string) error {
	_, err := e.api.ContainerUnpause(ctx, id, moby.ContainerUnpauseOptions{})
	return failure(ctx, err, "unpause the container")
}

// Wait waits until a container is not running, and returns its exit code.
func (e *Engine) Wait(ctx context.Context, id string) (int, error) {
	wait := e.api.ContainerWait(ctx, id, moby.ContainerWaitOptions{})
	select {
	case exit := <-wait.Result:
		if exit.Error != nil && exit.StatusCode < 0 { // The daemon may respond this way while a canceled call closes its connection.
			return 0, failure(ctx, errors.New(exit.Error.Message), "wait for the container")
		}
		return int(exit.StatusCode), ctx.Err()
	case err := <-wait.Error:
		return 0, failure(ctx, err, "wait for the container")
	}
}

// Remove removes a container and its network.
func (e *Engine) Remove(ctx context.Context, ref engine.Ref, o engine.RemoveOptions) error {
	c, err := e.find(ctx, ref)
	var kept bool
	if err == nil && o.KeepVolumes {
		if kept, err = e.keepAnonymous(ctx, ref, c); err != nil {
			return err
		}
	}
	if err == nil {
		_, err = e.api.ContainerRemove(ctx, c.ID, moby.ContainerRemoveOptions{RemoveVolumes: !kept, Force: o.Force})
	}
	if err != nil && !absent(err) {
		return failure(ctx, err, "remove the container")
	}
	if err := e.removeNetworks(ctx, ref); err != nil {
		return err
	}
	return e.removeVolumes(ctx, ref, o.KeepVolumes)
}
