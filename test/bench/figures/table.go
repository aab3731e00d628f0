package figures

import (
	"fmt"
	"io"
	"maps"
	"math"
	"slices"
	"strings"
)

// The platform's performance goals, against which the measurements are compared.
const (
	goalReady    = 2.0  // seconds, p95
	goalGone     = 3.0  // seconds, p95
	goalBurst    = 1.5  // multiple of the two baselines together: minimal claims and the Go loop
	goalTokens   = 50.0 // tokens of Crossplane's circuit breaker
	goalFunction = 2.0  // milliseconds, p99
	goalMemory   = 50.0 // KiB per managed resource
	goalSpawn    = 0.3  // seconds, p95

	// goalNotificationMemory is a multiple of the provider's memory without notifications.
	goalNotificationMemory = 1.1
)

// goalRequests is the goal for requests per environment, by burst size: a third fewer than the 191 and 144 of the first measurement. A
// larger burst needs fewer, because Crossplane falls behind and so skips states.
var goalRequests = map[int]float64{20: 127, 100: 96}

// Markdown writes each figure with its goal, and the circumstances of each benchmark.
func (r *Run) Markdown(w io.Writer) error {
	t := &strings.Builder{}
	r.goals(t)
	if r.Date != "" {
		t.WriteString("\n## Environments\n")
		r.circumstances(t, fmt.Sprintf("%d of each latency", r.Sizes.Rounds))
	}
	if r.BurstAlone != nil {
		t.WriteString("\n## A burst of environments\n")
		r.BurstAlone.circumstances(t, "1")
	}
	r.Runners.details(t)
	r.Forge.details(t)
	r.Images.details(t)
	r.Kubernetes.details(t)
	r.Stack.details(t)
	r.Changes.details(t)
	r.Sync.details(t)
	r.Builds.details(t)
	r.SSH.details(t)
	r.MCP.details(t)
	r.Login.details(t)
	r.Page.details(t)
	r.Gate.details(t)
	r.Egress.details(t)
	r.Backups.details(t)
	r.databaseDetails(t)
	r.Night.details(t)
	r.Usage.details(t)
	r.Engines.details(t)
	_, err := io.WriteString(w, t.String())
	return err
}

// Breakdown writes the tables that show where the time and the requests are spent.
func (r *Run) Breakdown(w io.Writer) error {
	t := &strings.Builder{}
	t.WriteString("\n## Internal goals\n\n")
	r.innerGoals(t)
	r.latencies(t, "Time from applying a claim until it is ready", r.Ready)
	r.latencies(t, "Time from deleting a claim until it is gone", r.Gone)
	r.requests(t)
	r.Runners.calls(t)
	_, err := io.WriteString(w, t.String())
	return err
}

const goalsHeader = "| what | goal | measured | |\n|---|---|---|---|\n"

func (r *Run) goals(t *strings.Builder) {
	t.WriteString(goalsHeader)
	for _, l := range r.Ready {
		row(t, fmt.Sprintf("added time until ready, %d idle, p95", l.Idle), "< 2 s", seconds(l.Added.P95)+" of "+seconds(l.Platform.P95), l.Added.P95 < goalReady)
	}
	for _, l := range r.Gone {
		row(t, fmt.Sprintf("added time until deleted, %d idle, p95", l.Idle), "< 3 s", seconds(l.Added.P95)+" of "+seconds(l.Platform.P95), l.Added.P95 < goalGone)
	}
	for _, b := range r.Bursts {
		b.goals(t)
	}
	for _, q := range r.Quiet {
		row(t, fmt.Sprintf("%d environments idle for %.1f min: changed resourceVersions; breakers opened", q.Environments, r.Sizes.QuietMinutes), "0; 0",
			fmt.Sprintf("%d of %d objects; %d", q.Changed, q.Objects, q.Breakers), q.Changed == 0 && q.Breakers == 0)
	}
	if n := r.Notifications; n != nil {
		row(t, fmt.Sprintf("%d idle environments with notifications: changed resourceVersions; provider memory", n.Quiet.Environments), "0; <= 1.1 times",
			fmt.Sprintf("%d; %.0f MiB against %.0f MiB", n.Quiet.Changed, n.MiB, n.BeforeMiB), n.Quiet.Changed == 0 && n.MiB <= goalNotificationMemory*n.BeforeMiB)
	}
	for _, m := range r.Memory {
		row(t, fmt.Sprintf("provider memory above its base, %d managed resources", m.ManagedResources), "< 50 KiB each",
			fmt.Sprintf("%.0f KiB (%.0f MiB, base %.0f MiB)", m.KiBEach, m.MiB, m.BaseMiB), m.KiBEach < goalMemory)
	}
	r.Runners.goals(t)
	r.Forge.goals(t)
	r.Images.goals(t)
	r.Kubernetes.goals(t)
	r.Stack.goals(t)
	r.Changes.goals(t)
	r.releaseGoals(t)
	r.Sync.goals(t)
	r.Builds.goals(t)
	r.SSH.goals(t)
	r.MCP.goals(t)
	r.Login.goals(t)
	r.Page.goals(t)
	r.Gate.goals(t)
	r.Egress.goals(t)
	r.Usage.goals(t)
	r.Backups.goals(t)
	r.databaseGoals(t)
	r.Engines.goals(t)
}

