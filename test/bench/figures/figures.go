// Package figures defines the benchmark results that are stored in docs/benchmarks.json, and generates tables from them.
package figures

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"
)

// Run holds the results of one run of the benchmarks. The fields of parts that were not measured are empty.
type Run struct {
	// Circumstances apply to all measurements except those of the runners.
	Circumstances
	// Sizes holds the parameters of the run.
	Sizes Sizes `json:"sizes"`

	// Ready is the latency from applying a claim until the Environment is ready, one environment at a time.
	Ready []Latency `json:"ready"`
	// Gone is the latency from deleting a claim until it is gone, one environment at a time.
	Gone []Latency `json:"gone"`
	// Tokens is the number of Crossplane's circuit breaker tokens that a composite uses while its environment is created.
	Tokens []Tokens `json:"tokens"`
	// Bursts holds the measurements of applying many environments at once.
	Bursts []Burst `json:"bursts"`
	// BurstAlone holds the circumstances of Bursts, if they were measured in a run of their own.
	BurstAlone *Circumstances `json:"burstAlone,omitempty"`
	// Quiet records the changes on an idle platform.
	Quiet []Quiet `json:"quiet"`
	// Notifications holds the cost of notifications at the largest number of idle environments.
	Notifications *Notifications `json:"notifications,omitempty"`
	// Function holds the timing of one in-process call of the composition function.
	Function *Function `json:"function,omitempty"`
	// Memory holds the measurements of provider-runtime's memory.
	Memory []Memory `json:"memory"`

	// Release holds the measurements of an earlier release.
	Release *Release `json:"release,omitempty"`

	// Runners holds the measurements of runner pools.
	Runners *Runners `json:"runners,omitempty"`
	// Forge holds the measurements of runner pools with a real Gitea server.
	Forge *Forge `json:"forge,omitempty"`
	// Images holds the measurements of environments with their own images, on a real node.
	Images *Images `json:"images,omitempty"`
	// Kubernetes holds the comparison with plain Kubernetes.
	Kubernetes *Kubernetes `json:"kubernetes,omitempty"`
	// Sync holds the measurements of syncing a project's directory.
	Sync *Sync `json:"sync,omitempty"`
	// Builds holds the measurements of in-cluster image builds.
	Builds *Builds `json:"builds,omitempty"`
	// Stack holds the measurements of starting a compose project.
	Stack *Stack `json:"stack,omitempty"`
	// Changes holds the measurements of changing, stopping and cloning a compose project.
	Changes *Changes `json:"changes,omitempty"`
	// SSH holds the measurements of ssh and scp.
	SSH *SSH `json:"ssh,omitempty"`
	// MCP holds the measurements of the tools for coding agents.
	MCP *MCP `json:"mcp,omitempty"`
	// Login holds the measurements of commands that use the login service's tokens.
	Login *Login `json:"login,omitempty"`
	// Page holds the measurements of the hosted web UI.
	Page *Page `json:"page,omitempty"`
	// Gate holds the measurements of the auth proxy.
	Gate *Gate `json:"gate,omitempty"`
	// Egress holds the measurements of the egress proxy.
	Egress *Egress `json:"egress,omitempty"`
	// Usage holds the measurements of usage aggregation.
	Usage *Usage `json:"usage,omitempty"`
	// Night holds the measurements of scheduled backups.
	Night *Night `json:"night,omitempty"`
	// Backups holds the measurements of the mover, which copies backup data.
	Backups *Backups `json:"backups,omitempty"`
	// Databases holds the measurements of backing up and cloning a database, for each measured version and size.
	Databases []Database `json:"databases,omitempty"`
	// Engines holds the measurements of provider-engine.
	Engines *Engines `json:"engines,omitempty"`
}

// Circumstances describe when, where and with which versions a measurement was taken.
type Circumstances struct {
	// Date is the date of the run.
	Date string `json:"date,omitempty"`
	// Machine is the machine on which the benchmark ran.
	Machine Machine `json:"machine"`
	// Versions holds the version of each measured component, by name.
	Versions map[string]string `json:"versions,omitempty"`
}

// Machine describes the machine that a run used.
type Machine struct {
	CPU         string  `json:"cpu"`
	Cores       int     `json:"cores"`
	MemoryGiB   float64 `json:"memoryGiB"`
	Kernel      string  `json:"kernel"`
	LoadAtStart string  `json:"loadAtStart"`
	LoadAtEnd   string  `json:"loadAtEnd"`
}

// Sizes holds the parameters of a run.
type Sizes struct {
	// Rounds is the number of rounds for each latency.
	Rounds int `json:"rounds"`
	// Idle is the number of idle environments at each step.
	Idle []int `json:"idle"`
	// QuietMinutes is how long the platform was left idle.
	QuietMinutes float64 `json:"quietMinutes"`
}

// A Latency holds the time of an operation on the platform, and the time of the same operation without the platform, in seconds. The latter
// is the baseline, and is stored in Outside. Each round runs both in sequence, and Added is their difference within a round.
type Latency struct {
	Idle     int         `json:"idle"`
	Platform Percentiles `json:"platform"`
	Outside  Percentiles `json:"outside"`
	Added    Percentiles `json:"added"`
}

// Percentiles holds percentiles of a duration, in seconds.
type Percentiles struct {
	P50 float64 `json:"p50"`
	P95 float64 `json:"p95"`
}

