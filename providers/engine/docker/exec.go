package docker

import (
	"context"
	"fmt"
	"time"

	moby "github.com/moby/moby/client"

	"github.com/steading-dev/steading/providers/engine"
)

// Exec runs a command in a container. Docker cannot kill an exec, so the command keeps running when ctx is canceled.
func (e *Engine) Exec(ctx context.Context, id string, c engine.Command, s engine.Streams) (int, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	exec, err := e.api.ExecCreate(ctx, id, moby.ExecCreateOptions{
		Cmd: c.Args, Env: environ(c.Env), User: c.User, WorkingDir: c.WorkingDir, TTY: c.TTY,
		AttachStdin: s.Stdin != nil, AttachStdout: true, AttachStderr: true,
	})
	if err == nil && c.Record != nil {
		err = c.Record(exec.ID)
	}
	if err != nil {
		return 0, failure(ctx, err, "prepare the command")
	}
	conn, err := e.api.ExecAttach(context.WithValue(ctx, hijacking{}, true), exec.ID, moby.ExecAttachOptions{TTY: c.TTY})
	if err == nil {
		err = relay(ctx, conn.HijackedResponse, c.TTY, s, func(size moby.ContainerResizeOptions) {
			_, _ = e.api.ExecResize(ctx, exec.ID, moby.ExecResizeOptions(size)) // Ignore the error: the command may have exited.
		})
	}
	if err != nil {
		return 0, failure(ctx, err, "run the command")
	}
	return e.WaitExec(ctx, id, exec.ID)
}

// WaitExec waits for a command and returns its exit code. It polls, because Docker has no call that waits for an exec.
func (e *Engine) WaitExec(ctx context.Context, _, execID string) (int, error) {
	for pause := time.Millisecond; ; pause = min(2*pause, time.Second) {
		exec, err := e.api.ExecInspect(ctx, execID, moby.ExecInspectOptions{})
		switch {
		case err != nil:
			return 0, failure(ctx, err, "inspect the command")
		case !exec.Running && exec.PID == 0 && exec.ExitCode == 0:
			return 0, fmt.Errorf("the command never started: %w", engine.ErrNotFound)
		case !exec.Running:
			return exec.ExitCode, nil
		}
		select {
		case <-ctx.Done():
		case <-time.After(pause):
		}
	}
}
