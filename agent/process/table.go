//go:build linux

package process

import (
	"bytes"
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"github.com/prometheus/procfs"
)

// A process holds the details of one process, as read from /proc.
type process struct {
	pid, parent, session int
	// started is in ticks since boot. It distinguishes a process from a later one with the same PID.
	started uint64
	name    string
	command []string
	// handlesTerm and ignoresTerm describe the process's SIGTERM disposition.
	handlesTerm, ignoresTerm bool
}

// A table holds the living processes of a container, oldest first.
type table []process

// readTable lists the processes in the caller's cgroup, except the caller. Processes in other cgroups belong to the pod's other containers,
// or are services that systemd stops itself.
func readTable() (table, error) {
	all, err := procfs.AllProcs()
	if err != nil {
		return nil, fmt.Errorf("cannot list the processes: %w", err)
	}
	ours := procFile(os.Getpid(), "cgroup")
	var t table
	for _, p := range all {
		stat, err := p.Stat()
		// A zombie with several threads is alive: only its main thread has exited.
		if err != nil || stat.State == "Z" && stat.NumThreads <= 1 || p.PID == os.Getpid() || !bytes.Equal(procFile(p.PID, "cgroup"), ours) {
			continue
		}
		command, _ := p.CmdLine() // Empty for a process that just exited.
		status := string(procFile(p.PID, "status"))
		t = append(t, process{
			pid: p.PID, parent: stat.PPID, session: stat.Session, started: stat.Starttime, name: stat.Comm, command: command,
			handlesTerm: hasTerm(status, "SigCgt") || hasTerm(status, "SigBlk"), ignoresTerm: hasTerm(status, "SigIgn"),
		})
	}
	slices.SortFunc(t, func(a, b process) int { return cmp.Or(cmp.Compare(a.started, b.started), cmp.Compare(a.pid, b.pid)) })
	return t, nil
}

func procFile(pid int, name string) []byte {
	content, _ := os.ReadFile(filepath.Join("/proc", strconv.Itoa(pid), name)) //nolint:gosec // An exited process has no files in /proc.
	return content
}

// hasTerm reports whether a signal mask in a process's status holds SIGTERM.
func hasTerm(status, mask string) bool {
	_, rest, _ := strings.Cut(status, "\n"+mask+":")
	hex, _, _ := strings.Cut(rest, "\n")
	bits, _ := strconv.ParseUint(strings.TrimSpace(hex), 16, 64)
	return bits&(1<<(syscall.SIGTERM-1)) != 0
}

func (t table) where(keep func(process) bool) table {
	return slices.DeleteFunc(slices.Clone(t), func(p process) bool { return !keep(p) })
}

func (t table) has(p process) bool {
	return slices.ContainsFunc(t, func(q process) bool { return q.pid == p.pid && q.started == p.started })
}

func (t table) children(of process) table {
	return t.where(func(p process) bool { return p.parent == of.pid })
}

// families returns the roots and all their descendants.
func (t table) families(roots table) table {
	all := slices.Clone(roots)
	for i := 0; i < len(all) && len(all) <= len(t); i++ {
		all = append(all, t.children(all[i])...)
	}
	return all
}
