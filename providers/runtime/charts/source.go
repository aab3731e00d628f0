package charts

import (
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/minresources/componenttotal"
)

// A Source identifies a chart and how to access its registry.
type Source struct {
	v1alpha1.ChartSource
	// PullSecret names a Secret in steading-system with credentials for the registry. If it is empty, access is anonymous.
	PullSecret string
	// Insecure is the repository's host if it may use plain HTTP.
	Insecure string
	// Pinned is the digest that the version was previously resolved to. If Pinned is empty, the registry is queried for the digest.
	Pinned string
	// Values are the JSON values for rendering a component's chart. They are empty for the runtime chart.
	Values string
}

// Resolved holds the digest of a chart, and the requirements that were read from the chart.
type Resolved struct {
	// Digest of the chart's manifest.
	Digest string
	// Floor is the chart's minimum resources. DockerFloor is the minimum with the docker sidecar.
	Floor, DockerFloor steading.Resources
	// Images are the images that the runtime chart runs in addition to the runtime image.
	Images []string
	// Needs holds the resource needs of a component's chart. If they cannot be computed, NeedsProblem holds the reason.
	Needs        componenttotal.Component
	NeedsProblem string
}

// An AbsentError means that the registry does not have the chart version.
type AbsentError struct {
	Err error
	// Hidden is true if the repository may be private rather than missing.
	Hidden bool
}

// Error returns the registry's message.
func (e *AbsentError) Error() string { return e.Err.Error() }

// Unwrap returns the registry's error.
func (e *AbsentError) Unwrap() error { return e.Err }

// SourceIn returns the Source for a chart, with the pull Secret and the insecure-registry setting from the provider config.
func SourceIn(config *v1alpha1.ProviderConfigSpec, chart v1alpha1.ChartSource) Source {
	s := Source{ChartSource: chart}
	if ref := config.PullSecretRef; ref != nil {
		s.PullSecret = ref.Name
	}
	if host, _, _ := strings.Cut(s.Repository, "/"); slices.Contains(config.InsecureRegistries, host) {
		s.Insecure = host
	}
	return s
}
