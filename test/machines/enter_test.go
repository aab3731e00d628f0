//go:build node

package machines

import (
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/remoteaccess"
)

func testEnter(t *testing.T) {
	w := newWorld(t, "enter", steading.TenantSpec{
		Owners: []steading.Subject{{Kind: "User", Name: "erin"}}, Members: []steading.Subject{{Kind: "Group", Name: "developers"}},
	})
	e := w.environment("dev")
	e.Spec.Expose.Enabled = new(false) // Forwarding needs no published port.
	e.Spec.Person = "mia"
	suite.Create(t, e)
	owner := suite.PluginUser(t, "erin")
	powered(t, e, steading.PowerRunning)
	remoteaccess.Visit{User: owner, Target: []string{"dev"}}.Run(t)
	remoteaccess.KeepsReadersOut(t, suite, e)
	mia, dan := suite.PluginUser(t, "mia", "developers"), suite.PluginUser(t, "dan", "developers")
	for _, line := range []string{"logs dev", "exec dev -- /usr/local/bin/guest echo hello"} {
		mia.Want(t, line, 0)
		dan.Want(t, line, 1, "the environment belongs to mia")
	}
	remoteaccess.Visit{User: owner, Target: []string{"dev"}}.Wakes(t, suite, e)
	owner.Want(t, "connect dev", 1, "no Kubernetes API")
	owner.Want(t, "logs dev --component db", 1, "one container on a machine")

	change(t, e, func(s *settings) { s.State = steading.StateStopped })
	powered(t, e, steading.PowerStopped)
	owner.Want(t, "exec dev", 1, "kubectl steading start enter/dev")
	owner.Want(t, "ssh --stdio enter.dev.steading", 1, "kubectl steading start enter/dev")
	if owner.Run(t, "logs", "dev") == "" {
		t.Error("a stopped environment has no log")
	}
}
