package figures

import (
	"fmt"
	"strconv"
	"strings"
)

// goalCall is the maximum duration of an engine's call, as a multiple of the equivalent manual command.
const goalCall = 1.1

// Engines holds the measurements of provider-engine. Docker and Bare are nil if the benchmark ran without root.
type Engines struct {
	Docker *Comparison `json:"docker,omitempty"`
	Bare   *Comparison `json:"bare,omitempty"`
	Fleet  *Fleet      `json:"fleet,omitempty"`
}

// A Comparison holds the timings of an engine's calls and of the equivalent manual commands.
type Comparison struct {
	Circumstances

	Rounds int    `json:"rounds"`
	Calls  []Call `json:"calls"`
}

// A Call holds the times of an engine's call and of the equivalent manual command.
type Call struct {
	Name   string      `json:"name"`
	Engine Percentiles `json:"engine"`
	ByHand Percentiles `json:"byHand"`
	// Unconfined is the time of the manual command for a systemd unit that has only a root directory and resource limits.
	Unconfined *Percentiles `json:"unconfined,omitempty"`
}

// A Fleet holds the measurements of many idle workloads on mock nodes.
type Fleet struct {
	Circumstances

	Nodes     int `json:"nodes"`
	Workloads int `json:"workloads"`
	// KiBEach is the memory per workload. It includes the data that the mock nodes store for the workload.
	KiBEach float64 `json:"KiBEach"`
	// Changed is the number of objects that changed within QuietMinutes.
	Changed      int     `json:"changed"`
	QuietMinutes float64 `json:"quietMinutes"`
}

func (e *Engines) goals(t *strings.Builder) {
	if e == nil {
		return
	}
	e.Docker.goals(t, "docker engine against its CLI")
	e.Bare.goals(t, "process engine against ssh")
	if f := e.Fleet; f != nil {
		fleet := fmt.Sprintf("%d workloads on %d mock nodes", f.Workloads, f.Nodes)
		row(t, "provider-engine's memory above its base, "+fleet, "< 50 KiB each", fmt.Sprintf("%.0f KiB each", f.KiBEach), f.KiBEach < goalMemory)
		row(t, fmt.Sprintf("%s idle for %.1f min: changed resourceVersions", fleet, f.QuietMinutes), "0", strconv.Itoa(f.Changed), f.Changed == 0)
	}
}

func (c *Comparison) goals(t *strings.Builder, what string) {
	if c == nil {
		return
	}
	for _, call := range c.Calls {
		ratio := call.Engine.P50 / call.ByHand.P50
		have := fmt.Sprintf("%.2f (%.0f ms against %.0f ms)", ratio, 1000*call.Engine.P50, 1000*call.ByHand.P50)
		if call.Unconfined != nil {
			have += fmt.Sprintf("; %.2f against an unconfined unit", call.Engine.P50/call.Unconfined.P50)
		}
		row(t, what+", p50: "+call.Name, "<= 1.1", have, ratio <= goalCall)
	}
}

func (e *Engines) details(t *strings.Builder) {
	if e == nil {
		return
	}
	e.Docker.details(t, "docker")
	e.Bare.details(t, "process")
	if e.Fleet != nil {
		t.WriteString("\n## Mock engine nodes\n")
		e.Fleet.circumstances(t, "1")
	}
}

func (c *Comparison) details(t *strings.Builder, engine string) {
	if c != nil {
		fmt.Fprintf(t, "\n## The %s engine\n", engine)
		c.circumstances(t, fmt.Sprintf("%d of each call", c.Rounds))
	}
}