func (b Burst) goals(t *strings.Builder) {
	what := fmt.Sprintf("burst of %d, %d idle: ", b.Environments, b.Idle)
	const against, goal = "time against the sum of the floor and the bare loop", "<= 1.5"
	if b.Floor == 0 {
		fmt.Fprintf(t, "| %s | %s | %s, outside %s | floor not measured |\n", what+against, goal, seconds(b.Platform), seconds(b.Outside))
		return
	}
	ratio := b.Platform / (b.Floor + b.Outside)
	have := fmt.Sprintf("%.2f (%s against %s and %s; %d breakers opened)",
		ratio, seconds(b.Platform), seconds(b.Floor), seconds(b.Outside), b.Breakers)
	row(t, what+against, goal, have, ratio <= goalBurst)
	if most, ok := goalRequests[b.Environments]; ok {
		requests := math.Round(b.Requests.Together())
		row(t, what+"requests for each environment", fmt.Sprintf("<= %.0f", most), fmt.Sprintf("%.0f", requests), requests <= most)
	}
}

// innerGoals writes the goals of internal components, which users do not see.
func (r *Run) innerGoals(t *strings.Builder) {
	t.WriteString(goalsHeader)
	for _, k := range r.Tokens {
		row(t, fmt.Sprintf("most circuit breaker tokens per creation, %d idle", k.Idle), "<= 50", fmt.Sprintf("%.0f (mean %.0f)", k.Max, k.Mean), k.Max <= goalTokens)
	}
	if f := r.Function; f != nil {
		row(t, fmt.Sprintf("one function call, %d children, p99 in process", f.Children), "< 2 ms", fmt.Sprintf("%.2f ms", f.P99Milliseconds), f.P99Milliseconds < goalFunction)
	}
	r.Runners.listings(t)
}

func row(t *strings.Builder, what, goal, have string, met bool) {
	verdict := "**missed**"
	if met {
		verdict = "met"
	}
	fmt.Fprintf(t, "| %s | %s | %s | %s |\n", what, goal, have, verdict)
}

func (r *Run) latencies(t *strings.Builder, title string, all []Latency) {
	if len(all) == 0 {
		return
	}
	fmt.Fprintf(t, "\n## %s\n\n| idle | platform p50 | p95 | outside p50 | p95 | added p50 | p95 |\n|---|---|---|---|---|---|---|\n", title)
	for _, l := range all {
		fmt.Fprintf(t, "| %d | %s | %s | %s | %s | %s | %s |\n", l.Idle, seconds(l.Platform.P50), seconds(l.Platform.P95),
			seconds(l.Outside.P50), seconds(l.Outside.P95), seconds(l.Added.P50), seconds(l.Added.P95))
	}
}

func (r *Run) requests(t *strings.Builder) {
	if !slices.ContainsFunc(r.Bursts, func(b Burst) bool { return b.Requests.Crossplane > 0 }) {
		return // Older results do not have these measurements.
	}
	t.WriteString("\n## API requests\n\nThe table counts the requests to the API server for each environment of a burst, excluding watches and leases. ")
	t.WriteString("A burst spends most of its time in the API server.\n\n")
	t.WriteString("| burst of | idle | counted until | Crossplane | provider-runtime | Helm, as deployer | together ")
	t.WriteString("| the floor | the bare loop |\n|---|---|---|---|---|---|---|---|---|\n")
	for _, b := range r.Bursts {
		q := b.Requests
		until, floor := "the API server is quiet", fmt.Sprintf("%.0f", q.Floor)
		if b.Floor == 0 {
			until, floor = "the last is ready", "not measured"
		}
		fmt.Fprintf(t, "| %d | %d | %s | %.0f | %.0f | %.0f | %.0f | %s | %.0f |\n",
			b.Environments, b.Idle, until, q.Crossplane, q.Provider, q.Helm, q.Together(), floor, q.Outside)
	}
}

func (c *Circumstances) circumstances(t *strings.Builder, rounds string) {
	m := c.Machine
	fmt.Fprintf(t, "\nMeasured on %s with %s, %d cores, %.0f GiB, Linux %s", c.Date, m.CPU, m.Cores, m.MemoryGiB, m.Kernel)
	for _, name := range slices.Sorted(maps.Keys(c.Versions)) {
		fmt.Fprintf(t, ", %s %s", name, c.Versions[name])
	}
	fmt.Fprintf(t, ".\nThe load average went from %s to %s. Rounds: %s.\n", m.LoadAtStart, m.LoadAtEnd, rounds)
}

func seconds(s float64) string { return fmt.Sprintf("%.2f s", s) }
