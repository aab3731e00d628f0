package activity

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/prometheus/procfs"
)

// States of a socket in /proc/net/tcp.
const (
	established = 0x01
	timeWait    = 0x06
	listening   = 0x0a
)

// fewestChecks and maxChecks bound the number of TIME_WAIT sockets that a readiness probe leaves. That state lasts a minute, so a probe
// every ten seconds leaves six.
const fewestChecks, maxChecks = 3, 7

// reaperName duplicates session.ReaperName, so that the providers that import this package do not depend on SSH.
const reaperName = "agent-reaper"

// commandsName is the process name of the daemon of package background, while it runs a command.
const commandsName = "agent-commands"

// Ports are the ports that health checks connect to. Zero means no port.
type Ports struct {
	// Health is a port that serves only health checks, so all connections to it are ignored.
	Health uint64
	// Ready is the port of the readiness probe. It also serves real requests.
	Ready uint64
	// Inside is the traffic between the environment's services, which is also ignored.
	Inside InternalTraffic
}

// Take samples the proc file system at root, excluding the process whose PID is `self`.
func Take(root string, self int, ports Ports) (Sample, error) {
	s, checking := Sample{}, false
	proc, err := procfs.NewFS(root)
	if err == nil {
		checking, err = s.processes(proc, root, self)
	}
	if err == nil {
		err = s.sockets(proc, ports, checking)
	}
	// Skip the kernel's counter of accepted connections if there is a health port, because the counter includes health checks.
	if err == nil && ports.Health == 0 {
		err = s.accepted(proc, self)
	}
	if err != nil {
		return Sample{}, fmt.Errorf("cannot read %s: %w", root, err)
	}
	return s, nil
}

// processes adds the statistics of all processes to the sample, and reports whether a readiness probe's command is running.
func (s *Sample) processes(proc procfs.FS, root string, self int) (checking bool, _ error) {
	all, err := proc.AllProcs()
	if err != nil {
		return false, err
	}
	stats, errands := map[int]procfs.ProcStat{}, map[int]string{}
	for _, p := range all {
		// A process that cannot be read has just exited.
		if stat, err := p.Stat(); err == nil && p.PID != self {
			stats[p.PID] = stat
			errands[p.PID] = platformCommandOf(p, stat)
			s.Written += writtenBy(p)
		}
	}
	first := firstOf(stats)
	for pid, stat := range stats {
		if oldest := rootOf(stats, pid); errands[oldest] != "" {
			// The probe command sleeps between checks, and has a child process only during a check.
			checking = checking || errands[oldest] == "check" || errands[oldest] == "probe" && pid != oldest
			continue
		}
		const tick = 10 * time.Millisecond
		s.CPU += (time.Duration(stat.UTime+stat.STime) + time.Duration(stat.CUTime+stat.CSTime)) * tick //nolint:gosec // Ticks are far below 2^63.
		// Count processes from kubectl exec as sessions: their parent is outside the container. Do not count the container's first process
		// or its terminal.
		entered := stat.PPID == 0 && pid != 1 && pid != first && stat.Comm != reaperName
		switch {
		case stat.State == "Z":
		case entered, stat.Comm == commandsName:
			s.Sessions++
		case stat.TTY != 0 && stat.TTY != stats[first].TTY:
			at, known := lastOutput(root, stat.TTY)
			s.Output = max(s.Output, at)
			if !known {
				s.Sessions++
			}
		}
	}
	return checking, nil
}

// platformCommandOf classifies a process that runs on behalf of the platform: an agent subcommand, or a command that the container runtime is still
// starting. It returns "" for other processes.
func platformCommandOf(p procfs.Proc, stat procfs.ProcStat) string {
	if stat.PPID != 0 || p.PID == 1 {
		return ""
	}
	args, _ := p.CmdLine() // Empty for an exiting process.
	switch {
	case strings.HasPrefix(stat.Comm, "runc:["), stat.Comm == "agent" && len(args) == 0:
		return "passing"
	case len(args) > 1 && args[0] == agentPath && !slices.Contains([]string{"session", "sshd", "init", "build"}, args[1]):
		return args[1]
	default:
		return ""
	}
}

// firstOf returns the container's first process. Where a pod's containers share their processes, PID 1 is the pause container.
func firstOf(stats map[int]procfs.ProcStat) int {
	first := 1
	if stats[1].Comm != "pause" {
		return first
	}
	for _, pid := range slices.Sorted(maps.Keys(stats)) {
		if pid != 1 && stats[pid].PPID == 0 && (first == 1 || stats[pid].Starttime < stats[first].Starttime) {
			first = pid
		}
	}
	return first
}

// rootOf returns the process's oldest ancestor in the container. The loop is bounded because reused PIDs could form a cycle.
func rootOf(stats map[int]procfs.ProcStat, pid int) int {
	for range len(stats) {
		if stats[pid].PPID == 0 {
			break
		}
		pid = stats[pid].PPID
	}
	return pid
}

func (s *Sample) sockets(proc procfs.FS, ports Ports, checking bool) error {
	all, err := proc.NetTCP() //nolint:staticcheck // The suggested replacement, netlink, pays off only with thousands of sockets.
	if err != nil {
		return err
	}
	v6, err := proc.NetTCP6() //nolint:staticcheck // See NetTCP above.
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	all = append(all, v6...)
	served := map[uint64]bool{}
	for _, socket := range all {
		if socket.St == listening && socket.LocalPort != ports.Health {
			served[socket.LocalPort] = true
		}
	}
	node := nodeOf(all, ports.Ready)
	for _, socket := range all {
		inside, incoming := socket.RemAddr.IsLoopback() || socket.RemAddr.Equal(socket.LocalAddr), served[socket.LocalPort]
		// The agent probes the port at the pod's own IP address. Forwarded requests use the loopback address.
		probed := inside && !socket.RemAddr.IsLoopback() && (socket.LocalPort == ports.Ready || socket.RemPort == ports.Ready)
		switch {
		case socket.LocalPort == ports.Ready && socket.RemAddr.String() == node, probed, inside && checking:
		case ports.Inside.has(socket.RemAddr, socket.LocalPort, socket.RemPort):
		// With health checks the accept counter is unusable, so TIME_WAIT is the only trace of a short connection.
		case incoming && (socket.St == established || ports.Health != 0 && socket.St == timeWait):
			s.Connections++
		case socket.St != timeWait:
		case incoming && !inside, ports.Ready != 0 && inside && (incoming || served[socket.RemPort]):
			s.Traces++
		}
	}
	return nil
}

// nodeOf infers the node's IP address: it returns the peer with as many TIME_WAIT sockets on the ready port as a probe leaves, or "". The
// address has to be inferred because it depends on the network plugin.
func nodeOf(sockets procfs.NetTCP, ready uint64) string {
	traces := map[string]int{}
	for _, socket := range sockets {
		if socket.St == timeWait && socket.LocalPort == ready && !socket.RemAddr.IsLoopback() && !socket.RemAddr.Equal(socket.LocalAddr) {
			traces[socket.RemAddr.String()]++
		}
	}
	for peer, n := range traces {
		if n >= fewestChecks && n <= maxChecks {
			return peer
		}
	}
	return ""
}

func (s *Sample) accepted(proc procfs.FS, self int) error {
	p, err := proc.Proc(self)
	if err != nil {
		return err
	}
	snmp, err := p.Snmp()
	if n := snmp.PassiveOpens; n != nil {
		s.Accepted = uint64(*n)
	}
	if n := snmp.ActiveOpens; n != nil {
		s.Dialed = uint64(*n)
	}
	return err
}
