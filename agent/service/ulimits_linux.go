package service

import (
	"errors"
	"fmt"
	"io"
	"syscall"

	"golang.org/x/sys/unix"
)

var rlimits = map[string]int{
	"core": unix.RLIMIT_CORE, "cpu": unix.RLIMIT_CPU, "data": unix.RLIMIT_DATA, "fsize": unix.RLIMIT_FSIZE, "locks": unix.RLIMIT_LOCKS,
	"memlock": unix.RLIMIT_MEMLOCK, "msgqueue": unix.RLIMIT_MSGQUEUE, "nice": unix.RLIMIT_NICE, "nofile": unix.RLIMIT_NOFILE,
	"nproc": unix.RLIMIT_NPROC, "rss": unix.RLIMIT_RSS, "rtprio": unix.RLIMIT_RTPRIO, "rttime": unix.RLIMIT_RTTIME,
	"sigpending": unix.RLIMIT_SIGPENDING, "stack": unix.RLIMIT_STACK,
}

// Apply sets the limits of this process, which the commands that it starts inherit. A container may not raise a hard limit, so Apply lowers
// any higher value to the current hard limit, and reports that to log.
func (all Ulimits) Apply(log io.Writer) error {
	for _, u := range all {
		if err := u.apply(log); err != nil {
			return fmt.Errorf("cannot set the ulimit %s: %w", u.Name, err)
		}
	}
	return nil
}

func (u Ulimit) apply(log io.Writer) error {
	resource, known := rlimits[u.Name]
	if !known {
		return errors.New("there is no such limit")
	}
	var current syscall.Rlimit
	if err := syscall.Getrlimit(resource, &current); err != nil {
		return err
	}
	soft, hard := uint64(u.Soft), uint64(u.Hard) //nolint:gosec // The conversion turns -1 into RLIM_INFINITY.
	if hard > current.Max {
		_, _ = fmt.Fprintf(log, "the ulimit %s is lowered to %d, which is the node's hard limit\n", u.Name, current.Max)
	}
	// Use package syscall, so that Go does not restore the original limit on open files when it starts a command.
	return syscall.Setrlimit(resource, &syscall.Rlimit{Cur: min(soft, current.Max), Max: min(hard, current.Max)})
}
