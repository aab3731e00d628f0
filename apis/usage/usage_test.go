package usage

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
	"time"
	_ "time/tzdata"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

const (
	provisioned = v1alpha1.TransitionProvisioned
	started     = v1alpha1.TransitionStarted
	stopped     = v1alpha1.TransitionStopped
	deleted     = v1alpha1.TransitionDeleted
)

var (
	small, large = steading.MustResources("2", "4Gi", "10Gi"), steading.MustResources("4", "8Gi", "20Gi")
	nearly       = cmpopts.EquateApprox(1e-12, 0)
)

func at(t *testing.T, text string) time.Time {
	t.Helper()
	berlin, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	when, err := time.ParseInLocation(time.DateTime, "2026-"+text, berlin)
	if err != nil {
		t.Fatal(err)
	}
	return when
}

func event(name string, transition v1alpha1.Transition, when time.Time, caps *steading.Resources) v1alpha1.UsageEvent {
	return v1alpha1.UsageEvent{Spec: v1alpha1.UsageEventSpec{
		Identity:  v1alpha1.Identity{Tenant: "acme", Environment: name, UID: types.UID(name)},
		TenantUID: "acme", WhileStopped: steading.StoppedGiveBack, Transition: transition, Time: metav1.NewTime(when), Caps: caps,
	}}
}

func daysOf(current *steading.Tenant, events ...v1alpha1.UsageEvent) []v1alpha1.UsageDay {
	h := NewHistory("acme", current, time.Time{}, nil)
	h.Count(events)
	return h.Days()
}

// selected returns the days that an API server would list for the selector.
func selected(t *testing.T, days []v1alpha1.UsageDay, selector string) []v1alpha1.UsageDay {
	t.Helper()
	s, err := labels.Parse(selector)
	if err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(slices.Clone(days), func(d v1alpha1.UsageDay) bool { return !s.Matches(labels.Set(d.Labels)) })
}

// Daylight saving time in Berlin ended on 25 October 2026, so the month has 745 hours. The expected figures were calculated by hand.
func TestMonthlyUsageWithRestartsResizesDeletionsAndADSTChange(t *testing.T) {
	kept := func(e v1alpha1.UsageEvent) v1alpha1.UsageEvent { e.Spec.WhileStopped = steading.StoppedKeep; return e }
	gpu := event("gpu", provisioned, at(t, "10-31 22:00:00"), large)
	gpu.Spec.ExtendedResources = &map[string]int64{"nvidia.com/gpu": 2}
	days := daysOf(nil,
		event("always", provisioned, at(t, "08-15 12:00:00"), small),
		event("always", stopped, at(t, "10-05 10:00:00"), small), event("always", started, at(t, "10-05 10:00:36"), small),
		event("always", started, at(t, "10-06 10:00:00"), small), event("always", stopped, at(t, "10-06 10:00:00"), small),
		event("always", provisioned, at(t, "10-21 00:00:00"), large),

		event("night", provisioned, at(t, "10-24 08:00:00"), small), event("night", stopped, at(t, "10-24 20:00:00"), small),
		event("night", provisioned, at(t, "10-25 06:00:00"), large), event("night", started, at(t, "10-25 08:00:00"), large),
		event("night", deleted, at(t, "10-25 09:30:00"), large),

		kept(event("kept", provisioned, at(t, "10-30 00:00:00"), small)), kept(event("kept", stopped, at(t, "10-30 00:00:00"), small)),
		event("september", provisioned, at(t, "09-01 00:00:00"), small), event("september", deleted, at(t, "10-01 00:00:00"), small),
		gpu, event("november", provisioned, at(t, "11-01 00:00:00"), small),
	)
	want := map[string]Hours{
		// 480 hours at the small size (stopped for 36 seconds of them), and 265 hours at the large size.
		"always": {Running: 744.99, Stopped: 0.01, CPU: 479.99*2 + 265*4, Memory: 479.99*4 + 265*8, Storage: 480*10 + 265*20},
		// At the small size: 12 hours running and 11 stopped. At the large size: 2 hours stopped and 1.5 running.
		"night": {Running: 13.5, Stopped: 13, CPU: 12*2 + 1.5*4, Memory: 12*4 + 1.5*8, Storage: 23*10 + 3.5*20},
		"kept":  {Stopped: 48, CPU: 48 * 2, Memory: 48 * 4, Storage: 48 * 10},
		"gpu":   {Running: 2, CPU: 8, Memory: 16, Storage: 40, Extended: map[string]float64{"nvidia.com/gpu": 4}},
	}
	from, to := at(t, "10-01 00:00:00"), at(t, "11-01 00:00:00")
	acme := Sum(selected(t, days, Between(from, to)), from, to)[0]
	have := map[string]Hours{}
	for _, e := range acme.Environments {
		have[e.Name] = e.Hours
		if gone := !e.Deleted.IsZero(); gone != (e.Name == "night") {
			t.Errorf("%s is deleted at %s", e.Name, e.Deleted)
		}
	}
	if diff := cmp.Diff(want, have, nearly, cmpopts.IgnoreFields(Hours{}, "Unmeasured", "RunningCPU", "RunningMemory")); diff != "" {
		t.Errorf("-want, +have:\n%s", diff)
	}
	if diff := cmp.Diff([]float64{2153.98, 2057.98}, []float64{acme.CPU, acme.RunningCPU}, nearly); diff != "" {
		t.Errorf("the tenant's CPU hours, and those while running: -want, +have:\n%s", diff)
	}
}

