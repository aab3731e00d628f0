package toolchain

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"
)

// goCommand returns a go command that runs in dir. defaults are environment variables that the user's environment overrides.
func goCommand(ctx context.Context, dir string, defaults []string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "go", args...) //nolint:gosec // Our own arguments.
	cmd.Dir = dir
	// The user's GOFLAGS and GOWORK must not affect these builds. Cgo is off, so that the binaries run in scratch images.
	cmd.Env = slices.Concat(defaults, os.Environ(), []string{"GOFLAGS=", "GOWORK=off", "CGO_ENABLED=0"})
	return cmd
}

// runGo runs the go command and returns its stdout.
func runGo(ctx context.Context, dir string, args ...string) (string, error) {
	out, err := output(goCommand(ctx, dir, nil, args...))
	if err != nil {
		return "", fmt.Errorf("go %s: %w", args[0], err)
	}
	return out, nil
}

// output runs a command and returns its stdout. Stderr is copied to watchers, and its last lines go into the error.
func output(cmd *exec.Cmd, watchers ...io.Writer) (string, error) {
	var stdout, stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = &stdout, io.MultiWriter(append(watchers, &stderr)...)
	cmd.WaitDelay = 5 * time.Second // Children of a killed command may keep its output open.
	if err := cmd.Run(); err != nil {
		lines := strings.Split(strings.TrimSpace(stderr.String()), "\n")
		return "", fmt.Errorf("%w: %s", err, strings.Join(lines[max(0, len(lines)-20):], "\n"))
	}
	return strings.TrimSpace(stdout.String()), nil
}
