package figures

import (
	"fmt"
	"strings"
)

const (
	goalChangeFactor   = 1.5
	goalTenthFactor    = 1.2
	goalCloneFactor    = 2.0
	goalChangeRequests = 215
	goalDistantAdded   = 1.0 // seconds
)

// Changes holds the timings of common commands on a compose project with three servers, on a real node and with Crossplane's default
// circuit breaker.
type Changes struct {
	Circumstances
	Rounds int `json:"rounds"`
	// Change is the time to change a variable of one service, measured ten times in a row. Its baseline is docker compose up --wait.
	Change Latency `json:"change"`
	// First and Tenth are the durations of the first and the tenth change, in seconds.
	First float64 `json:"first"`
	Tenth float64 `json:"tenth"`
	// BreakerOpenedAt is the number of the change during which the circuit breaker opened, or zero if it stayed closed.
	BreakerOpenedAt int `json:"breakerOpenedAt"`
	// RowCost is the average cost of those ten changes.
	RowCost *Load `json:"rowCost,omitempty"`
	// Single and Cost are the time and the cost of a change that starts on a quiet API server.
	Single Percentiles `json:"single,omitzero"`
	Cost   *Load       `json:"cost,omitempty"`
	// Distant is the time of such a change with a round trip of 50 ms between the plugin and the API server. Its baseline is Single.
	Distant *Latency `json:"distant,omitempty"`
	// Down is the time to stop the services. Its baseline is docker compose down.
	Down Latency `json:"down"`
	// Clone is the time until an environment cloned from an existing 100 MiB backup runs. Its baseline is the first up of the source
	// environment.
	Clone Latency `json:"clone"`
}

func (c *Changes) goals(t *strings.Builder) {
	if c == nil {
		return
	}
	compare := func(what string, ours, other, factor float64) {
		row(t, "real node"+what, fmt.Sprintf("<= %g times", factor), seconds(ours)+" against "+seconds(other), ours <= factor*other)
	}
	compare(", p50: changing one service, against docker compose up --wait", c.Change.Platform.P50, c.Change.Outside.P50, goalChangeFactor)
	compare(": the tenth change in a row, against the first", c.Tenth, c.First, goalTenthFactor)
	if c.Cost != nil {
		row(t, "real node: requests for one change", fmt.Sprintf("<= %d", goalChangeRequests), c.Cost.ByClient(), c.Cost.AllRequests() <= goalChangeRequests)
	}
	if d := c.Distant; d != nil {
		row(t, "real node, p50: a change with a round trip of 50 ms", fmt.Sprintf("<= %g s more", goalDistantAdded),
			seconds(d.Platform.P50)+" against "+seconds(d.Outside.P50), d.Platform.P50 <= d.Outside.P50+goalDistantAdded)
	}
	compare(", p50: down, against docker compose down", c.Down.Platform.P50, c.Down.Outside.P50, goalChangeFactor)
	compare(", p50: a clone of an existing backup, against a first up", c.Clone.Platform.P50, c.Clone.Outside.P50, goalCloneFactor)
}

func (c *Changes) details(t *strings.Builder) {
	if c == nil {
		return
	}
	t.WriteString("\n## Changes to a stack\n")
	c.circumstances(t, fmt.Sprintf("%d, and ten changes in a row", c.Rounds))
	if c.BreakerOpenedAt > 0 {
		fmt.Fprintf(t, "Crossplane's circuit breaker opened during change %d.\n", c.BreakerOpenedAt)
	} else {
		t.WriteString("Crossplane's circuit breaker stayed closed.\n")
	}
}
