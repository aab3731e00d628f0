package figures

import (
	"fmt"
	"strconv"
	"strings"
)

// loginLimitMiB is the memory limit of the login service in the Helm chart.
const loginLimitMiB = 256

// MCP holds the measurements of the MCP tools in the login service.
type MCP struct {
	Circumstances
	Rounds int `json:"rounds"`
	// Command is the time of a short run_command over HTTP. The baseline is the same call over standard input and output.
	Command Latency `json:"command"`
	// MiB is the peak resident memory of the login service while the given number of agents work concurrently.
	Agents int     `json:"agents"`
	MiB    float64 `json:"mib"`
}

func (m *MCP) goals(t *strings.Builder) {
	if m == nil {
		return
	}
	ratio := m.Command.Platform.P50 / m.Command.Outside.P50
	have := fmt.Sprintf("%.2f x (%.0f ms against %.0f ms)", ratio, 1000*m.Command.Platform.P50, 1000*m.Command.Outside.P50)
	row(t, "a short `run_command` over HTTP against stdio, p50", "<= 1.5 x", have, ratio <= 1.5)
	row(t, fmt.Sprintf("memory of the login service with %d concurrent coding agents", m.Agents),
		fmt.Sprintf("<= %d MiB", loginLimitMiB), fmt.Sprintf("%.0f MiB", m.MiB), m.MiB <= loginLimitMiB)
}

func (m *MCP) details(t *strings.Builder) {
	if m != nil {
		t.WriteString("\n## Coding agents\n")
		m.circumstances(t, strconv.Itoa(m.Rounds))
	}
}
