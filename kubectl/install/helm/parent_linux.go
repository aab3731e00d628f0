package helm

import (
	"os/exec"
	"syscall"
)

// killWithParent makes the kernel kill Helm if the plugin is killed, so that it cannot run concurrently with the Helm process of the next
// run.
func killWithParent(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
}
