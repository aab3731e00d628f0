package platform

import (
	"context"
	"fmt"
)

const controllerManager = "kube-controller-manager"

// restartGarbageCollector restarts kube-controller-manager, so that its garbage collector discovers the new kinds immediately instead of
// within 30 seconds. The garbage collector neither waits for nor deletes objects of unknown kinds. A claim that is deleted in those 30
// seconds would therefore be removed before its resources.
func (p *Platform) restartGarbageCollector(ctx context.Context) error {
	if err := p.Plane.Supervisor.Stop(controllerManager); err != nil {
		return fmt.Errorf("cannot restart %s: %w", controllerManager, err)
	}
	if err := p.Plane.Supervisor.Resume(ctx, controllerManager); err != nil {
		return fmt.Errorf("cannot restart %s: %w", controllerManager, err)
	}
	return nil
}
