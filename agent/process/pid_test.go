//go:build linux

package process

import (
	"fmt"
	"testing"
)

// The exact ID is not checked, because the Go runtime may start a thread at any time.
func TestTheCommandsPIDIsAboveTheFirstThreadsOfTheInitProcess(t *testing.T) {
	out := runContainer(t, nil, "sh", "-c", "echo $$")
	var pid int
	if _, err := fmt.Sscan(out, &pid); err != nil || pid < commandPID {
		t.Errorf("want a PID of at least %d, got %q", commandPID, out)
	}
	t.Log(pid)
}
