package sandbox

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"syscall"

	"github.com/steading-dev/steading/providers/engine/process/internal/rootfs"
	"github.com/steading-dev/steading/providers/engine/process/internal/store"
)

// Init is the first process of a sandbox. It execs the workload's command, or reports to [New] or [Sandbox.Release] why it cannot.
func Init(w *store.Workload) error {
	const descriptor = 3
	runtime.LockOSThread() // Capabilities are per thread, so stay on this one.
	syscall.CloseOnExec(descriptor)
	handshake := os.NewFile(descriptor, "handshake")
	err := setUpAndExec(w, handshake)
	_, _ = handshake.WriteString(err.Error())
	return err
}

func setUpAndExec(w *store.Workload, handshake *os.File) error {
	if w.OwnNetwork() {
		// Allow any user to listen on ports below 1024, as docker does.
		err := os.WriteFile("/proc/sys/net/ipv4/ip_unprivileged_port_start", []byte("0"), 0o600)
		if err := errors.Join(err, syscall.Sethostname([]byte(w.Hostname()))); err != nil {
			return err
		}
	}
	if err := mountAll(w); err != nil {
		return err
	}
	main := w.Main()
	if err := rootfs.MakeFolders(main.WorkingDir); err != nil {
		return err
	}
	cmd, err := Command(main)
	if err != nil {
		return err
	}
	if _, err := handshake.WriteString("\n"); err != nil {
		return err
	}
	if _, err := handshake.Read(make([]byte, 1)); err != nil {
		return err
	}
	if err := errors.Join(restrict(w.Spec), switchUser(cmd), os.Chdir(cmd.Dir)); err != nil {
		return err
	}
	return fmt.Errorf("cannot execute %q: %w", cmd.Path, syscall.Exec(cmd.Path, cmd.Args, cmd.Env)) //nolint:gosec // The workload's command.
}

func switchUser(cmd *exec.Cmd) error {
	user := cmd.SysProcAttr.Credential
	var groups []int
	for _, g := range user.Groups {
		groups = append(groups, int(g))
	}
	return errors.Join(Own(cmd, os.Stdin, os.Stdout, os.Stderr), syscall.Setgroups(groups), syscall.Setgid(int(user.Gid)), syscall.Setuid(int(user.Uid)))
}
