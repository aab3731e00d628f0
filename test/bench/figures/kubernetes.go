package figures

import (
	"fmt"
	"slices"
	"strings"
)

// A Wait identifies a row of the comparison with plain Kubernetes.
type Wait string

// The rows of the comparison.
const (
	ChainOfThree        Wait = "chainOfThree"
	ChainOfEight        Wait = "chainOfEight"
	ThirtyServices      Wait = "thirtyServices"
	Change              Wait = "change"
	UncheckedChange     Wait = "uncheckedChange"
	ChangeWithVariables Wait = "changeWithVariables"
	AgentCreation       Wait = "agentCreation"
	CloneFromBackup     Wait = "cloneFromBackup"
	CopyIn              Wait = "copyIn"
	CopyOut             Wait = "copyOut"
	Deletion            Wait = "deletion"
	DistantExec         Wait = "distantExec"
	DistantLogs         Wait = "distantLogs"
)

const plainDeployments = "plain Deployments"

var waitRows = []WaitRow{
	{wait: ChainOfThree, What: "first `up` of a chain of three services", Baseline: plainDeployments, goal: 1.1, Headline: true},
	{wait: ChainOfEight, What: "first `up` of a chain of eight", Baseline: plainDeployments, goal: 0.7},
	{wait: ThirtyServices, What: "first `up` of 30 independent services", Baseline: plainDeployments, goal: 2.2},
	{wait: Change, What: "`up` after a change of one service", Baseline: plainDeployments, goal: 0.8, Headline: true},
	{wait: UncheckedChange, What: "that change without health checks", Baseline: plainDeployments, goal: 1.2, Headline: true},
	{wait: ChangeWithVariables, What: "a change with an `env_file` of 100 variables", Baseline: "no `env_file`", goal: 1.2},
	{wait: AgentCreation, What: "a coding agent's `create_environment`", Baseline: "a plain Deployment with a volume", goal: 2.5},
	{wait: CloneFromBackup, What: "`clone --from` with 50 MiB", Baseline: "plain Deployments and `cp -a`", goal: 1.4},
	{wait: CopyIn, What: "`cp` of 3,000 files into a service", Baseline: "tar through `kubectl exec`", goal: 2},
	{wait: CopyOut, What: "`cp` of those files back", Baseline: "tar", goal: 2},
	{wait: Deletion, What: "`delete --skip-backup`", Baseline: "`kubectl delete namespace`", goal: 0.4},
	{wait: DistantExec, What: "`exec`, with a round trip of 50 ms to the API server", Baseline: "`kubectl exec`", goal: 0.5},
	{wait: DistantLogs, What: "`logs` of eight services, with that round trip", Baseline: "`kubectl logs`", goal: 0.5},
}

// Kubernetes holds the comparison with plain Kubernetes on the same real node.
type Kubernetes struct {
	Circumstances
	// CompilerFlags are the flags with which Steading was compiled. They are empty for the flags of a release.
	CompilerFlags string `json:"compilerFlags,omitempty"`
	// Waits holds the rows that were measured.
	Waits map[Wait]Medians `json:"waits"`
}

// Medians holds the median times of an operation and of its baseline, in seconds.
type Medians struct {
	Rounds   int     `json:"rounds"`
	Platform float64 `json:"platform"`
	Outside  float64 `json:"outside"`
}

// A WaitRow holds the description and the times of a row.
type WaitRow struct {
	Medians
	What, Baseline string
	// Headline selects the row for the README.
	Headline bool

	wait Wait
	// goal is the highest acceptable multiple of the baseline.
	goal float64
}

// OfKubernetes returns the comparison, for updating. It discards the rows of other hardware, compiler flags or Kubernetes versions.
func (r *Run) OfKubernetes(c Circumstances, compilerFlags string) *Kubernetes {
	k := r.Kubernetes
	if k == nil || !k.Machine.same(c.Machine) || k.CompilerFlags != compilerFlags || k.Peers() != c.Peers() {
		k = &Kubernetes{CompilerFlags: compilerFlags, Waits: map[Wait]Medians{}}
	}
	k.Circumstances = c
	r.Kubernetes = k
	return k
}

// Rows returns the measured rows.
func (k *Kubernetes) Rows() (rows []WaitRow) {
	for _, w := range waitRows {
		if m, ok := k.Waits[w.wait]; ok {
			w.Medians = m
			rows = append(rows, w)
		}
	}
	return rows
}

// Rounds returns the fewest rounds of any row.
func (k *Kubernetes) Rounds() (fewest int) {
	for _, m := range k.Waits {
		if fewest == 0 || m.Rounds < fewest {
			fewest = m.Rounds
		}
	}
	return fewest
}

// Describe returns a measured row with its goal.
func (k *Kubernetes) Describe(wait Wait) string {
	var t strings.Builder
	for _, w := range slices.DeleteFunc(k.Rows(), func(w WaitRow) bool { return w.wait != wait }) {
		w.write(&t)
	}
	return strings.TrimSpace(t.String())
}

func (w WaitRow) write(t *strings.Builder) {
	FigurePair{w.What, w.Platform, w.Outside, "%.2f s", w.goal}.write(t, w.Baseline)
}

func (k *Kubernetes) goals(t *strings.Builder) {
	if k == nil {
		return
	}
	for _, w := range k.Rows() {
		w.write(t)
	}
}

func (k *Kubernetes) details(t *strings.Builder) {
	if k == nil {
		return
	}
	t.WriteString("\n## Compared with plain Kubernetes\n")
	k.circumstances(t, fmt.Sprintf("at least %d", k.Rounds()))
	if k.CompilerFlags != "" {
		fmt.Fprintf(t, "Steading was compiled with the flags %s.\n", k.CompilerFlags)
	}
}
