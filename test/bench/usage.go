package main

import (
	"encoding/json"
	"fmt"
	"math"
	"runtime"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/apis/usage"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/bench/figures"
)

const (
	yearDays         = 365
	yearEnvironments = 1000
	yearTenants      = 20
	yearRounds       = 5
)

var newYear = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

// measureUsage measures the in-process aggregation of a year of usage. Each environment has 2 CPU, and runs for twelve hours a day.
func measureUsage() (*figures.Usage, error) {
	say("summing a year of %d environments", yearEnvironments)
	u := &figures.Usage{Environments: yearEnvironments, Rounds: yearRounds}
	u.Date, u.Versions = time.Now().UTC().Format(time.DateOnly), map[string]string{"Go": runtime.Version()}
	var err error
	if u.Machine, err = machine(); err != nil {
		return nil, err
	}
	events := make([][]v1alpha1.UsageEvent, yearTenants)
	for i := range events {
		events[i] = yearOf(tenantName(i))
		u.Events += len(events[i])
	}
	var days []v1alpha1.UsageDay
	u.Count = medianSeconds(func() {
		days = nil
		for i := range events {
			h := usage.NewHistory(tenantName(i), nil, newYear, nil)
			h.Count(events[i])
			days = append(days, h.Days()...)
		}
	})
	addSamples(days)
	raw, err := json.Marshal(days)
	if err != nil {
		return nil, err
	}
	u.MiB = float64(len(raw)) / (1 << 20)
	u.Decode = medianSeconds(func() {
		days = nil
		err = json.Unmarshal(raw, &days)
	})
	if err != nil {
		return nil, err
	}
	var tenants []*usage.Tenant
	u.Sum = medianSeconds(func() { tenants = usage.Sum(days, newYear, newYear.AddDate(0, 0, yearDays)) })
	total := 0.0
	for _, t := range tenants {
		total += t.CPU
	}
	if want := float64(yearEnvironments * yearDays * 12 * 2); math.Abs(total-want) > 1e-6 {
		return nil, fmt.Errorf("the year has %f CPU hours, not %f", total, want)
	}
	u.Machine.LoadAtEnd = loadAverage()
	say("count %.2f s, decode %.2f s, sum %.2f s", u.Count, u.Decode, u.Sum)
	return u, nil
}

func tenantName(i int) string { return fmt.Sprintf("team%d", i) }

func yearOf(tenant string) (events []v1alpha1.UsageEvent) {
	caps := steading.MustResources("2", "4Gi", "10Gi")
	for i := range yearEnvironments / yearTenants {
		id := v1alpha1.Identity{Tenant: tenant, Environment: fmt.Sprintf("dev-%d", i), UID: types.UID(fmt.Sprintf("%s-%029d", tenant, i))}
		add := func(t v1alpha1.Transition, at time.Time) {
			events = append(events, v1alpha1.UsageEvent{Spec: v1alpha1.UsageEventSpec{
				Identity: id, TenantUID: types.UID(tenant), WhileStopped: steading.StoppedGiveBack,
				Transition: t, Time: metav1.NewTime(at), Context: steading.PlatformContext, Caps: caps,
			}})
		}
		transition := v1alpha1.TransitionProvisioned
		for day := range yearDays {
			morning := newYear.AddDate(0, 0, day).Add(8*time.Hour + time.Duration(i)*time.Second)
			add(transition, morning)
			add(v1alpha1.TransitionStopped, morning.Add(12*time.Hour))
			transition = v1alpha1.TransitionStarted
		}
	}
	return events
}

// addSamples adds samples from 8:00 to 20:00 to each day of each environment.
func addSamples(days []v1alpha1.UsageDay) {
	used := &v1alpha1.SampledUse{
		Quarters: []byte{0, 0, 0, 0, 0xfe, 0xff, 0xff, 0xff, 0xff, 0xff},
		Sum:      v1alpha1.Use{MilliCPU: 47 * 300, Memory: 47 << 30}, Peak: v1alpha1.Use{MilliCPU: 1500, Memory: 3 << 30},
	}
	for i := range days {
		for j := range days[i].Spec.Environments {
			days[i].Spec.Environments[j].Used = used
		}
	}
}

func medianSeconds(f func()) float64 {
	times := make([]float64, yearRounds)
	for i := range times {
		runtime.GC()
		began := time.Now()
		f()
		times[i] = time.Since(began).Seconds()
	}
	slices.Sort(times)
	return times[yearRounds/2]
}
