package usage

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

func runner(name, pool string, began time.Time, ran time.Duration) v1alpha1.UsageSample {
	return v1alpha1.UsageSample{Spec: v1alpha1.UsageSampleSpec{
		Time: metav1.NewTime(began), Runner: &v1alpha1.RunnerUse{Name: name, Pool: pool, PoolUID: types.UID(pool), Seconds: int64(ran.Seconds())},
	}}
}

func countRunners(days []v1alpha1.UsageDay, samples ...v1alpha1.UsageSample) []v1alpha1.UsageDay {
	h := NewHistory("acme", nil, time.Time{}, days)
	h.CountRunners(samples)
	return h.Days()
}

// November in Berlin begins an hour earlier than November in UTC, so the month boundary falls within a UTC day.
func TestRunnersCountInTheMonthInWhichTheyRan(t *testing.T) {
	days := countRunners(nil,
		runner("a", "linux", at(t, "10-31 23:30:00"), 2*time.Hour), runner("b", "linux", at(t, "10-31 23:59:24"), 72*time.Second),
		runner("c", "arm", at(t, "11-05 12:00:00"), 50*time.Hour),
	)
	october, november, december := at(t, "10-01 00:00:00"), at(t, "11-01 00:00:00"), at(t, "12-01 00:00:00")
	have := [][]*Pool{Sum(days, october, november)[0].Pools, Sum(days, november, december)[0].Pools}
	want := [][]*Pool{{{"linux", "linux", 0.51}}, {{"arm", "arm", 50}, {"linux", "linux", 1.51}}}
	if diff := cmp.Diff(want, have, nearly); diff != "" {
		t.Errorf("-want, +have:\n%s", diff)
	}
	if tenant := Sum(days, october, december)[0]; tenant.Running != 0 || tenant.Environments == nil {
		t.Errorf("runners change what scripts read of environments: %+v", tenant)
	}
}

func TestUsageDayListsARunnerOnlyWhileItsSampleExists(t *testing.T) {
	a, b := runner("a", "linux", at(t, "11-05 01:00:00"), time.Minute), runner("b", "linux", at(t, "11-05 01:14:00"), 2*time.Minute)
	days := countRunners(countRunners(countRunners(nil, a), b, a), b)
	want := []v1alpha1.PoolDay{{Name: "linux", UID: "linux", Seconds: []int64{120, 60}, Counted: []string{"b"}}}
	if diff := cmp.Diff(want, days[0].Spec.Pools); diff != "" {
		t.Errorf("-want, +have:\n%s", diff)
	}
}
