package workload

import (
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/cache"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
)

const (
	// quickSteps are more than a change takes on a node that does what it confirms.
	quickSteps = 16
	atOnce     = time.Millisecond
)

// A pace counts the steps taken since a workload last changed, was deleted or matched its spec.
type pace struct{ counts *cache.Expiring }

type generation struct {
	uid    types.UID
	number int64
}

func newPace() pace { return pace{cache.NewExpiring()} }

// next counts a step, and returns the time until the next: after the quick ones a second, doubling to about a minute.
func (p pace) next(w *v1alpha1.Workload) time.Duration {
	key := generation{w.UID, w.Generation}
	last, _ := p.counts.Get(key)
	count, _ := last.(int)
	p.counts.Set(key, count+1, time.Hour)
	if count < quickSteps {
		return atOnce
	}
	return time.Second << min(count-quickSteps, 6)
}

func (p pace) reset(w *v1alpha1.Workload) { p.counts.Delete(generation{w.UID, w.Generation}) }
