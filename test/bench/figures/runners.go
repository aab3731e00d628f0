package figures

import (
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"
)

// Runners holds the measurements of runner pools, against a fake Forgejo on the same machine.
type Runners struct {
	Circumstances
	// Rounds is the number of rounds in which Spawn was measured.
	Rounds int `json:"rounds"`
	// PollSeconds is the poll interval of all pools.
	PollSeconds float64 `json:"pollSeconds"`
	// Spawn is the time, in seconds, from the Forgejo response that first lists a job until the job's runner is registered and its
	// Kubernetes Job is seen. It is measured with one job at a time.
	Spawn Percentiles `json:"spawn"`
	// Calls holds the numbers of calls to Forgejo's API.
	Calls []Calls `json:"calls"`
	// Queue holds the measurements of a long queue.
	Queue *Queue `json:"queue,omitempty"`
}

// Calls holds the calls per minute to Forgejo's API, for a number of pools that share a server, a scope and a token. The runners' own calls
// are not counted.
type Calls struct {
	Pools int `json:"pools"`
	// Minutes is the length of each counting window.
	Minutes float64 `json:"minutes"`
	// Idle is measured with an empty queue, and Load with a queue that always has jobs. Both are keyed by route.
	Idle map[string]float64 `json:"idle"`
	Load map[string]float64 `json:"load"`
	// Jobs is the number of jobs that ran under load.
	Jobs int `json:"jobs"`
}

// routeJobs is the API route that lists the queued jobs.
const routeJobs = "jobs"

// Queue holds the results for a queue that is longer than a pool's maximum.
type Queue struct {
	Jobs int `json:"jobs"`
	Max  int `json:"max"`
	// PeakRegistrations is the highest number of concurrent runner registrations on Forgejo. PeakChildren is the highest number of
	// concurrently unfinished Kubernetes Jobs.
	PeakRegistrations int `json:"peakRegistrations"`
	PeakChildren      int `json:"peakChildren"`
	// Spawn is the time from the response that lists the queue until each of the first Max Kubernetes Jobs is seen, in seconds.
	Spawn Percentiles `json:"spawn"`
	// Seconds is the time from queuing the first job until the last job reported its result.
	Seconds float64 `json:"seconds"`
	// Once is the number of jobs that succeeded and were given to exactly one runner.
	Once int `json:"once"`
	// Runners is the number of runners created. The following fields are the cost per runner: calls to the server's API, and requests to
	// the Kubernetes API server, excluding watches.
	Runners  int     `json:"runners"`
	Calls    float64 `json:"calls"`
	Requests float64 `json:"requests"`
}

func (r *Runners) goals(t *strings.Builder) {
	if r == nil {
		return
	}
	row(t, "time from seeing a queued job until its runner is registered and created, p95", "< 0.3 s", fmt.Sprintf("%s (p50 %s)", seconds(r.Spawn.P95), seconds(r.Spawn.P50)), r.Spawn.P95 < goalSpawn)
	if q := r.Queue; q != nil {
		row(t, fmt.Sprintf("%d jobs at once: peak registrations; peak children", q.Jobs), fmt.Sprintf("<= %d", q.Max),
			fmt.Sprintf("%d; %d", q.PeakRegistrations, q.PeakChildren), max(q.PeakRegistrations, q.PeakChildren) <= q.Max)
		row(t, fmt.Sprintf("%d jobs at once: jobs that ran on exactly one runner", q.Jobs), "all", fmt.Sprintf("%d in %.0f s, on %d runners", q.Once, q.Seconds, q.Runners), q.Once == q.Jobs)
	}
}

func (r *Runners) listings(t *strings.Builder) {
	if r == nil {
		return
	}
	for _, c := range r.Calls {
		for what, calls := range c.each() {
			// Allow one extra poll, because the counting window may begin just before a poll.
			polls := c.Minutes*60/r.PollSeconds + 1
			n := calls[routeJobs] * c.Minutes
			row(t, fmt.Sprintf("job listings per poll interval, %s, %s", plural(c.Pools, "pool"), what), "1",
				fmt.Sprintf("%.2f (%.0f calls a minute in all)", n/(polls-1), sum(calls)), n <= polls)
		}
	}
}

// each iterates over the idle counts and the counts under load, in order.
func (c *Calls) each() iter.Seq2[string, map[string]float64] {
	return func(yield func(string, map[string]float64) bool) {
		_ = yield("idle", c.Idle) && yield("under load", c.Load)
	}
}

func (r *Runners) details(t *strings.Builder) {
	if r == nil {
		return
	}
	t.WriteString("\n## Runner pools\n")
	if q := r.Queue; q != nil {
		fmt.Fprintf(t, "\nThe long queue's first %d runners existed %s after the poll (p50; p95 %s). A runner cost %.1f requests to Forgejo and %.0f to Kubernetes, including its pool's.\n",
			q.Max, seconds(q.Spawn.P50), seconds(q.Spawn.P95), q.Calls, q.Requests)
	}
	r.circumstances(t, fmt.Sprintf("%d; pools poll every %.0f s", r.Rounds, r.PollSeconds))
}

// calls writes the table of calls per minute, with a column for each route that was called.
func (r *Runners) calls(t *strings.Builder) {
	if r == nil || len(r.Calls) == 0 {
		return
	}
	called := map[string]bool{}
	for _, c := range r.Calls {
		for _, calls := range c.each() {
			for route := range calls {
				called[route] = true
			}
		}
	}
	routes := slices.Sorted(maps.Keys(called))
	t.WriteString("\nCalls to Forgejo's API per minute:\n\n| pools | | jobs run | " + strings.Join(routes, " | ") + " | in all |\n|---|---|---|---|" + strings.Repeat("---|", len(routes)) + "\n")
	for _, c := range r.Calls {
		for what, calls := range c.each() {
			ran := 0
			if what != "idle" {
				ran = c.Jobs
			}
			fmt.Fprintf(t, "| %d | %s | %d |", c.Pools, what, ran)
			for _, route := range routes {
				fmt.Fprintf(t, " %.1f |", calls[route])
			}
			fmt.Fprintf(t, " %.1f |\n", sum(calls))
		}
	}
}

func sum(calls map[string]float64) (all float64) {
	for _, n := range calls {
		all += n
	}
	return all
}

func plural(n int, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return fmt.Sprintf("%d %ss", n, what)
}
