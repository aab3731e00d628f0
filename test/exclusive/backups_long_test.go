//go:build long

package exclusive

import (
	"testing"

	"github.com/steading-dev/steading/test/backups"
	"github.com/steading-dev/steading/test/harness"
)

func TestLongBackups(t *testing.T) { harness.InTurn(t, backups.LongExclusive) }

func TestDisasterRecoveryDrill(t *testing.T) { harness.InTurn(t, backups.LongDrill) }
