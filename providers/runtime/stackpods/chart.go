package stackpods

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// Chart holds the chart's default values that are needed to build the pods.
type Chart struct {
	// Name is the chart's name, and Agent is the image of the in-pod agent.
	Name    string `json:"-"`
	Agent   string `json:"-"`
	Runtime struct {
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

// ChartOf reads a chart's default values, given as JSON. If agentImage is empty, the agent's repository comes from those values.
func ChartOf(name, version string, values []byte, agentImage string) (Chart, error) {
	var defaults struct {
		Chart

		Workspace struct {
			Agent string `json:"agent"`
		} `json:"workspace"`
	}
	if err := json.Unmarshal(values, &defaults); err != nil {
		return Chart{}, fmt.Errorf("cannot read the values of chart %s: %w", name, err)
	}
	defaults.Name = name
	defaults.Agent = cmp.Or(agentImage, defaults.Workspace.Agent) + ":" + strings.ReplaceAll(version, "+", "_")
	return defaults.Chart, nil
}