// A life is a reference model of one environment that uses neither events nor days. The test queries its reservation for each second.
type life struct {
	exists, running bool
	cores, gi       int64
}

func (l *life) step(r *rand.Rand) v1alpha1.Transition {
	switch n := r.IntN(10); {
	case !l.exists || n < 2:
		l.running, l.exists, l.cores, l.gi = l.running || !l.exists, true, 1+r.Int64N(4), 1+r.Int64N(9)
		return provisioned
	case n == 2:
		l.exists = false
		return deleted
	case l.running:
		l.running = false
		return stopped
	default:
		l.running = true
		return started
	}
}

// Each event is counted twice when it arrives, and is then pruned. The sum must equal a second-by-second count.
func TestIncrementalDailyUsageEqualsAPerSecondCount(t *testing.T) {
	begin, from, to := at(t, "02-20 00:00:00"), at(t, "03-01 00:00:00"), at(t, "04-01 00:00:00")
	for seed := range uint64(5) {
		r := rand.New(rand.NewPCG(seed, 0))
		var (
			lives                  [3]life
			days                   []v1alpha1.UsageDay
			coreSeconds, giSeconds int64
		)
		next := begin.Unix()
		for now := next; now < to.Unix()+2*day; now++ {
			if now == next {
				next += 1 + r.Int64N([]int64{3, hour, 3 * day}[r.IntN(3)])
				i, when := r.IntN(len(lives)), time.Unix(now, 0)
				transition := lives[i].step(r)
				caps := steading.MustResources(strconv.FormatInt(lives[i].cores, 10), "1Gi", fmt.Sprint(lives[i].gi, "Gi"))
				for range 2 {
					read := selected(t, days, Since(when))
					h := NewHistory("acme", nil, when, read)
					h.Count([]v1alpha1.UsageEvent{event(fmt.Sprint("e", i), transition, when, caps)})
					days = append(days[:len(days)-len(read)], h.Days()...)
				}
			}
			for _, l := range lives {
				if l.exists && now >= from.Unix() && now < to.Unix() {
					giSeconds += l.gi
					if l.running {
						coreSeconds += l.cores
					}
				}
			}
		}
		acme := Sum(selected(t, days, Between(from, to)), from, to)[0]
		if want := []float64{float64(coreSeconds) / hour, float64(giSeconds) / hour}; !cmp.Equal(want, []float64{acme.CPU, acme.Storage}, nearly) {
			t.Errorf("seed %d: %f CPU hours and %f of storage, want %f", seed, acme.CPU, acme.Storage, want)
		}
	}
}

