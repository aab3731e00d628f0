package up_test

import "testing"

func TestUpAsksInATerminalBeforeAnUpgradeRestartsRedis(t *testing.T) {
	c := newUpgradedCluster(t, "redis:7")
	c.dropUlimits()
	atTerminal(c)
	c.wantExit("up", 1, "Restart the services?", "nothing was changed")
	if len(c.shop().Spec.Services[1].Ulimits) > 0 {
		t.Error("up has changed the claim")
	}
	c.wantExit("up --yes", 0, "restarts web")
}
