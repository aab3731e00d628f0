package clone

import (
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
)

// restoring is the status message until a restore has run for quietPeriod.
const restoring = "restoring the environment's volumes"

// quietPeriod is how long a restore reports no steps. Each new message costs Crossplane three writes, so the steps of a small restore would
// slow it down, and would open the circuit breaker.
const quietPeriod = 10 * time.Second

// limitProgress reverts the changes of a running restore's status that are not worth a run of the composition function. After quietPeriod,
// it reports the counters every 10 seconds at first, and twice a minute once the restore has run for a minute. It returns the rest of
// quietPeriod, or zero.
func limitProgress(before, p *v1alpha1.Progress, now time.Time) (quiet time.Duration) {
	if p.Task != "" && p.Attempts == 1 && p.Reason == "" && p.StartedAt != nil && now.Sub(p.StartedAt.Time) < quietPeriod {
		quiet = p.StartedAt.Add(quietPeriod).Sub(now)
		p.Message = restoring
		if equality.Semantic.DeepEqual(withoutCounters(before), withoutCounters(p)) {
			*p = *before
		}
		return quiet
	}
	if counting(*before, *p) && p.PausedSeconds-before.PausedSeconds < min(max(10, before.PausedSeconds/2), 30) {
		*p = *before
	}
	return 0
}

func withoutCounters(p *v1alpha1.Progress) *v1alpha1.Progress {
	p = p.DeepCopy()
	p.PausedSeconds = 0
	for i := range p.Stores {
		p.Stores[i].DataSize = 0
		p.Stores[i].Size = 0
	}
	return p
}

// counting reports whether a restore is in progress and still on the same job, so that only its counters have changed.
func counting(before, now v1alpha1.Progress) bool {
	sameJob := strings.Split(before.Message, ":")[0] == strings.Split(now.Message, ":")[0]
	return before.PausedSeconds > 0 && before.Task == now.Task && now.Task != "" && sameJob &&
		slices.EqualFunc(before.Stores, now.Stores, func(a, b v1alpha1.StoreProgress) bool { return a.State == b.State })
}
