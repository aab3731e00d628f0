//go:build linux

package process

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// An Exit is the result of a container's command.
type Exit struct {
	Code int
	// Advice is set if the command may have failed because it was not the container's first process.
	Advice string
}

// Init runs a command as the container's main process, and returns its result. It forwards signals and reaps orphans. When the command
// exits, the remaining processes get SIGTERM and up to timeout to exit. The caller must be PID 1.
func Init(ctx context.Context, command []string, timeout time.Duration, stdout, stderr *os.File) (Exit, error) {
	if os.Getpid() != 1 {
		return Exit{}, errors.New("'agent init' must be the container's first process (PID 1)")
	}
	signals, ended := make(chan os.Signal, 32), make(chan os.Signal, 1)
	signal.Notify(ended, syscall.SIGCHLD)
	signal.Notify(signals, forwardedSignals()...)
	main, err := start(command, stdout, stderr)
	if err != nil {
		return Exit{}, err
	}
	for {
		select {
		case s := <-signals:
			_ = main.Signal(s) // If it has exited, the SIGCHLD case handles that.
		case <-ended:
			last := programOf(main.Pid) // Reaping removes the process from /proc.
			if code, over := reap(main.Pid); over {
				return Exit{Code: code, Advice: last.advice(code, stdout)}, stopRest(ctx, timeout)
			}
		}
	}
}

// forwardedSignals returns the signals to forward: those that users and container runtimes send. The real-time signals include systemd's stop
// signal.
func forwardedSignals() []os.Signal {
	all := []os.Signal{
		syscall.SIGHUP, syscall.SIGINT, syscall.SIGQUIT, syscall.SIGTERM, syscall.SIGUSR1, syscall.SIGUSR2, syscall.SIGWINCH, syscall.SIGPWR,
	}
	for s := syscall.Signal(35); s <= 64; s++ {
		all = append(all, s)
	}
	return all
}

// start runs the command in a process group of its own, which gets the terminal if there is one.
func start(command []string, stdout, stderr *os.File) (*os.Process, error) {
	program, err := exec.LookPath(command[0])
	if err != nil && !errors.Is(err, exec.ErrDot) {
		return nil, fmt.Errorf("cannot run the command: %w. Set the claim's command to an executable that exists in the image", err)
	}
	_, noTerminal := unix.IoctlGetInt(0, unix.TIOCGPGRP)
	skipPIDs()
	main, err := os.StartProcess(program, command, &os.ProcAttr{ //nolint:gosec,nolintlint // The container's own command.
		Files: []*os.File{os.Stdin, stdout, stderr},
		Sys:   &syscall.SysProcAttr{Setpgid: true, Foreground: noTerminal == nil},
	})
	if err != nil {
		return nil, fmt.Errorf("cannot run the command: %w. A script must start with a #! line that names an interpreter in the image, and must not have CRLF line endings", err)
	}
	return main, nil
}

// reap reaps all exited children. If main is among them, it returns main's exit code as a shell reports it.
func reap(main int) (code int, over bool) {
	for {
		var status syscall.WaitStatus
		switch pid, err := syscall.Wait4(-1, &status, syscall.WNOHANG, nil); {
		case errors.Is(err, syscall.EINTR):
		case pid <= 0:
			return code, over
		case pid == main && status.Signaled():
			code, over = 128+int(status.Signal()), true
		case pid == main:
			code, over = status.ExitStatus(), true
		}
	}
}

func stopRest(ctx context.Context, timeout time.Duration) error {
	rest, err := readTable()
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	return await(ctx, terminate(rest))
}
