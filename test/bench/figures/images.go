package figures

import (
	"fmt"
	"strings"
)

const (
	goalCreateAdded = 3.0 // seconds
	goalStartAdded  = 2.0 // seconds
	// goalShellStop allows for the kubelet's one-second interval between checks of its containers.
	goalShellStop = 1.0 // seconds
)

// Images holds the timings of an environment with its own image, on a real node. The baseline is a plain Deployment of a web server.
type Images struct {
	Circumstances
	Rounds int `json:"rounds"`
	// Create, Start and Stop are measured with a web server that has a readiness check.
	Create Latency `json:"create"`
	Start  Latency `json:"start"`
	Stop   Latency `json:"stop"`
	// ShellStop is the time to stop an environment whose image starts a shell.
	ShellStop Percentiles `json:"shellStop"`
}

func (i *Images) goals(t *strings.Builder) {
	if i == nil {
		return
	}
	added := func(what string, l Latency, goal float64) {
		have := fmt.Sprintf("%s (%s against %s)", seconds(l.Added.P50), seconds(l.Platform.P50), seconds(l.Outside.P50))
		row(t, "real node, p50: time added to a plain Deployment by "+what, fmt.Sprintf("<= %g s", goal), have, l.Added.P50 <= goal)
	}
	added("a creation", i.Create, goalCreateAdded)
	added("a start", i.Start, goalStartAdded)
	have := fmt.Sprintf("%s against %s; the plain Deployment %s", seconds(i.ShellStop.P50), seconds(i.Stop.Platform.P50), seconds(i.Stop.Outside.P50))
	row(t, "real node, p50: time to stop a shell, against a web server", "within 1 s", have, i.ShellStop.P50 <= i.Stop.Platform.P50+goalShellStop)
}

func (i *Images) details(t *strings.Builder) {
	if i != nil {
		t.WriteString("\n## Images on a real node\n")
		i.circumstances(t, fmt.Sprintf("%d, with the image on the node", i.Rounds))
	}
}
