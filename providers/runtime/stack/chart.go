package stack

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/charts"
)

// Chart is what the pods take from the chart's own values.
type Chart struct {
	// Name is the chart's, and Agent is the agent's image.
	Name  string `json:"-"`
	Agent string `json:"-"`
	// Features say what the chart's agent knows, and what its pods may have.
	Features []v1alpha1.ChartFeature `json:"-"`
	Runtime  struct {
		User  int64 `json:"user"`
		Ports struct {
			MCP     int32 `json:"mcp"`
			Metrics int32 `json:"metrics"`
		} `json:"ports"`
		Resources corev1.ResourceRequirements `json:"resources"`
	} `json:"runtime"`
	Docker struct {
		Image     string                      `json:"image"`
		Resources corev1.ResourceRequirements `json:"resources"`
		Init      struct {
			Resources corev1.ResourceRequirements `json:"resources"`
		} `json:"init"`
	} `json:"docker"`
}

// FeatureComposeLike is the pods and the agent of the runtime chart 0.5.0.
const FeatureComposeLike v1alpha1.ChartFeature = "compose-like"

// Has reports whether the chart supports a feature.
func (c Chart) Has(feature v1alpha1.ChartFeature) bool { return slices.Contains(c.Features, feature) }

// ChartOf reads what the pods take from the chart. An empty agentImage leaves the agent's repository to the chart too.
func ChartOf(archive []byte, agentImage string) (Chart, error) {
	var defaults struct {
		Chart

		Workspace struct {
			Agent string `json:"agent"`
		} `json:"workspace"`
	}
	features, err := charts.Features(archive)
	if err != nil {
		return Chart{}, err
	}
	name, tag, err := charts.Defaults(archive, &defaults)
	defaults.Features = features
	defaults.Name = name
	defaults.Agent = cmp.Or(agentImage, defaults.Workspace.Agent) + ":" + tag
	return defaults.Chart, err
}
