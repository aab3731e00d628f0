//go:build linux

package setupsteps

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/steading-dev/steading/agent/service"
)

// Pending reports whether the container's first process has not yet exec'd the container's command. proc is the root of the proc file
// system.
func Pending(proc string) bool {
	first := argsOf(filepath.Join(proc, "1"))
	// Also match "runc init", which is PID 1 until it execs the agent.
	if runs(first, "agent", Command, service.StartCommand, service.AsCommand, service.HoldCommand, service.UnsetCommand, service.UlimitCommand) || runs(first, "runc", "init") {
		return true
	}
	if filepath.Base(first[0]) != "pause" {
		return false
	}
	// The pod shares its PID namespace, so the container's first process is not PID 1.
	all, _ := filepath.Glob(filepath.Join(proc, "[0-9]*")) // The pattern is valid.
	return slices.ContainsFunc(all, func(process string) bool {
		return runs(argsOf(process), "agent", service.StartCommand, service.HoldCommand)
	})
}

func argsOf(process string) []string {
	line, _ := os.ReadFile(filepath.Join(process, "cmdline")) //nolint:gosec // The name is fixed. An exited process has no args.
	return strings.Split(string(line), "\x00")
}

func runs(args []string, program string, commands ...string) bool {
	return len(args) > 1 && filepath.Base(args[0]) == program && slices.Contains(commands, args[1])
}
