//go:build long && node

package exclusive

import (
	"testing"

	"github.com/steading-dev/steading/test/acceptance"
	"github.com/steading-dev/steading/test/backups"
	"github.com/steading-dev/steading/test/crossplane"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/page"
	"github.com/steading-dev/steading/test/runners"
)

func TestRareExclusiveScenarios(t *testing.T) {
	harness.InTurn(t, acceptance.LongExclusive, crossplane.LongExclusive, runners.LongExclusive, page.LongExclusive)
}

func TestExternalSecrets(t *testing.T) { harness.InTurn(t, acceptance.ExternalSecrets) }

func TestPrometheus(t *testing.T) { harness.InTurn(t, backups.LongPrometheus) }

func TestExtendingWithACustomClaim(t *testing.T) { harness.InTurn(t, crossplane.Extending) }
