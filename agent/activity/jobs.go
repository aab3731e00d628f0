package activity

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/prometheus/procfs"

	"github.com/steading-dev/steading/agent/userprocs"
)

var shells = []string{"sh", "ash", "bash", "dash", "fish", "zsh"}

// isJob reports whether a user started the process in a session. The kernel exposes the environment only of processes with the caller's own
// UID.
func isJob(p procfs.Proc) bool {
	variables, _ := p.Environ()
	return slices.ContainsFunc(variables, func(v string) bool { return strings.HasPrefix(v, userprocs.Variable+"=") })
}

// writtenBy returns the number of bytes that a job and its exited children have written to files, pipes and terminals.
func writtenBy(p procfs.Proc) uint64 {
	if !isJob(p) {
		return 0
	}
	counters, _ := p.IO() // Ignore the error: a sandbox may have no I/O counters.
	return counters.WChar
}

// Jobs returns the command lines of processes that users started, from the proc file system at root. It omits interactive shells, and the
// children of listed processes.
func Jobs(root string) ([]string, error) {
	proc, err := procfs.NewFS(root)
	if err != nil {
		return nil, err
	}
	all, err := proc.AllProcs()
	lines, parents := map[int]string{}, map[int]int{}
	for _, p := range all {
		stat, gone := p.Stat()
		args, _ := p.CmdLine() // Empty for an exiting process.
		if gone == nil && len(args) > 0 && isJob(p) && !isInteractiveShell(args) {
			lines[p.PID], parents[p.PID] = strings.Join(args, " "), stat.PPID
		}
	}
	var started []string
	for _, pid := range slices.Sorted(maps.Keys(lines)) {
		if _, isChild := lines[parents[pid]]; !isChild {
			started = append(started, lines[pid])
		}
	}
	return started, err
}

func isInteractiveShell(args []string) bool {
	return slices.Contains(shells, strings.TrimPrefix(path.Base(args[0]), "-")) &&
		!slices.ContainsFunc(args[1:], func(arg string) bool { return !strings.HasPrefix(arg, "-") })
}
