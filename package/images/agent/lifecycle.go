package main

import (
	"context"
	"errors"
	"io"
	"os"
	"time"

	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/agent/setupsteps"
)

// postStart runs the postStart hooks once the container's command has started. If postStart fails, the kubelet restarts the container.
func postStart(ctx context.Context, self, argument string) error {
	for setupsteps.Pending("/proc") { // No timeout: each set-up step has one, and this process exits with the container.
		time.Sleep(100 * time.Millisecond)
	}
	return runHooks(ctx, service.PostStartField, self, argument)
}

// preStop runs the preStop hooks, and then stops the container's processes, even if a hook has failed.
func preStop(ctx context.Context, self, argument, seconds string) error {
	// Record the stop first, so that the container's command does not count as completed if a hook terminates it.
	_ = os.WriteFile(stoppingFile, nil, 0o600)
	return errors.Join(runHooks(ctx, service.PreStopField, self, argument), stop(ctx, self, seconds))
}

func runHooks(ctx context.Context, field, self, argument string) error {
	hooks, err := service.Parse[service.Hooks](argument)
	if err != nil || isIdle() {
		return err
	}
	log := io.Discard // The kubelet discards a hook's output, so log to PID 1's output if this user has permission to open it.
	if output, err := os.OpenFile("/proc/1/fd/1", os.O_WRONLY|os.O_APPEND, 0); err == nil {
		defer output.Close() //nolint:errcheck // The output is a pipe or a terminal, so there is nothing to flush.
		log = output
	}
	err = hooks.Run(ctx, field, self, log)
	if err != nil {
		reportFirst(err)
	}
	return err
}

// reportFirst writes a failure to the termination message, which the kubelet copies into the pod's status. It does not overwrite an earlier
// message, because the kubelet also runs preStop after postStart has failed.
func reportFirst(failure error) {
	if earlier, _ := os.ReadFile(terminationLog); len(earlier) == 0 {
		_ = os.WriteFile(terminationLog, []byte(failure.Error()), 0o600) //nolint:gosec // G703: the path is constant.
	}
}
