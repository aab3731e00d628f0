package workload

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/agent/process"
	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/agent"
	"github.com/steading-dev/steading/providers/engine/agent/shimcmd"
)

// addInit prepends the agent's init to a new container's command, if the container should have an init process. If the Workload does not
// set init, that decision is not part of the settings digest. An existing container without an init is therefore not replaced to add one.
func (e *external) addInit(ctx context.Context, w *v1alpha1.Workload, spec *engine.Spec) error {
	p := w.Spec.ForProvider
	if !ptr.Deref(p.Init, p.Environment != nil) {
		return nil
	}
	command, err := e.commandLine(ctx, *spec)
	if err != nil || len(command) == 0 {
		return err
	}
	if p.Init == nil && !wantsInit(command, len(p.Command) > 0) {
		return nil
	}
	switch _, err := agent.Find(ctx, e.engine); {
	case errors.Is(err, agent.ErrAbsent) && p.Init == nil:
		return nil
	case errors.Is(err, agent.ErrAbsent), spec.Raw:
		return fmt.Errorf("an init process cannot run in this container on %s: remove %s", e.nodeName(), termsFor(w).field("init"))
	case err != nil:
		return err
	}
	spec.Command, spec.Args = agent.WithInit(command, max(e.stopTimeout(w), defaultStopTimeout)), nil
	return nil
}

func wantsInit(command []string, ofClaim bool) bool {
	return process.WantsInit(command) || ofClaim && !process.IsInit(command)
}

// commandLine merges a spec's command with its image's, as docker does.
func (e *external) commandLine(ctx context.Context, spec engine.Spec) ([]string, error) {
	if len(spec.Command) > 0 {
		return slices.Concat(spec.Command, spec.Args), nil
	}
	image, err := e.engine.Image(ctx, spec.Image)
	if len(spec.Args) > 0 {
		image.Cmd = spec.Args
	}
	return slices.Concat(image.Entrypoint, image.Cmd), err
}

// copyInit copies the agent into the container, if the container's command line starts with the agent.
func (e *external) copyInit(ctx context.Context) error {
	if e.have.Program != shimcmd.Path {
		return nil
	}
	return e.container().Copy(ctx)
}

func (e *external) container() agent.Container {
	return agent.Container{Engine: e.engine, ID: e.have.ID}
}
