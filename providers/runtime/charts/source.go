package charts

import (
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/floor/needs"
)

// A Source identifies a chart and how to access its registry.
type Source struct {
	v1alpha1.ChartSource
	// PullSecret in steading-system that can read the registry. Empty: anonymous.
	PullSecret string
	// Insecure is the repository's host if it may use plain HTTP.
	Insecure string
	// Pinned is the digest that the version was resolved to before. Empty: the registry is asked for it.
	Pinned string
	// Values that a component's chart is rendered with, as JSON. Empty: it is the runtime's chart.
	Values string
}

// A Resolved chart is pinned by digest.
type Resolved struct {
	// Digest of the chart's manifest.
	Digest string
	// Floor is the least that the chart can run with, DockerFloor the same with the docker sidecar.
	Floor, DockerFloor steading.Resources
	// Features that the runtime chart supports.
	Features []v1alpha1.ChartFeature
	// Images that the runtime chart runs beside the runtime's own.
	Images []string
	// Needs of a component's chart. NeedsProblem is set if they cannot be computed.
	Needs        needs.Component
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

// SourceIn adds the provider config's registry settings to a chart's location.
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
