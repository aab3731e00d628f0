package mock

import (
	"testing"

	"github.com/steading-dev/steading/providers/engine/conformance"
	"github.com/steading-dev/steading/providers/engine/conformance/guest"
)

func TestConformance(t *testing.T) {
	conformance.Run(t, conformance.Subject{
		Engine: New(guest.Run), Image: "registry.example.com/guest:1", Repository: "registry.example.com", Network: Network,
		Lacks: []conformance.Feature{conformance.Kernel},
	})
}