// Tokens holds the number of tokens of Crossplane's circuit breaker that were used. A composite has 100 tokens, and regains one per second.
type Tokens struct {
	Idle int     `json:"idle"`
	Mean float64 `json:"mean"`
	Max  float64 `json:"max"`
}

// A Burst holds the measurements of creating many environments at once. Its times are the seconds until all environments were ready.
type Burst struct {
	Environments int `json:"environments"`
	// Idle is the number of idle environments before the burst.
	Idle     int     `json:"idle"`
	Platform float64 `json:"platform"`
	Outside  float64 `json:"outside"`
	// Floor is the time for the same number of minimal claims, which compose three ConfigMaps each. It is zero if it was not measured.
	Floor float64 `json:"floor,omitempty"`
	// Breakers is the number of composites' circuit breakers that opened during the burst.
	Breakers int `json:"breakers"`
	// Requests counts the requests to the API server per environment.
	Requests Requests `json:"requests"`
	// Cost is the cost per environment, including the requests of Kubernetes itself.
	Cost *Load `json:"cost,omitempty"`
}

// Requests counts the requests to the API server by sender, excluding watches.
type Requests struct {
	// Crossplane counts the requests of Crossplane, which turns claims into managed resources and propagates their status.
	Crossplane float64 `json:"crossplane"`
	// Provider counts the requests of provider-runtime.
	Provider float64 `json:"provider"`
	// Helm counts Helm's requests on the platform, which are sent with each environment's deployer ServiceAccount.
	Helm float64 `json:"helm"`
	// Outside counts all requests of the baseline, a Go loop that creates the same namespaces and Helm releases.
	Outside float64 `json:"outside"`
	// Floor counts Crossplane's requests for a minimal claim, which composes three ConfigMaps.
	Floor float64 `json:"floor,omitempty"`
}

// Together returns the sum of the requests of Crossplane, provider-runtime and Helm.
func (r Requests) Together() float64 { return r.Crossplane + r.Provider + r.Helm }

// Quiet records what changed while the platform was idle.
type Quiet struct {
	Environments int `json:"environments"`
	Objects      int `json:"objects"`
	// Changed is the number of objects whose resourceVersion changed.
	Changed int `json:"changed"`
	// Breakers is the number of circuit breakers that opened: Crossplane's for composites, and the provider's for targets.
	Breakers int `json:"breakers"`
	// Examples lists some of the objects that changed.
	Examples []string `json:"examples,omitempty"`
}

// Notifications holds the changes on an idle platform with notifications, and provider-runtime's memory before and with them.
type Notifications struct {
	Quiet     Quiet   `json:"quiet"`
	BeforeMiB float64 `json:"beforeMiB"`
	MiB       float64 `json:"MiB"`
}

// Function holds the timing of an in-process call of the composition function.
type Function struct {
	Children        int     `json:"children"`
	P99Milliseconds float64 `json:"p99Milliseconds"`
}

// Memory holds a measurement of provider-runtime's memory.
type Memory struct {
	Environments     int     `json:"environments"`
	ManagedResources int     `json:"managedResources"`
	BaseMiB          float64 `json:"baseMiB"`
	MiB              float64 `json:"MiB"`
	// KiBEach is the memory growth per managed resource.
	KiBEach float64 `json:"KiBEach"`
	// OthersMiB holds the resident memory of the control plane's other large processes, by name.
	OthersMiB map[string]float64 `json:"othersMiB,omitempty"`
}

// LatencyOf computes a Latency from the durations of each round on the platform and outside it.
func LatencyOf(idle int, platform, outside []time.Duration) Latency {
	added := make([]time.Duration, len(platform))
	for i := range platform {
		added[i] = platform[i] - outside[i]
	}
	return Latency{Idle: idle, Platform: PercentilesOf(platform), Outside: PercentilesOf(outside), Added: PercentilesOf(added)}
}

// PercentilesOf returns the percentiles of the durations.
func PercentilesOf(d []time.Duration) Percentiles {
	return Percentiles{P50: percentile(d, 50), P95: percentile(d, 95)}
}

// percentile returns a percentile by the nearest-rank method.
func percentile(d []time.Duration, p int) float64 {
	if len(d) == 0 {
		return 0
	}
	s := slices.Sorted(slices.Values(d))
	rank := (len(s)*p + 99) / 100
	return s[max(rank, 1)-1].Seconds()
}

// Read reads a run from a file.
func Read(path string) (*Run, error) {
	raw, err := os.ReadFile(path) //nolint:gosec // The caller chooses the path.
	if err != nil {
		return nil, fmt.Errorf("cannot read figures: %w", err)
	}
	r := &Run{}
	if err := json.Unmarshal(raw, r); err != nil {
		return nil, fmt.Errorf("cannot read figures in %s: %w", path, err)
	}
	return r, nil
}

// Write writes a run to a file. It creates the directory if necessary, so that an hour of measurements is not lost to a missing directory.
func (r *Run) Write(path string) error {
	raw, err := json.MarshalIndent(r, "", "  ")
	if err != nil {
		return fmt.Errorf("cannot write figures: %w", err)
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil { //nolint:gosec // The output is meant to be world-readable.
		return fmt.Errorf("cannot write figures: %w", err)
	}
	if err := os.WriteFile(path, append(raw, '\n'), 0o644); err != nil { //nolint:gosec // The output is meant to be world-readable.
		return fmt.Errorf("cannot write figures: %w", err)
	}
	return nil
}
