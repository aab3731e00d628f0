package machine

import (
	"slices"
	"testing"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/environment/edge"
	"github.com/steading-dev/steading/functions/environment/observed"
	"github.com/steading-dev/steading/functions/environment/workspace"
)

// containerOf returns the container of a claim that requests a machine and was placed on it.
func containerOf(spec steading.EnvironmentSpec, changes ...func(*runtimev1.PlacementObservation)) Container {
	spec.Type = steading.TypeRuntime
	spec.ContextRef = &steading.ContextReference{Name: "forge"}
	e := &observed.Environment{Environment: &steading.Environment{Spec: spec}, Placement: &runtimev1.Placement{}}
	e.Admission().Grant = &runtimev1.Grant{Caps: &steading.Resources{}, Image: &steading.ChosenImage{}, Workspace: &runtimev1.GrantedWorkspace{}}
	for _, change := range changes {
		change(e.Admission())
	}
	w := workspace.Of(e, false)
	return Container{Env: e, Workspace: w, Exposure: edge.ExposureOf(e, w, "")}
}

func TestAMachineHasNoGate(t *testing.T) {
	spec := steading.EnvironmentSpec{Version: "1.4.2", Expose: steading.Expose{Services: []string{"mcp"}}}
	if ports, _ := containerOf(spec).published(); len(ports) != 1 {
		t.Fatalf("without a login it publishes %v", ports)
	}
	c := containerOf(spec, func(o *runtimev1.PlacementObservation) {
		o.Tenant = &runtimev1.TenantSettings{Expose: &steading.ExposePolicy{WidestAccess: steading.AccessSignedIn}}
	})
	if ports, _ := c.published(); len(ports) > 0 || c.Exposed().Reason != steading.ReasonGateMissing || len(ClusterOnly(c.Env)) > 0 {
		t.Errorf("under the Tenant's limit it publishes %v, says %+v, and refuses %v", ports, c.Exposed(), ClusterOnly(c.Env))
	}
	spec.Expose.Access = steading.AccessOwners
	spec.Expose.Wake = new(true)
	if refused := ClusterOnly(containerOf(spec).Env); !slices.Equal(refused, []string{"spec.expose.access", "spec.expose.wake"}) {
		t.Errorf("it refuses %q", refused)
	}
}

func TestAMachineRefusesServices(t *testing.T) {
	c := containerOf(steading.EnvironmentSpec{Services: []steading.Service{{Name: "web", Image: "nginx"}}})
	if refused := ClusterOnly(c.Env); !slices.Equal(refused, []string{"spec.services"}) {
		t.Errorf("it refuses %q", refused)
	}
}

func TestAMachineRefusesGeneratedSecrets(t *testing.T) {
	spec := steading.EnvironmentSpec{Runtime: &steading.Runtime{Args: []string{"$(STEADING_SECRET_DB)"}}}
	if refused := ClusterOnly(containerOf(spec).Env); !slices.Equal(refused, []string{"the generated secrets in spec.runtime"}) {
		t.Errorf("got %v", refused)
	}
}
