package enter

import (
	"context"
	"errors"
	"fmt"
	"slices"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/change"
	"github.com/steading-dev/steading/kubectl/power"
	"github.com/steading-dev/steading/kubectl/project"
)

// A Need is a project's service, which the command run wants in the project's environment.
type Need struct {
	Files   project.Files
	Service string
	// Build builds its image anew, even if the environment has the service.
	Build bool
}

// Provide meets a need, and returns the environment as it then is.
type Provide func(context.Context, change.Writer, Need) (*steading.Environment, error)

// A preparation is what comes before a one-off command.
type preparation struct {
	Need
	provide Provide
	noDeps  bool
}

// run returns the environment once it has the service, and the services that it depends on run. The subject may lack its environment.
func (p preparation) run(ctx context.Context, w change.Writer, s project.Subject) (e *steading.Environment, err error) {
	e = s.Environment
	if p.Build && (!s.InFolder || len(s.Rest) == 0) {
		return nil, errors.New("--build is for a service of the project in this folder: name only the service")
	}
	if len(s.Rest) == 0 {
		return e, nil
	}
	p.Service = s.Rest[0]
	if s.InFolder && (e == nil || p.Build || !project.HasService(e, p.Service)) {
		e, err = p.provide(ctx, w, p.Need)
		if err != nil {
			return nil, err
		}
	}
	service, found := serviceCalled(e, p.Service)
	if !found || !s.InFolder && stopped(e) { // The visit says what is wrong.
		return e, nil
	}
	return p.startOthers(ctx, w, e, service.Name)
}

func (p preparation) startOthers(ctx context.Context, w change.Writer, e *steading.Environment, service string) (*steading.Environment, error) {
	var others []string
	if !p.noDeps {
		others = slices.Delete(power.Needed(e.Spec, []string{service}), 0, 1)
	}
	switches, start := power.Starting(e, others), power.Change{State: steading.StateRunning}
	if len(switches) == 0 && e.Spec.State != steading.StateStopped && !power.Asleep(e) {
		return e, nil
	}
	if err := start.Check(e); err != nil {
		return nil, fmt.Errorf("cannot start %s: %w", caller.NameOf(e), err)
	}
	if _, err := w.Switch(ctx, e, start, switches); err != nil {
		return nil, err
	}
	return caller.Get[steading.Environment](ctx, w.Caller, caller.RefOf(e))
}
