package service

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/steading-dev/steading/agent/termination"
)

// maxHookOutput is how many bytes from the end of a failed hook's output go into its error.
const maxHookOutput = 512

// Run runs the hooks in order until one fails. field is the name of the hooks' field, for error messages. self is the path of the agent
// binary, and log receives the hooks' output.
func (h Hooks) Run(ctx context.Context, field, self string, log io.Writer) error {
	ctx, cancel := context.WithTimeout(ctx, time.Duration(h.Seconds)*time.Second)
	defer cancel()
	for i, hook := range h.Hooks {
		output := &tail{log: log}
		cmd := h.command(ctx, hook, self)
		cmd.Stdout, cmd.Stderr = output, output
		switch err := cmd.Run(); {
		case err == nil, errors.Is(err, exec.ErrWaitDelay): // A hook may leave a process running that still has its output open.
		case ctx.Err() != nil:
			return &termination.HookError{Field: field, Index: i, Cause: fmt.Errorf("did not finish within %d seconds%s", h.Seconds, output.suffix())}
		default:
			return &termination.HookError{Field: field, Index: i, Cause: fmt.Errorf("failed (%w)%s", err, output.suffix())}
		}
	}
	return nil
}

func (h Hooks) command(ctx context.Context, hook Hook, self string) *exec.Cmd {
	line := expand(hook.Command, h.Expand)
	if hook.User != "" {
		line = slices.Concat([]string{self, AsCommand, hook.User}, line)
	}
	cmd := exec.CommandContext(ctx, line[0], line[1:]...) //nolint:gosec // The claim's own command, in its own container.
	cmd.Dir = hook.WorkingDir
	cmd.Env = append(os.Environ(), expand(hook.Env, h.Expand)...)
	cmd.WaitDelay = time.Second
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	return cmd
}

// A tail keeps the last bytes that were written to it, and copies all bytes to a log.
type tail struct {
	kept []byte
	log  io.Writer
}

func (t *tail) Write(p []byte) (int, error) {
	_, _ = t.log.Write(p) // The log closes when the container's command exits, which must not fail the hook.
	t.kept = append(t.kept, p...)
	t.kept = t.kept[max(0, len(t.kept)-maxHookOutput):]
	return len(p), nil
}

// suffix returns the output as the end of a one-line message.
func (t *tail) suffix() string {
	words := strings.Fields(strings.ToValidUTF8(string(t.kept), ""))
	if len(words) == 0 {
		return ""
	}
	return ": " + strings.Join(words, " ")
}
