package kubectl_test

import (
	"strings"
	"testing"
)

func TestCommandsThatWorkInAnEnvironmentWarnOnceOfItsExpiry(t *testing.T) {
	const lastDay = `{"state": "Awake", "expiresAt": "2027-01-31T18:00:00Z", "expiring": true}`
	// The fake API server has no pods, so the commands that enter a container fail after the warning.
	for line, want := range map[string]int{
		"up shop --wait=false": 1, "stop shop --wait=false": 1, "start shop --wait=false": 1, "restart shop --wait=false": 1,
		"down shop --wait=false": 1, "update shop --wait=false": 1, "exec shop web": 1, "attach shop web": 1, "logs shop": 1,
		"open shop": 1, "connect shop": 1, "cp shop:/etc/hosts .": 1,

		"up shop --wait=false --expire-after 30d": 0, "delete shop --wait=false": 0, "credential shop 1": 0,
	} {
		output, _ := (&gitServer{schedule: lastDay}).run(t, line)
		if got := strings.Count(output, "Warning: acme/shop expires at "); got != want {
			t.Errorf("%q warns %d times, want %d:\n%s", line, got, want, output)
		}
	}
}
