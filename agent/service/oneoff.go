//go:build linux

package service

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// oneOffMarkerPrefix, followed by a PID, is the name of a marker file. [Hold] uses these files to detect that a [OneOff] is running.
const oneOffMarkerPrefix = ".steading-run-"

// Become replaces the process with the one-off command. folder is [PodFolder].
func (o OneOff) Become(folder string, command []string) error {
	if command = slices.Concat(expand(o.Entrypoint, o.Expand), command); len(command) == 0 {
		return errors.New("there is nothing to run: put a command after --")
	}
	for _, variable := range o.Env {
		if err := setVariable(variable); err != nil {
			return err
		}
	}
	if o.WorkingDir != "" {
		if err := os.Chdir(o.WorkingDir); err != nil {
			return fmt.Errorf("cannot use the working directory: %w", err)
		}
	}
	countOneOffs(folder)
	_ = os.WriteFile(filepath.Join(folder, oneOffMarkerPrefix+strconv.Itoa(os.Getpid())), nil, 0o600) // On error, a Hold only expires early.
	return Become(command)
}

// setVariable sets an environment variable given as NAME=VALUE, or unsets one given as NAME alone.
func setVariable(variable string) error {
	name, value, hasValue := strings.Cut(variable, "=")
	if !hasValue {
		return os.Unsetenv(name)
	}
	if err := os.Setenv(name, value); err != nil {
		return fmt.Errorf("cannot set the variable %q: %w", name, err)
	}
	return nil
}

// countOneOffs counts the marker files of running and finished one-off commands, and removes those of finished commands.
func countOneOffs(folder string) int {
	files, _ := filepath.Glob(filepath.Join(folder, oneOffMarkerPrefix+"*")) // The pattern is valid.
	for _, file := range files {
		pid, err := strconv.Atoi(strings.TrimPrefix(filepath.Base(file), oneOffMarkerPrefix))
		if err != nil || pid <= 0 || errors.Is(syscall.Kill(pid, 0), syscall.ESRCH) {
			_ = os.Remove(file) // On error, the file's owner or root removes it later.
		}
	}
	return len(files)
}

// A Hold delays a container's own command, and keeps the container running for one-off commands. The plugin ends the hold by having the pod
// replaced. If the plugin has exited, the hold expires.
type Hold struct {
	// Since is the time at which the hold was requested, in RFC 3339 format.
	Since string
	// Folder is [PodFolder].
	Folder string
	// Grace is how long the hold lasts while no one-off command is running.
	Grace time.Duration
	Log   io.Writer
}

// Await returns when the container's command may begin.
func (h Hold) Await(ctx context.Context) error {
	over := filepath.Join(h.Folder, ".steading-held")
	if since, err := time.Parse(time.RFC3339, h.Since); err != nil || time.Since(since) > HoldExpiry || fileEquals(over, h.Since) {
		return nil //nolint:nilerr // An invalid time means no hold: only the plugin requests holds, and it writes a valid time.
	}
	_, _ = fmt.Fprintln(h.Log, "waiting for 'kubectl steading run' to start the command")
	visited := time.Now()
	err := until(ctx, func() bool {
		if countOneOffs(h.Folder) > 0 {
			visited = time.Now()
		}
		return time.Since(visited) > h.Grace
	})
	if err == nil {
		_ = os.WriteFile(over, []byte(h.Since), 0o600) // On error, the hold repeats after a container crash.
	}
	return err
}
