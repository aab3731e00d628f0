package workload

import (
	"context"
	"errors"
	"fmt"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/agent"
	"github.com/steading-dev/steading/providers/internal/setupplan"
)

// setupOf returns the agent's plan for an environment's set-up steps, or "".
func setupOf(p v1alpha1.WorkloadParameters) string {
	if p.Environment == nil || p.Environment.Setup == nil || len(p.Volumes) == 0 {
		return ""
	}
	return setupplan.Encode(p.Volumes[0].Path, p.Image, *p.Environment.Setup)
}

// addSetup puts the set-up steps in front of a new container's command and its init.
func (e *external) addSetup(ctx context.Context, w *v1alpha1.Workload, spec *engine.Spec) error {
	plan := setupOf(w.Spec.ForProvider)
	if plan == "" {
		return nil
	}
	if _, err := agent.Find(ctx, e.engine); errors.Is(err, agent.ErrAbsent) {
		return fmt.Errorf("set-up steps cannot run in this container on %s: remove spec.runtime.setup", e.nodeName())
	} else if err != nil {
		return err
	}
	command, err := e.commandLine(ctx, *spec)
	if err != nil {
		return err
	}
	if len(command) == 0 {
		return errors.New("the image has no command to run after the set-up steps: set spec.runtime.command")
	}
	spec.Command, spec.Args = agent.WithSetup(command, plan), nil
	return nil
}
