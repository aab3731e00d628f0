//go:build linux

package background

import (
	"context"
	"errors"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"

	"github.com/steading-dev/steading/agent/userprocs"
)

// A child is a [Process] in the daemon's container. It runs in its own Unix session, so its PID is also the ID of its process group.
type child struct{ cmd *exec.Cmd }

func startChild(s Script, output io.Writer) (Process, error) {
	cmd := exec.Command("sh", "-c", Launcher, "sh", s.Folder, s.Text) //nolint:gosec,noctx // The caller may run anything, and the command outlives the request.
	cmd.Env = append(os.Environ(), userprocs.Variable+"=1")
	cmd.Stdin = strings.NewReader(s.Input)
	cmd.Stdout = output
	cmd.Stderr = output
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	return child{cmd}, cmd.Start()
}

func (c child) Wait() (int, error) {
	err := c.cmd.Wait()
	if c.cmd.ProcessState == nil {
		return 0, err
	}
	if status, ok := c.cmd.ProcessState.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		return 128 + int(status.Signal()), nil
	}
	return c.cmd.ProcessState.ExitCode(), nil
}

func (c child) Signal(_ context.Context, name string) error {
	if err := syscall.Kill(-c.cmd.Process.Pid, unix.SignalNum("SIG"+name)); !errors.Is(err, syscall.ESRCH) {
		return err
	}
	return nil
}
