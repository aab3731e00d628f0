//go:build !linux

package helm

import "os/exec"

// endWithParent does nothing, since only Linux can tie a process to its parent.
func endWithParent(*exec.Cmd) {}
