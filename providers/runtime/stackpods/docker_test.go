package stackpods

import (
	"strings"
	"testing"
)

func TestTheDaemonIsConfined(t *testing.T) {
	daemon := podOf(t, Input{Tenant: "acme", Environment: "dev", Image: "devops:1", Docker: true}, "").Containers[1]
	if !strings.Contains(strings.Join(daemon.Command, " "), "--cgroup-parent") {
		t.Errorf("the daemon's command is %q", daemon.Command)
	}
}
