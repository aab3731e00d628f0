package usage

import (
	"cmp"
	"maps"
	"math/bits"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// Gi is the unit of memory and storage in sums, in bytes.
const Gi = 1 << 30

// Tenant is the usage of one tenant in a period. A later tenant of the same name is counted separately.
type Tenant struct {
	Name string    `json:"name"`
	UID  types.UID `json:"uid,omitempty"`
	Hours
	Environments []*Environment `json:"environments"`
	// Pools holds the run time of CI runners, which is not included in Hours.
	Pools []*Pool `json:"pools,omitempty"`
}

// Environment is the reservations and the usage of one environment in a period.
type Environment struct {
	Name    string    `json:"name"`
	UID     types.UID `json:"uid"`
	Context string    `json:"context"`
	// Person is the user to whom the environment belonged at its last event, according to the period's days.
	Person string `json:"person,omitempty"`
	// Created and Deleted are set only if the environment was created or deleted during the period.
	Created time.Time `json:"created,omitzero"`
	Deleted time.Time `json:"deleted,omitzero"`
	Hours
	// Used is nil if the period contains no sample of the environment.
	Used *Used `json:"used"`
}

// Hours holds the time spent running and stopped, and each reserved amount multiplied by the hours for which it was reserved.
type Hours struct {
	Running float64 `json:"runningHours"`
	Stopped float64 `json:"stoppedHours"`
	// Unmeasured is the part of Running without samples, counted in quarters of an hour.
	Unmeasured float64 `json:"unmeasuredHours"`

	CPU     float64 `json:"cpuHours"`
	Memory  float64 `json:"memoryGiHours"`
	Storage float64 `json:"storageGiHours"`
	// RunningCPU and RunningMemory are like CPU and Memory, but exclude the time during which the environment was stopped.
	RunningCPU    float64 `json:"runningCpuHours"`
	RunningMemory float64 `json:"runningMemoryGiHours"`
	// Extended holds the hours of each extended resource, by resource name.
	Extended map[string]float64 `json:"extendedHours,omitempty"`
}

// Used holds the sampled usage, in cores and Gi. The means cover only the samples, so time without a sample does not lower them.
type Used struct {
	Samples    int64   `json:"samples"`
	MeanCPU    float64 `json:"meanCpu"`
	PeakCPU    float64 `json:"peakCpu"`
	MeanMemory float64 `json:"meanMemoryGi"`
	PeakMemory float64 `json:"peakMemoryGi"`
}

// Sum adds up the days for the half-open period [from, to). The last reservations are counted until the end of the period, so the period
// must not end in the future.
func Sum(days []v1alpha1.UsageDay, from, to time.Time) []*Tenant {
	tenants := []*Tenant{}
	for specs := inOrder(days); len(specs) > 0; {
		n := 1
		for n < len(specs) && specs[n].Tenant == specs[0].Tenant && specs[n].TenantUID == specs[0].TenantUID {
			n++
		}
		if t := sumTenant(specs[:n], span{from.Unix(), to.Unix()}); len(t.Environments)+len(t.Pools) > 0 {
			tenants = append(tenants, t)
		}
		specs = specs[n:]
	}
	return tenants
}

// A span is a half-open interval of Unix seconds.
type span struct{ from, to int64 }

func (s span) within(o span) span { return span{max(s.from, o.from), min(s.to, o.to)} }
func (s span) has(at int64) bool  { return s.from <= at && at < s.to }

func sumTenant(days []*v1alpha1.UsageDaySpec, period span) *Tenant {
	tallies := map[types.UID]*tally{}
	for i, d := range days {
		covered := span{d.Start.Unix(), period.to}
		if i+1 < len(days) {
			covered.to = days[i+1].Start.Unix()
		}
		if covered = covered.within(period); covered.from >= covered.to {
			continue
		}
		for j := range d.Environments {
			e := &d.Environments[j]
			t := tallies[e.UID]
			if t == nil {
				t = &tally{Environment: Environment{Name: e.Name, UID: e.UID, Context: e.Context}, since: covered.from}
				tallies[e.UID] = t
			}
			t.Person = e.Person
			t.addDay(d, e, covered)
		}
	}
	sum := &Tenant{Name: days[0].Tenant, UID: days[0].TenantUID, Environments: []*Environment{}, Pools: sumPools(days, period)}
	for _, t := range slices.SortedFunc(maps.Values(tallies), byNameAndAge) {
		if t.Running+t.Stopped > 0 {
			// Unmeasured is counted in whole 15-minute intervals, so it can differ from Running, which is counted in seconds. Cap it at
			// Running, and set it to Running if there are no samples.
			if t.samples == 0 || t.Unmeasured > t.Running {
				t.Unmeasured = t.Running
			}
			sum.add(t.Hours)
			sum.Environments = append(sum.Environments, t.finish())
		}
	}
	sum.toHours()
	return sum
}

func byNameAndAge(a, b *tally) int {
	return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.since, b.since), a.Created.Compare(b.Created), cmp.Compare(a.UID, b.UID))
}

