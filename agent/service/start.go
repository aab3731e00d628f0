//go:build linux

package service

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"syscall"

	"github.com/steading-dev/steading/agent/imagevolumes"
)

// Run waits for the service's dependencies. If any directories need to be filled, it returns them without waiting.
func (s Start) Run(ctx context.Context, dns DNS, log io.Writer) (emptied []string, _ error) {
	emptied = imagevolumes.Emptied(s.Filled)
	if len(emptied) > 0 {
		return emptied, nil
	}
	return nil, dns.Await(ctx, s.Wait, log)
}

// ErrCannotRun means that a command is missing or cannot be executed.
var ErrCannotRun = errors.New("cannot run the command")

// Become replaces the process with the command. It returns only if that fails.
func Become(command []string) error {
	program, err := exec.LookPath(command[0])
	if err == nil || errors.Is(err, exec.ErrDot) {
		err = syscall.Exec(program, command, os.Environ()) //nolint:gosec // The claim's own command, in its own container.
	}
	return fmt.Errorf("%w: %w", ErrCannotRun, err)
}
