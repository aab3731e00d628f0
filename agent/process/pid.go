//go:build linux

package process

import (
	"bytes"
	"os"
	"strconv"
)

// commandPID is the process ID of a container's command. It is well above the IDs of the init process's threads.
const commandPID = 64

// skipPIDs uses up the process IDs below commandPID, so that the command gets the same ID in each container, as PID 1 would. A server such
// as PostgreSQL refuses to start if the PID file from a crash or a backup names another live process, and a thread counts as one.
func skipPIDs() {
	for range commandPID {
		if last, err := lastPID(); err != nil || last >= commandPID-1 {
			return
		}
		_, _ = os.StartProcess("", nil, &os.ProcAttr{}) // The child takes an ID, and then fails to exec.
	}
}

// lastPID returns the ID that the kernel has assigned last in this PID namespace.
func lastPID() (int, error) {
	load, err := os.ReadFile("/proc/loadavg")
	if err != nil {
		return 0, err
	}
	return strconv.Atoi(string(bytes.TrimSpace(load[bytes.LastIndexByte(load, ' ')+1:])))
}
