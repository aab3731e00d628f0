package main

import (
	"context"
	"errors"
	"net"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"

	"github.com/steading-dev/steading/agent/portcheck"
	"github.com/steading-dev/steading/agent/probe"
	"github.com/steading-dev/steading/agent/process"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/agent/setupsteps"
)

// runProbe runs the readiness probe. args is PORT PATH, or [--database] -- COMMAND. The path and the command may be empty.
func runProbe(ctx context.Context, args []string) error {
	address := net.JoinHostPort(os.Getenv(probe.AddressVariable), args[0])
	var then probe.Check
	switch {
	case args[0] == "--":
		then = commandCheck(args[1:])
	case args[0] == probe.DatabaseFlag && len(args) > 1:
		then = probe.AfterSeeding(probe.Database{InScript: process.InScript, Open: openPorts}, commandCheck(args[2:]))
	case len(args) > 1 && args[1] != "":
		then = probe.HTTP(address, args[1])
	default:
		then = probe.Port(address)
	}
	// Store the marker file in /dev/shm, which every container has. That directory survives a crash of the container, so the marker's name
	// includes the mount namespace, which changes on restart.
	container, _ := os.Readlink("/proc/self/ns/mnt") // On error, the first check after a crash is delayed.
	marker := "/dev/shm/.steading-ready-" + strings.Trim(container, "mnt:[]")
	timeout, _ := time.ParseDuration(os.Getenv(probe.TimeoutVariable) + "s") // If the variable is unset, the default applies.
	return probe.Probe{Check: afterSetup(then), Pending: isPending, Timeout: timeout, Marker: marker, Now: time.Now, Sleep: time.Sleep}.Answer(ctx)
}

// runCheck runs the startup probe, which passes once the container's command has started and the given command succeeds.
func runCheck(ctx context.Context, command []string) error {
	probe.Probe{Pending: isPending, Now: time.Now, Sleep: time.Sleep}.AwaitStart()
	return afterSetup(commandCheck(command))(ctx)
}

func isPending() bool { return setupsteps.Pending("/proc") }

func openPorts() []int32 {
	ports, _ := portcheck.Listening("/proc") // On error, the check waits for the entrypoint to finish.
	return ports.Open
}

// afterSetup wraps a readiness check. The returned check fails until the container's command has started. It also fails once that command
// has failed and has no retries left.
func afterSetup(then probe.Check) probe.Check {
	return func(ctx context.Context) error {
		if isPending() {
			return errors.New("the command has not started: the container is waiting for other services or running its set-up steps")
		}
		switch result := results.Read(); {
		case result == nil:
			return then(ctx)
		case result.ExitCode != 0:
			return errors.New("the command has failed, and has no retries left")
		default:
			return nil
		}
	}
}

// commandCheck returns a check that runs a command as a child of the agent, so that activity samples do not count the command as use of the
// container.
func commandCheck(command []string) probe.Check {
	command = service.Expand(command)
	return func(ctx context.Context) error {
		if len(command) == 0 {
			return nil
		}
		cmd := exec.CommandContext(ctx, command[0], command[1:]...) //nolint:gosec // The claim's own command, in its own container.
		cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
		// Kill the command when the agent dies, because the kubelet kills only the agent when the check times out.
		cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
		return cmd.Run()
	}
}
