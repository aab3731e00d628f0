package figures

import (
	"fmt"
	"strings"
)

const (
	goalGateAdded      = 0.001 // seconds
	goalGateThroughput = 0.7
	goalGateMiB        = 64
	goalWakeAdded      = 1.0 // seconds
)

// Gate holds a comparison of two routes: one through Traefik and the auth proxy (gate) with sign-in required, and one through Traefik
// alone.
type Gate struct {
	Circumstances
	// Request is the latency of one request at a time. Its baseline is the route without the gate.
	Request  Latency `json:"request"`
	Requests int     `json:"requests"`
	// Gated and Direct are the requests per second with and without the gate. Connections is the number of connections used.
	Gated       float64 `json:"gated"`
	Direct      float64 `json:"direct"`
	Connections int     `json:"connections"`
	// MiB is the gate's peak memory under that load. Hosts is the number of hostnames that it served, each in a separate environment.
	MiB   float64 `json:"mib"`
	Hosts int     `json:"hosts"`
	// Wake is the time until an idle environment responds to the request that starts it, on a real node. Its baseline is the time from an
	// explicit start until the claim is ready. Both exclude the time from the pod's creation to its readiness.
	Wake  *Latency `json:"wake,omitempty"`
	Wakes int      `json:"wakes,omitempty"`
}

func (g *Gate) goals(t *strings.Builder) {
	if g == nil {
		return
	}
	r := g.Request
	row(t, "gate, p50: latency added to a request through Traefik", "< 1 ms",
		fmt.Sprintf("%.2f ms (%.2f ms against %.2f ms)", 1000*r.Added.P50, 1000*r.Platform.P50, 1000*r.Outside.P50), r.Added.P50 < goalGateAdded)
	row(t, "gate: throughput against Traefik alone", ">= 0.7",
		fmt.Sprintf("%.2f (%.0f against %.0f requests a second)", g.Gated/g.Direct, g.Gated, g.Direct), g.Gated/g.Direct >= goalGateThroughput)
	row(t, fmt.Sprintf("gate: memory with %d hosts", g.Hosts), "< 64 MiB", fmt.Sprintf("%.0f MiB", g.MiB), g.MiB < goalGateMiB)
	if w := g.Wake; w != nil {
		row(t, "real node, p50: time that waking on a request adds to a start", "< 1 s",
			fmt.Sprintf("%s (%s against %s without the pod's own start; p95 %s)", seconds(w.Added.P50), seconds(w.Platform.P50), seconds(w.Outside.P50), seconds(w.Added.P95)),
			w.Added.P50 < goalWakeAdded)
	}
}

func (g *Gate) details(t *strings.Builder) {
	if g != nil {
		t.WriteString("\n## The auth proxy (gate)\n")
		g.circumstances(t, fmt.Sprintf("%d single requests, load on %d connections, and %d wakes", g.Requests, g.Connections, g.Wakes))
		t.WriteString("The client, Traefik, the gate and the app share the cores. The app responds immediately with 1 KiB, without TLS.\n")
	}
}
