// Package shimcmd implements the commands that the shim provides in a container, where it has the same name as the agent on clusters:
//
//	agent version                 prints [Version]
//	agent init SECONDS COMMAND    runs the command, reaps orphans and forwards signals
//	agent setup PLAN COMMAND      runs the set-up steps, and execs the command
//	agent stop SECONDS            terminates the processes that the main process would not terminate
//	agent inspect QUESTION        takes an [InspectRequest] and prints [InspectResult], both in JSON
//	agent kill VARIABLE=VALUE     kills the processes that have the variable, and their descendants
//	agent forward PORT            connects standard input and output to a port
//	agent sshd                    serves SSH on standard input and output
package shimcmd

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"time"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/message"
	"github.com/steading-dev/steading/agent/process"
	"github.com/steading-dev/steading/agent/session"
	"github.com/steading-dev/steading/agent/setupsteps"
	"github.com/steading-dev/steading/providers/engine/subresources/forward"
)

const (
	// Path of the agent in a container.
	Path = agent.Path
	// Version is the version of the agent's commands. It must be incremented when a command is added or changed, because containers keep
	// their copy of the agent across upgrades of the provider.
	Version = "3"
	// IgnoresSignals is the output of the stop command if the first process is still running, and only SIGKILL can terminate it.
	IgnoresSignals = "deaf"
)

// Main runs a command, and returns its exit code.
func Main(ctx context.Context, args []string) int {
	code, err := run(ctx, args)
	if err == nil {
		return code
	}
	fmt.Fprintln(os.Stderr, err)
	if errors.Is(err, exec.ErrNotFound) || errors.Is(err, os.ErrNotExist) {
		return 127 // A shell's exit code for "command not found".
	}
	return 1
}

func run(ctx context.Context, args []string) (int, error) {
	switch {
	case len(args) == 1 && args[0] == "version":
		_, err := fmt.Print(Version)
		return 0, err
	case len(args) > 2 && args[0] == "init":
		timeout, err := time.ParseDuration(args[1] + "s")
		if err != nil {
			return 0, err
		}
		exit, err := process.Init(ctx, args[2:], timeout, os.Stdout, os.Stderr)
		return exit.Code, err
	case len(args) > 2 && args[0] == setupsteps.Command:
		return 0, setupsteps.Main(ctx, args[1], args[2:])
	case len(args) == 2 && args[0] == "stop":
		return 0, stop(ctx, args[1])
	case len(args) == 2 && args[0] == "inspect":
		return 0, inspect(ctx, args[1], os.Stdout)
	case len(args) == 2 && args[0] == "kill":
		return 0, kill(args[1])
	case len(args) == 2 && args[0] == forward.Command:
		return 0, forward.Run(ctx, args[1], os.Stdin, os.Stdout)
	case len(args) == 1 && args[0] == "sshd":
		return 0, session.ServeSSH(ctx)
	}
	return 0, errors.New("the agent has " + message.NoSuchCommand + "; this binary is only for Steading's internal use")
}

func stop(ctx context.Context, seconds string) error {
	timeout, err := time.ParseDuration(seconds + "s")
	if err != nil {
		return err
	}
	if err := process.Stop(ctx, timeout); err != nil {
		return err
	}
	// Report if PID 1 neither handles nor blocks any signal, because the kernel then drops the stop signal.
	status, err := os.ReadFile("/proc/1/status")
	const none = ":\t0000000000000000\n"
	if strings.Contains(string(status), "SigCgt"+none) && strings.Contains(string(status), "SigBlk"+none) && sleeps() {
		_, err = fmt.Print(IgnoresSignals)
	}
	return err
}

// sleeps reports whether PID 1 runs a command that only waits, and so will not exit by itself. Any other command may be about to finish its
// work and exit without a signal.
func sleeps() bool {
	line, _ := os.ReadFile("/proc/1/cmdline") // On error, the result is false.
	return process.WantsInit(strings.Split(strings.TrimSuffix(string(line), "\x00"), "\x00"))
}
