package helm

import (
	"os/exec"
	"syscall"
)

// endWithParent makes the kernel kill Helm if the plugin is killed, so that it cannot run concurrently with the Helm process of the next
// run.
func endWithParent(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} }
