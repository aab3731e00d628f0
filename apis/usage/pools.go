package usage

import (
	"cmp"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// Pool holds the total run time of one pool's runners in a period.
type Pool struct {
	Name  string    `json:"name"`
	UID   types.UID `json:"uid"`
	Hours float64   `json:"runnerHours"`
}

// poolDays are the pools of one day, by UID.
type poolDays map[types.UID]*v1alpha1.PoolDay

// CountRunners adds the samples of CI runners. The caller must pass all existing samples, because a runner whose sample is not passed is
// removed from PoolDay.Counted.
func (h *History) CountRunners(samples []v1alpha1.UsageSample) {
	exists := map[string]bool{}
	for i := range samples {
		if s := &samples[i].Spec; s.Runner != nil {
			exists[s.Runner.Name] = true
			h.tenantAt(s.Time).countRunner(s.Time.Unix(), *s.Runner)
		}
	}
	for _, t := range h.tenants {
		for _, pools := range t.pools {
			for _, p := range pools {
				p.Counted = slices.DeleteFunc(p.Counted, func(runner string) bool { return !exists[runner] })
			}
		}
	}
}

// countRunner adds a runner's run time to each day on which it ran, unless that day has already counted the runner.
func (t *tenant) countRunner(began int64, r v1alpha1.RunnerUse) {
	ran := span{began, began + r.Seconds}
	for start := max(startOfDay(began), t.first); start < ran.to; start += day {
		p := t.pool(start, r.PoolUID, r.Pool)
		at, counted := slices.BinarySearch(p.Counted, r.Name)
		if counted {
			continue
		}
		p.Counted = slices.Insert(p.Counted, at, r.Name)
		for n := int64(0); n < day/quarter && start+n*quarter < ran.to; n++ {
			if n == int64(len(p.Seconds)) {
				p.Seconds = append(p.Seconds, 0)
			}
			part := ran.within(span{start + n*quarter, start + (n+1)*quarter})
			p.Seconds[n] += max(0, part.to-part.from)
		}
	}
}

// pool returns a pool's record for the day that begins at start, and creates the record if it does not exist.
func (t *tenant) pool(start int64, uid types.UID, name string) *v1alpha1.PoolDay {
	t.days[start] = true
	if t.pools[start] == nil {
		t.pools[start] = poolDays{}
	}
	if t.pools[start][uid] == nil {
		t.pools[start][uid] = &v1alpha1.PoolDay{Name: name, UID: uid}
	}
	return t.pools[start][uid]
}

func (p poolDays) write(d *v1alpha1.UsageDaySpec) {
	for _, uid := range slices.Sorted(maps.Keys(p)) {
		d.Pools = append(d.Pools, *p[uid])
	}
}

// sumPools returns each pool's run time in the period. It counts the 15-minute intervals that begin in the period, so adjacent periods
// never count the same interval.
func sumPools(days []*v1alpha1.UsageDaySpec, period span) []*Pool {
	pools := map[types.UID]*Pool{}
	for _, d := range days {
		for _, p := range d.Pools {
			for n, seconds := range p.Seconds {
				if seconds > 0 && period.has(d.Start.Unix()+int64(n)*quarter) {
					pools[p.UID] = cmp.Or(pools[p.UID], &Pool{Name: p.Name, UID: p.UID})
					pools[p.UID].Hours += float64(seconds)
				}
			}
		}
	}
	for _, p := range pools {
		p.Hours /= hour
	}
	return slices.SortedFunc(maps.Values(pools), func(a, b *Pool) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.UID, b.UID)) })
}
