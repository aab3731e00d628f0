//go:build linux

package process

import (
	"errors"
	"fmt"
	"slices"
	"syscall"
)

// SignalAgents signals each process in the container that runs program with one of the subcommands in byCommand, and with all the given
// arguments.
func SignalAgents(program string, arguments []string, byCommand map[string]syscall.Signal) error {
	all, err := readTable()
	for _, p := range all {
		missing := func(argument string) bool { return !slices.Contains(p.command[2:], argument) }
		if len(p.command) < 2 || p.command[0] != program || byCommand[p.command[1]] == 0 || slices.ContainsFunc(arguments, missing) {
			continue
		}
		if failure := syscall.Kill(p.pid, byCommand[p.command[1]]); failure != nil && !errors.Is(failure, syscall.ESRCH) {
			err = errors.Join(err, fmt.Errorf("cannot signal process %d: %w", p.pid, failure))
		}
	}
	return err
}
