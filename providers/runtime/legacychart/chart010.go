package legacychart

import (
	"github.com/steading-dev/steading/agent/process"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
)

// initOf010 chooses a container's init process as Steading v0.10.0 did. An image's own command then got an init only if it was known to need
// one, and that init was the pod's pause process.
func initOf010(facts imageconfig.Facts, s steading.Service) imageconfig.Init {
	line := facts.CommandOf(s)
	switch asked := s.Init != nil; {
	case asked && !*s.Init:
		return imageconfig.NoInit
	case len(s.Command) > 0 && (asked || !process.IsInit(line)):
		return imageconfig.Agent
	case !asked && (len(s.Command) > 0 || !process.WantsInit(line)):
		return imageconfig.NoInit
	case len(s.Setup) > 0 && len(line) > 0: // The setup steps must run as the first process.
		return imageconfig.Agent
	default:
		return imageconfig.Pause
	}
}
