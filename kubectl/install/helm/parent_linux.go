package helm

import (
	"os/exec"
	"syscall"
)

// endWithParent keeps the Helm of a killed plugin from working beside that of the next run.
func endWithParent(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} }
