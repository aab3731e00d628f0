package release

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/imagefacts"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
	"github.com/steading-dev/steading/providers/runtime/stack"
)

// noImage stands for the runtime's image where services are alone. The chart demands one, and does not use it.
const noImage = "none:none"

// serviceReferences lists the objects that the services refer to, each once.
func serviceReferences(p v1alpha1.ReleaseParameters) (all []steading.ValuesFrom) {
	for _, s := range p.Workspace.GetStack().Services {
		for _, from := range s.References() {
			if ref := (steading.ValuesFrom{Kind: from.Kind, Name: from.Name}); !slices.Contains(all, ref) {
				all = append(all, ref)
			}
		}
	}
	return all
}

// addServices reads the services' settings. It does so while they are stopped too, since a backup starts their databases then. But no
// problem with the settings prevents a stop.
func (r tenantValues) addServices(ctx context.Context, p v1alpha1.ReleaseParameters, s *settings) error {
	references := serviceReferences(p)
	if len(references) == 0 {
		return nil
	}
	objects := map[steading.VariablesFrom]stack.Object{}
	for _, from := range references {
		data, uid, err := r.data(ctx, client.ObjectKey{Namespace: p.Claim.Namespace, Name: from.Name}, from.Kind)
		if err == nil {
			objects[steading.VariablesFrom{Kind: from.Kind, Name: from.Name}] = stack.Object{UID: uid, Data: data}
		} else if !kerrors.IsNotFound(err) {
			return errors.Wrapf(err, "cannot read %s %s of spec.services", from.Kind, from.Name)
		}
	}
	s.services = map[string]stack.Settings{}
	var versions []string
	var problem error
	size := bytesIn(s.variables) + bytesIn(s.credential)
	for _, service := range p.Workspace.GetStack().Services {
		found, err := stack.SettingsOf(service, objects)
		if size += found.Bytes(); size > steading.MostServiceBytes {
			problem = fmt.Errorf("the runtime and the services take more than %d KiB from Secrets and ConfigMaps, counted for each: make them smaller",
				steading.MostServiceBytes>>10)
			break
		}
		if problem == nil {
			problem = err
		}
		s.services[service.Name], versions = found, append(versions, found.Version)
	}
	if problem != nil && p.Power != steading.PowerStopped {
		return unusable("%v", problem)
	}
	s.version = s.version.withServices(digestOf(versions)[:12])
	return nil
}

// stackValues returns the chart's values for the services, none without services and volumes.
func (e *external) stackValues(ctx context.Context, p v1alpha1.ReleaseParameters) (map[string]any, error) {
	if p.Workspace == nil || p.Workspace.Stack == nil {
		return map[string]any{}, nil
	}
	facts, err := e.serviceFacts(ctx, p)
	if err != nil {
		return nil, err
	}
	v, err := stack.Build(stack.Input{
		Tenant: p.Identity.Tenant, Environment: p.Identity.Environment, Workspace: *p.Workspace,
		Stopped: p.Power == steading.PowerStopped, Facts: facts, Settings: e.settings.services,
	})
	if err != nil {
		return nil, err
	}
	return v.Map()
}

// serviceFacts gathers what is known of the services' images, side by side. A stop asks the registry only about images that are new,
// since a restore may start them.
func (e *external) serviceFacts(ctx context.Context, p v1alpha1.ReleaseParameters) (map[string]imagefacts.Facts, error) {
	w, err := rollout.Read(ctx, e.client, p, p.Power)
	if err != nil {
		return nil, err
	}
	services := p.Workspace.Stack.Services
	found := make([]imagefacts.Facts, len(services))
	var asking sync.WaitGroup
	for i, s := range services {
		known := w.FactsOf(s.Name)
		isNew := known.Image != s.Image
		if isNew {
			known = imagefacts.Facts{Image: s.Image}
		}
		if found[i] = known; isNew || p.Power != steading.PowerStopped {
			asking.Go(func() { found[i] = e.source.facts(ctx, p, known) })
		}
	}
	asking.Wait()
	all := map[string]imagefacts.Facts{}
	for i, s := range services {
		if err := found[i].Check(); err != nil {
			return nil, err
		}
		all[s.Name] = found[i]
	}
	return all, nil
}

// servicesSeen returns the services' status. While Helm is at work it stays as it was, for those that the claim still has.
func servicesSeen(s observation) *[]steading.ServiceStatus {
	switch before := s.status.Workspace; {
	case len(s.parameters.Workspace.GetStack().Services) == 0:
		return nil
	case s.rollout != nil:
		return &s.rollout.Services
	case before != nil:
		return before.Services
	default:
		return nil
	}
}
