package up_test

import (
	"strings"
	"testing"
)

func TestUpAsksInATerminalBeforeASecretSwitches(t *testing.T) {
	c := newCluster(t, secretProject("secrets: [password]"))
	c.wantUpWithoutWarning()
	c.supply("laptop")
	atTerminal(c)
	c.takeRequests()
	c.wantExit("up", 1, toSupplied, "[y/N]", "nothing was changed")
	for _, request := range c.takeRequests() {
		if strings.HasPrefix(request, "PATCH") || strings.HasPrefix(request, "POST") && strings.Contains(request, "/secrets") {
			t.Errorf("up has sent %s", request)
		}
	}
	c.wantExit("up --yes", 0, toSupplied, "restarts db")
}
