package cli

import (
	"strings"
	"testing"

	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/hostcheck"
)

func TestAutoSimulatesPodsWhereContainersCannotRun(t *testing.T) {
	t.Setenv("PATH", t.TempDir()) // Without the system's binaries, even root cannot run containers.
	obstacle := hostcheck.CanRunContainers(t.Context())
	node, why, err := chooseNode(t.Context(), autoNode, func(string) {})
	if obstacle == nil || err != nil || node != local.NodeKWOK {
		t.Fatalf("got %q, %v on a machine that says: %v", node, err, obstacle)
	}
	if line := describeNode(node, why); !strings.Contains(line, "simulated") || !strings.Contains(line, obstacle.Error()) {
		t.Errorf("%q does not give the reason %q", line, obstacle)
	}
}
