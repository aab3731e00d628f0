//go:build node

package upgrade

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
)

// usage is the scenario of the UsageDays of an environment that ran in March 2020. Samples are deleted once they are counted, so no version
// can derive these UsageDays again.
type usage struct {
	// bill is the CSV that the release's plugin printed.
	bill string
}

const march = "usage globex --month 2020-03 --time-zone UTC"

var noon = time.Date(2020, 3, 28, 12, 0, 0, 0, time.UTC)

func (u *usage) create(t *testing.T, release version) {
	tenant := awaitTenant(t, "globex")
	for transition, at := range map[runtimev1.Transition]time.Time{runtimev1.TransitionProvisioned: noon, runtimev1.TransitionDeleted: noon.Add(50 * time.Hour)} {
		create(t, &runtimev1.UsageEvent{ObjectMeta: u.meta(string(transition)), Spec: runtimev1.UsageEventSpec{
			Identity: runtimev1.Identity{Tenant: "globex", Environment: "past", UID: "past"}, TenantUID: tenant.UID,
			Transition: transition, Time: metav1.NewTime(at), Caps: steading.MustResources("2", "4Gi", "10Gi"),
		}})
	}
	u.await(t, release, "past 50.00 100.00 200.00 500.00 deleted 2020-03-30")
	u.sample(t, noon, 250)
	u.await(t, release, "0.25, peak 0.25, of 2")
	u.bill = release.owner.Want(t, march+" -o csv", 0, "past")
}

func (u *usage) check(t *testing.T, installed version) {
	if bill := installed.owner.Want(t, march+" -o csv", 0); bill != u.bill {
		t.Errorf("the bill was\n%s", u.bill)
	}
}

// change adds another sample, which the provider must count in the UsageDay that the release created.
func (u *usage) change(t *testing.T, ours version) {
	u.sample(t, noon.Add(15*time.Minute), 750)
	u.await(t, ours, "0.50, peak 0.75, of 2")
}

func (*usage) meta(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "globex-past-" + strings.ToLower(name), Labels: map[string]string{names.LabelTenant: "globex"}}
}

func (u *usage) sample(t *testing.T, at time.Time, milliCPU int64) {
	t.Helper()
	s := &runtimev1.UsageSample{ObjectMeta: u.meta(at.Format("1504")), Spec: runtimev1.UsageSampleSpec{
		Time: metav1.NewTime(at), Environments: []runtimev1.EnvironmentUse{{UID: "past", Use: runtimev1.Use{MilliCPU: milliCPU, Memory: 1 << 30}}},
	}}
	create(t, s)
	suite.WantGone(t, s)
}

// await waits for a phrase in the month's table. Runs of spaces count as one.
func (*usage) await(t *testing.T, v version, phrase string) {
	t.Helper()
	harness.Eventually(t, "the usage has "+phrase, func(context.Context) error {
		if table, _ := v.owner.Try(t, strings.Fields(march)...); !strings.Contains(strings.Join(strings.Fields(table), " "), phrase) {
			return fmt.Errorf("it is\n%s", table)
		}
		return nil
	})
}
