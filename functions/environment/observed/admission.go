package observed

import (
	"cmp"
	"slices"
	"strings"

	"github.com/distribution/reference"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Admission returns admission's decision. It is the zero value if there is no Placement.
func (e *Environment) Admission() *runtimev1.PlacementObservation {
	if e.Placement == nil {
		return &runtimev1.PlacementObservation{}
	}
	return &e.Placement.Status.AtProvider
}

// Grant returns admission's grant, or nil.
func (e *Environment) Grant() *runtimev1.Grant { return e.Admission().Grant }

// Refusal returns why admission refused the request, or nil.
func (e *Environment) Refusal() *runtimev1.Refusal { return e.Admission().Refusal }

// Schedule returns admission's decision on the schedule, or nil.
func (e *Environment) Schedule() *steading.ScheduleStatus { return e.Admission().Schedule }

// Tenant returns the tenant's settings. They are the zero value until admission has reported them.
func (e *Environment) Tenant() *runtimev1.TenantSettings {
	return cmp.Or(e.Admission().Tenant, &runtimev1.TenantSettings{})
}

// IsPlaced reports whether a context was granted.
func (e *Environment) IsPlaced() bool {
	g := e.Grant()
	return g != nil && g.Context != ""
}

// OnMachine reports whether the environment was placed on a machine.
func (e *Environment) OnMachine() bool { return e.Workload != nil || e.Grant().OnMachine() }

// Allows reports whether the operator's allowedImages cover a repository.
func (e *Environment) Allows(repository string) bool {
	return slices.ContainsFunc(e.Tenant().AllowedImages, func(place string) bool { return strings.HasPrefix(repository+"/", place+"/") })
}

// RepositoryOf returns an image's repository, including the registry host. It returns "" if the image reference is invalid.
func RepositoryOf(image string) string {
	named, err := reference.ParseNormalizedNamed(image)
	if err != nil {
		return ""
	}
	return named.Name()
}
