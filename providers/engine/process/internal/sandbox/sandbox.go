// Package sandbox runs a workload's processes in Linux namespaces. The RootDirectory setting of a systemd unit is not sufficient, for three
// reasons. Before version 257, systemd gives a unit no PID namespace. It looks up users on the host. And it cannot add a command to a
// running unit.
package sandbox

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"syscall"

	"golang.org/x/sys/unix"

	"github.com/steading-dev/steading/providers/engine/process/internal/store"
)

// A Sandbox is a workload's namespaces. They are destroyed when its main process exits.
type Sandbox struct {
	// Main is the workload's main process, once Release has returned.
	Main *exec.Cmd

	// handshake is the socket to [Init]. Init writes a newline when it is ready, waits for a newline in return, and closes its end by
	// executing the command.
	handshake *os.File
	inside    chan func()
}

// New creates the namespaces and their first process, which waits for Release.
func New(w *store.Workload, stdio [3]*os.File) (*Sandbox, error) {
	// Make this process non-dumpable, so that the workload cannot access its memory. Between fork and exec, a new command shares that
	// memory and is already visible to the workload.
	if err := unix.Prctl(unix.PR_SET_DUMPABLE, 0, 0, 0, 0); err != nil {
		return nil, err
	}
	pair, err := unix.Socketpair(unix.AF_UNIX, unix.SOCK_STREAM|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return nil, err
	}
	ours, theirs := os.NewFile(uintptr(pair[0]), "handshake"), os.NewFile(uintptr(pair[1]), "handshake")
	flags := uintptr(unix.CLONE_NEWNS | unix.CLONE_NEWPID | unix.CLONE_NEWIPC | unix.CLONE_NEWUTS)
	if w.OwnNetwork() {
		flags |= unix.CLONE_NEWNET
	}
	s := &Sandbox{handshake: ours, inside: make(chan func()), Main: &exec.Cmd{
		Path: "/proc/self/exe", Args: []string{os.Args[0], "init", string(w.Root), w.ID},
		Stdin: stdio[0], Stdout: stdio[1], Stderr: stdio[2], ExtraFiles: []*os.File{theirs},
		SysProcAttr: &syscall.SysProcAttr{Cloneflags: flags, Setsid: true, Setctty: w.Spec.TTY},
	}}
	if err := errors.Join(s.Main.Start(), theirs.Close()); err != nil {
		return nil, fmt.Errorf("cannot create namespaces: %w", err)
	}
	first := make([]byte, 1)
	if n, _ := ours.Read(first); first[0] != '\n' {
		rest, _ := io.ReadAll(ours)
		return nil, fmt.Errorf("cannot prepare the workload: %s%s", first[:n], rest)
	}
	entered := make(chan error)
	go s.serve(w, entered)
	return s, <-entered
}

// Release lets the main command run, and fails if it cannot be executed.
func (s *Sandbox) Release() error {
	if _, err := s.handshake.WriteString("\n"); err != nil {
		return err
	}
	failure, err := io.ReadAll(s.handshake)
	if len(failure) > 0 {
		return errors.New(string(failure))
	}
	return errors.Join(err, s.handshake.Close())
}

// Inside runs f on a thread in the sandbox, where paths, sockets and child processes are in the workload's namespaces. f must not block.
func (s *Sandbox) Inside(f func() error) error {
	done := make(chan error, 1)
	s.inside <- func() { done <- f() }
	return <-done
}

func (s *Sandbox) serve(w *store.Workload, entered chan<- error) {
	runtime.LockOSThread()
	err := errors.Join(join(s.Main.Process.Pid), restrict(w.Spec))
	if entered <- err; err != nil {
		return
	}
	for f := range s.inside {
		f()
	}
}

// join moves this thread into the namespaces of a process.
func join(pid int) error {
	if err := unix.Unshare(unix.CLONE_FS); err != nil {
		return err
	}
	// Pass the namespace type in each setns call, because the unit's RestrictNamespaces requires it. Join the mount namespace last, because
	// that changes /proc.
	types := []int{unix.CLONE_NEWIPC, unix.CLONE_NEWUTS, unix.CLONE_NEWNET, unix.CLONE_NEWPID, unix.CLONE_NEWNS}
	for i, kind := range []string{"ipc", "uts", "net", "pid", "mnt"} {
		fd, err := unix.Open(fmt.Sprintf("/proc/%d/ns/%s", pid, kind), unix.O_RDONLY|unix.O_CLOEXEC, 0)
		if err == nil {
			err = errors.Join(unix.Setns(fd, types[i]), unix.Close(fd))
		}
		if err != nil {
			return fmt.Errorf("cannot join the workload's %s namespace: %w", kind, err)
		}
	}
	return nil
}
