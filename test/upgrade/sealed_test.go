//go:build node

package upgrade

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
)

// sealed is the scenario of a context whose token was sealed by the release's own command. The environment far runs on that context.
type sealed struct{}

// probe is the environment that each version creates and deletes, as a smoke test.
const probe = "probe"

func (s sealed) create(t *testing.T, _ version) {
	ca := filepath.Join(t.TempDir(), "ca.crt")
	must(t, os.WriteFile(ca, suite.Edge.CA(), 0o600))
	seal := exec.CommandContext(t.Context(), "go", "run", "-trimpath", "./providers/runtime/cmd/seal", "--tenant=acme", "--context=sealed",
		"--server="+suite.Edge.Config().Host, "--ca="+ca, "--recipient="+suite.AgeIdentity(t).Recipient().String())
	seal.Dir, seal.Stdin, seal.Stderr = oldTree, strings.NewReader(suite.EdgeToken(t, "sealed")), t.Output()
	ciphertext, err := seal.Output()
	must(t, err)
	awaitTenant(t, "acme")
	c := suite.EdgeContext("acme", "sealed", steading.ContextCredentials{Age: string(ciphertext)})
	create(t, c)
	suite.WaitContext(t, c, "running", harness.ContextRunning)
	s.deploy(t, "far")
}

// check deploys and deletes an environment, which requires the release's Ledger and its sealed credential to work.
func (s sealed) check(t *testing.T, _ version) {
	e := s.deploy(t, probe)
	harness.Change(t, &suite, e, func(e *steading.Environment) { // The edge cluster's simulated pods cannot take a last backup.
		metav1.SetMetaDataAnnotation(&e.ObjectMeta, names.AnnotationSkipFinalExport, "true")
	})
	suite.Delete(t, e)
	suite.WantGone(t, e)
}

// change expects the usage events to continue from the release's last event.
func (sealed) change(t *testing.T, _ version) {
	far := harness.Environment("acme", "far")
	harness.Change(t, &suite, far, func(e *steading.Environment) { e.Spec.State = steading.StateStopped })
	suite.WaitFor(t, far, "stopped", harness.Ready)
	suite.WantUsage(t, suite.CompositeUID(t, "acme", "far"), runtimev1.TransitionProvisioned, runtimev1.TransitionStopped)
}

func (sealed) deploy(t *testing.T, name string) *steading.Environment {
	t.Helper()
	e := harness.Environment("acme", name)
	e.Spec.ContextRef = &steading.ContextReference{Name: "sealed"}
	create(t, e)
	return suite.WaitFor(t, e, "ready", harness.Ready)
}