func TestRecreatedTenantInheritsNoUsage(t *testing.T) {
	// Events that released versions wrote contain neither the tenant's UID nor its policy for stopped environments.
	released := func(name string, transition v1alpha1.Transition, when string) v1alpha1.UsageEvent {
		e := event(name, transition, at(t, when), small)
		e.Spec.TenantUID, e.Spec.WhileStopped = "", ""
		return e
	}
	events := []v1alpha1.UsageEvent{
		released("theirs", provisioned, "05-01 00:00:00"), released("theirs", deleted, "05-01 10:00:00"),
		released("ours", provisioned, "05-03 00:00:00"), released("ours", stopped, "05-03 01:00:00"),
		event("ours", deleted, at(t, "05-03 03:00:00"), small),
	}
	acme := &steading.Tenant{ObjectMeta: metav1.ObjectMeta{UID: "acme", CreationTimestamp: metav1.NewTime(at(t, "05-02 00:00:00"))}}
	acme.Spec.Environments = &steading.EnvironmentPolicy{WhileStopped: steading.StoppedGiveBack}
	days := daysOf(acme, events...)

	// The Tenant is deleted, and a third one takes the name. The old events are still there.
	third := &steading.Tenant{ObjectMeta: metav1.ObjectMeta{UID: "third", CreationTimestamp: metav1.NewTime(at(t, "05-04 00:00:00"))}}
	h := NewHistory("acme", third, time.Time{}, days)
	h.Count(events)
	for when, days := range map[string][]v1alpha1.UsageDay{"at first": days, "later": h.Days()} {
		have := map[types.UID]float64{}
		for _, tenant := range Sum(days, at(t, "05-01 00:00:00"), at(t, "06-01 00:00:00")) {
			have[tenant.UID] = tenant.CPU
		}
		if diff := cmp.Diff(map[types.UID]float64{"": 20, "acme": 2}, have); diff != "" {
			t.Errorf("%s: -want, +have:\n%s", when, diff)
		}
	}
}

func TestLateEventCorrectsTheEndTimeOfAMissingEnvironment(t *testing.T) {
	h := NewHistory("acme", nil, time.Time{}, daysOf(nil, event("dev", provisioned, at(t, "05-01 00:00:00"), small)))
	h.End(at(t, "05-04 00:00:00"), func(types.UID) bool { return false })
	running := func() float64 { return Sum(h.Days(), at(t, "05-01 00:00:00"), at(t, "06-01 00:00:00"))[0].Running }
	if have := running(); have != 72 {
		t.Errorf("it ran %f hours until it was missed, want 72", have)
	}
	h = NewHistory("acme", nil, time.Time{}, h.Days())
	h.Count([]v1alpha1.UsageEvent{event("dev", deleted, at(t, "05-02 00:00:00"), small)})
	if have := running(); have != 24 {
		t.Errorf("it ran %f hours until its event, want 24", have)
	}
}

func TestMissingSamplesCountAsUnmeasuredTime(t *testing.T) {
	h := NewHistory("acme", nil, time.Time{}, daysOf(nil,
		event("dev", provisioned, at(t, "05-01 07:55:00"), small), event("dev", stopped, at(t, "05-01 09:55:00"), small),
		event("dark", provisioned, at(t, "05-01 08:01:00"), small), event("dark", deleted, at(t, "05-01 08:07:00"), small),
	))
	for _, s := range []struct {
		clock string
		milli int64
	}{{"08:00", 100}, {"08:15", 300}, {"08:15", 300}, {"09:45", 800}, {"10:00", 9000}} {
		h.Sample(v1alpha1.UsageSampleSpec{Time: metav1.NewTime(at(t, "05-01 "+s.clock+":00")), Environments: []v1alpha1.EnvironmentUse{
			{UID: "dev", Use: v1alpha1.Use{MilliCPU: s.milli, Memory: Gi}}, {UID: "unknown"},
		}})
	}
	all := Sum(h.Days(), at(t, "05-01 00:00:00"), at(t, "05-02 00:00:00"))[0].Environments
	dark, dev := all[0], all[1]
	if diff := cmp.Diff(&Used{Samples: 3, MeanCPU: 0.4, PeakCPU: 0.8, MeanMemory: 1, PeakMemory: 1}, dev.Used, nearly); diff != "" || dev.Unmeasured != 1.25 {
		t.Errorf("%f hours are unmeasured, want 1.25; -want, +have:\n%s", dev.Unmeasured, diff)
	}
	if dark.Used != nil || dark.Unmeasured != 0.1 {
		t.Errorf("without a sample: %+v", dark)
	}
}

func TestADeletedEnvironmentKeepsItsLastPerson(t *testing.T) {
	made, gone := event("dev", provisioned, at(t, "11-02 09:00:00"), small), event("dev", deleted, at(t, "11-04 09:00:00"), small)
	made.Spec.Person, gone.Spec.Person = "ann", "bob"
	// Simulate that the Deleted event was pruned, and that the earlier event is counted again.
	h := NewHistory("acme", nil, time.Time{}, daysOf(nil, made, gone))
	h.Count([]v1alpha1.UsageEvent{made})
	if e := Sum(h.Days(), at(t, "11-01 00:00:00"), at(t, "12-01 00:00:00"))[0].Environments[0]; e.Person != "bob" {
		t.Errorf("it was of %q, want bob", e.Person)
	}
}
