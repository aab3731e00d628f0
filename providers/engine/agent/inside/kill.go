package inside

import (
	"errors"
	"fmt"
	"slices"
	"syscall"

	"github.com/prometheus/procfs"
)

// maxRounds bounds the search for processes that were started meanwhile.
const maxRounds = 100

// kill kills the processes that have a variable, and their descendants. It stops them all first, since the children of a killed
// process could no longer be told from others.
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
			stat, _ := p.Stat() // A process that has ended has neither a parent nor variables.
			variables, _ := p.Environ()
			if found[stat.PPID] || slices.Contains(variables, variable) {
				found[p.PID] = true
				_ = syscall.Kill(p.PID, syscall.SIGSTOP) // A refusal shows when it is killed.
			}
		}
	}
	return nil
}
