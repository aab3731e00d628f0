package figures

import (
	"fmt"
	"strings"
)

// goalFirstStep is the maximum delay, in seconds, that a runner pool may add before a job's first step.
const goalFirstStep = 1

// Forge holds the times from a git push to a job's first step, with a real Gitea server on a real node.
type Forge struct {
	Circumstances
	Rounds      int `json:"rounds"`
	PollSeconds int `json:"pollSeconds"`
	// Idle is the time with a runner that belongs to no pool, and is already waiting for jobs.
	Idle Percentiles `json:"idle"`
	// Spare is the time with a pool that has a spare runner. Fresh is the time with a pool that has none.
	Spare Percentiles `json:"spare"`
	Fresh Percentiles `json:"fresh"`
	// Pod is the time from the creation of a plain pod until its command runs.
	Pod Percentiles `json:"pod"`
}

func (f *Forge) goals(t *strings.Builder) {
	if f == nil {
		return
	}
	const what = "from a push to the first step, against an idle runner, p50: "
	against := " against " + seconds(f.Idle.P50)
	row(t, what+"with a spare runner", "<= 1 s more", seconds(f.Spare.P50)+against, f.Spare.P50 <= f.Idle.P50+goalFirstStep)
	goal := fmt.Sprintf("<= a poll (%d s), a pod's start (%s) and 1 s more", f.PollSeconds, seconds(f.Pod.P50))
	row(t, what+"without a spare runner", goal, seconds(f.Fresh.P50)+against, f.Fresh.P50 <= f.Idle.P50+float64(f.PollSeconds)+f.Pod.P50+goalFirstStep)
}

func (f *Forge) details(t *strings.Builder) {
	if f != nil {
		t.WriteString("\n## CI jobs with a real Gitea\n")
		f.circumstances(t, fmt.Sprintf("%d, on a real node", f.Rounds))
	}
}
