package workload

import (
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/cache"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
)

const (
	// quickSteps is the number of steps that are taken without a delay. A change needs fewer steps than this, unless the node reports
	// success for steps without performing them.
	quickSteps = 16
	atOnce     = time.Millisecond
)

// A stepBackoff counts the steps taken for each workload. The count restarts when the workload's spec changes, when it is deleted, and when
// the container matches the spec.
type stepBackoff struct{ counts *cache.Expiring }

type generation struct {
	uid    types.UID
	number int64
}

func newStepBackoff() stepBackoff { return stepBackoff{cache.NewExpiring()} }

// next counts a step, and returns the delay before the next one. After quickSteps the delay starts at a second, and doubles up to
// about a minute.
func (p stepBackoff) next(w *v1alpha1.Workload) time.Duration {
	key := generation{w.UID, w.Generation}
	last, _ := p.counts.Get(key)
	count, _ := last.(int)
	p.counts.Set(key, count+1, time.Hour)
	if count < quickSteps {
		return atOnce
	}
	return time.Second << min(count-quickSteps, 6)
}

func (p stepBackoff) reset(w *v1alpha1.Workload) { p.counts.Delete(generation{w.UID, w.Generation}) }
