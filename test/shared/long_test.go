//go:build long

package shared

import (
	"testing"

	"github.com/steading-dev/steading/test/acceptance"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/kubectl"
	"github.com/steading-dev/steading/test/runners"
)

func TestRareSharedScenarios(t *testing.T) {
	harness.Together(t, acceptance.Long, runners.Long, kubectl.Long)
}

// TestConcurrentAdmission runs here because the providers of test/exclusive hold no lease.
func TestConcurrentAdmission(t *testing.T) {
	harness.InTurn(t, acceptance.Rivals)
}
