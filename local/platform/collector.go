package platform

import (
	"context"
	"fmt"
)

const controllerManager = "kube-controller-manager"

// restartGarbageCollector restarts the garbage collector, so that it discovers the new kinds immediately instead of within 30 seconds. The collector
// neither waits for nor deletes objects of unknown kinds, so a claim deleted in that time would be removed before its resources.
func (p *Platform) restartGarbageCollector(ctx context.Context) error {
	if err := p.Plane.Supervisor.Stop(controllerManager); err != nil {
		return fmt.Errorf("cannot restart %s: %w", controllerManager, err)
	}
	if err := p.Plane.Supervisor.Resume(ctx, controllerManager); err != nil {
		return fmt.Errorf("cannot restart %s: %w", controllerManager, err)
	}
	return nil
}
