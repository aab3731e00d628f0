package activity

import (
	"errors"
	"fmt"
	"io/fs"
	"time"

	"github.com/prometheus/procfs"
)

// States of a socket in /proc/net/tcp.
const (
	established = 0x01
	timeWait    = 0x06
	listening   = 0x0a
)

// Take samples the proc file system at root, excluding the process self. It ignores connections to healthPort, unless that is 0.
func Take(root string, self int, healthPort uint64) (Sample, error) {
	s := Sample{}
	proc, err := procfs.NewFS(root)
	if err == nil {
		err = errors.Join(s.processes(proc, self), s.sockets(proc, healthPort))
	}
	// The kernel's counter includes health checks.
	if err == nil && healthPort == 0 {
		err = s.accepted(proc, self)
	}
	if err != nil {
		return Sample{}, fmt.Errorf("cannot read %s: %w", root, err)
	}
	return s, nil
}

func (s *Sample) processes(proc procfs.FS, self int) error {
	all, err := proc.AllProcs()
	if err != nil {
		return err
	}
	stats := map[int]procfs.ProcStat{}
	for _, p := range all {
		// A process that cannot be read has just ended.
		if stat, err := p.Stat(); err == nil && p.PID != self {
			stats[p.PID] = stat
		}
	}
	for pid, stat := range stats {
		const tick = 10 * time.Millisecond
		s.CPU += (time.Duration(stat.UTime+stat.STime) + time.Duration(stat.CUTime+stat.CSTime)) * tick //nolint:gosec // Ticks are far below 2^63.
		// Processes from kubectl exec have their parent outside the container. The terminal of PID 1 is not a session.
		if pid != 1 && stat.State != "Z" && (stat.PPID == 0 || stat.TTY != 0 && stat.TTY != stats[1].TTY) {
			s.Sessions++
		}
	}
	return nil
}

func (s *Sample) sockets(proc procfs.FS, healthPort uint64) error {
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
		if socket.St == listening && socket.LocalPort != healthPort {
			served[socket.LocalPort] = true
		}
	}
	for _, socket := range all {
		// With health checks the accept counter is unusable, so TIME_WAIT is the only trace of a short connection.
		if served[socket.LocalPort] && (socket.St == established || healthPort != 0 && socket.St == timeWait) {
			s.Connections++
		}
	}
	return nil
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
	return err
}
