//go:build long && node

package exclusive

import (
	"testing"

	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/scenarios/acceptance"
	"github.com/steading-dev/steading/test/scenarios/backups"
	"github.com/steading-dev/steading/test/scenarios/crossplane"
	"github.com/steading-dev/steading/test/scenarios/page"
	"github.com/steading-dev/steading/test/scenarios/runners"
)

func TestRareExclusiveScenarios(t *testing.T) {
	harness.InTurn(t, acceptance.LongExclusive, crossplane.LongExclusive, runners.LongExclusive, page.LongExclusive)
}

func TestScheduling(t *testing.T) { harness.InTurn(t, acceptance.LongScheduling) }

func TestExternalSecrets(t *testing.T) { harness.InTurn(t, acceptance.ExternalSecrets) }

func TestPrometheus(t *testing.T) { harness.InTurn(t, backups.LongPrometheus) }

func TestExtendingWithACustomClaim(t *testing.T) { harness.InTurn(t, crossplane.Extending) }