// A tally accumulates the usage of an environment. Until finish is called, its Hours are in seconds, millicores and bytes. These are whole
// numbers, which add up without rounding.
type tally struct {
	Environment
	since       int64
	samples     int64
	cpu, memory float64
	peak        v1alpha1.Use
}

func (t *tally) addDay(d *v1alpha1.UsageDaySpec, e *v1alpha1.EnvironmentDay, covered span) {
	start := d.Start.Unix()
	var samples int64
	held, since := reservation(d, e.Held), start
	for _, c := range e.Changes {
		at, holds := start+c.Second, reservation(d, c.Holds)
		samples += t.hold(held, span{since, at}.within(covered), start, e.Used)
		switch {
		case !covered.has(at):
		case holds == nil:
			t.Deleted = time.Unix(at, 0).UTC()
		case held == nil:
			t.Created, t.Deleted = cmp.Or(t.Created, time.Unix(at, 0).UTC()), time.Time{}
		}
		held, since = holds, at
	}
	samples += t.hold(held, span{since, covered.to}.within(covered), start, e.Used)
	if samples == 0 {
		return
	}
	// A day stores only the sum of its samples. If the day is partly in the period, count the day's mean once for each sample that is in
	// the period.
	all := 0
	for _, b := range e.Used.Quarters {
		all += bits.OnesCount8(b)
	}
	share := float64(samples) / float64(all)
	t.samples += samples
	t.cpu += share * float64(e.Used.Sum.MilliCPU)
	t.memory += share * float64(e.Used.Sum.Memory)
	t.peak = higher(t.peak, e.Used.Peak)
}

// hold adds a reservation for a span, and returns how many of the day's samples fall into it.
func (t *tally) hold(r *v1alpha1.Reservation, s span, start int64, used *v1alpha1.SampledUse) (samples int64) {
	if r == nil || s.from >= s.to {
		return 0
	}
	seconds := float64(s.to - s.from)
	h := Hours{CPU: seconds * float64(r.MilliCPU), Memory: seconds * float64(r.Memory), Storage: seconds * float64(r.Storage)}
	for name, n := range r.ExtendedResources {
		t.addExtended(name, seconds*float64(n))
	}
	if r.Stopped {
		h.Stopped = seconds
		t.add(h)
		return 0
	}
	first, end := (s.from-start+quarter-1)/quarter, (s.to-start+quarter-1)/quarter
	for n := first; used != nil && n < min(end, day/quarter); n++ {
		if sampled(used, n) {
			samples++
		}
	}
	h.Running, h.RunningCPU, h.RunningMemory, h.Unmeasured = seconds, h.CPU, h.Memory, float64((end-first-samples)*quarter)
	t.add(h)
	return samples
}

func (t *tally) finish() *Environment {
	t.toHours()
	if n := float64(t.samples); n > 0 {
		t.Used = &Used{
			Samples: t.samples, MeanCPU: t.cpu / n / 1000, MeanMemory: t.memory / n / Gi,
			PeakCPU: float64(t.peak.MilliCPU) / 1000, PeakMemory: float64(t.peak.Memory) / Gi,
		}
	}
	return &t.Environment
}

func (h *Hours) add(o Hours) {
	h.Running += o.Running
	h.Stopped += o.Stopped
	h.Unmeasured += o.Unmeasured
	h.CPU += o.CPU
	h.Memory += o.Memory
	h.Storage += o.Storage
	h.RunningCPU += o.RunningCPU
	h.RunningMemory += o.RunningMemory
	for name, n := range o.Extended {
		h.addExtended(name, n)
	}
}

func (h *Hours) addExtended(name string, n float64) {
	if h.Extended == nil {
		h.Extended = map[string]float64{}
	}
	h.Extended[name] += n
}

func (h *Hours) toHours() {
	h.Unmeasured /= hour
	h.Running /= hour
	h.Stopped /= hour
	h.CPU /= hour * 1000
	h.RunningCPU /= hour * 1000
	h.Memory /= hour * Gi
	h.RunningMemory /= hour * Gi
	h.Storage /= hour * Gi
	for name := range h.Extended {
		h.Extended[name] /= hour
	}
}
