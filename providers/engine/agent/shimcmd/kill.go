package shimcmd

import (
	"errors"
	"fmt"
	"slices"
	"syscall"

	"github.com/prometheus/procfs"
)

// maxRounds limits how often the process list is rescanned for newly started processes.
const maxRounds = 100

// kill kills the processes that have the given environment variable, and their descendants. It sends SIGSTOP to all of them before killing
// any, because the children of a killed process could no longer be identified.
func kill(variable string) (err error) {
	found := map[int]bool{}
	defer func() {
		for pid := range found {
			if refused := syscall.Kill(pid, syscall.SIGKILL); refused != nil && !errors.Is(refused, syscall.ESRCH) {
				err = errors.Join(err, fmt.Errorf("cannot kill process %d: %w", pid, refused))
			}
		}
	}()
	for round, before := 0, -1; round < maxRounds && len(found) > before; round++ {
		before = len(found)
		all, err := procfs.AllProcs()
		if err != nil {
			return fmt.Errorf("cannot list the processes: %w", err)
		}
		for _, p := range all {
			stat, _ := p.Stat() // An exited process has no parent and no variables.
			variables, _ := p.Environ()
			if found[stat.PPID] || slices.Contains(variables, variable) {
				found[p.PID] = true
				_ = syscall.Kill(p.PID, syscall.SIGSTOP) // The later SIGKILL reports any error.
			}
		}
	}
	return nil
}
