package days

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/apis/usage"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

const day = 24 * time.Hour

var (
	epoch = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	dev   = v1alpha1.Identity{Tenant: "acme", Environment: "dev", UID: "dev"}
)

type world struct {
	client.Client
	clock  *clocktesting.FakeClock
	r      *Reconciler
	writes int
	// failAt is the number of the write that fails.
	failAt int
}

func meta(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: name, Labels: map[string]string{names.LabelTenant: "acme"}}
}

func eventAt(after time.Duration, transition v1alpha1.Transition) *v1alpha1.UsageEvent {
	return &v1alpha1.UsageEvent{ObjectMeta: meta(fmt.Sprint(transition, "-", after.Hours())), Spec: v1alpha1.UsageEventSpec{
		Identity: dev, Transition: transition, Time: metav1.NewTime(epoch.Add(after)), Caps: steading.MustResources("2", "4Gi", "1Gi"),
	}}
}

// newWorld returns a fixture with an environment that has run for 60 hours in 40 days, and with its events as a released version wrote
// them.
func newWorld(t *testing.T, keep steading.Period) *world {
	t.Helper()
	s := runtime.NewScheme()
	if err := errors.Join(steading.AddToScheme(s), v1alpha1.AddToScheme(s)); err != nil {
		t.Fatal(err)
	}
	tenant, placement := &steading.Tenant{ObjectMeta: meta("acme")}, &v1alpha1.Placement{ObjectMeta: meta("acme-dev")}
	tenant.UID, tenant.CreationTimestamp, placement.Spec.ForProvider.Identity = "acme", metav1.NewTime(epoch), dev
	config := &v1alpha1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: names.DefaultProviderConfig}}
	config.Spec.KeepUsageEvents = keep
	kube := fake.NewClientBuilder().WithScheme(s).WithObjects(tenant, placement, config,
		eventAt(0, v1alpha1.TransitionProvisioned), eventAt(day, v1alpha1.TransitionProvisioned), eventAt(36*time.Hour, v1alpha1.TransitionStopped),
		eventAt(5*day, v1alpha1.TransitionStarted), eventAt(6*day, v1alpha1.TransitionStopped),
	).Build()
	w := &world{Client: kube, clock: clocktesting.NewFakeClock(epoch.Add(40 * day))}
	write := func(do func() error) error {
		if w.writes++; w.writes == w.failAt {
			return errors.New("the process ends")
		}
		return do()
	}
	w.r = &Reconciler{Uncached: kube, Clock: w.clock, Client: interceptor.NewClient(kube, interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, o client.Object, _ ...client.CreateOption) error {
			return write(func() error { return c.Create(ctx, o) })
		},
		Update: func(ctx context.Context, c client.WithWatch, o client.Object, _ ...client.UpdateOption) error {
			return write(func() error { return c.Update(ctx, o) })
		},
		Delete: func(ctx context.Context, c client.WithWatch, o client.Object, _ ...client.DeleteOption) error {
			return write(func() error { return c.Delete(ctx, o) })
		},
	})}
	return w
}

func (w *world) reconcile(t *testing.T, first ...client.Object) {
	t.Helper()
	for _, o := range first {
		if err := w.Create(t.Context(), o); err != nil {
			t.Fatal(err)
		}
	}
	_, err := w.r.Reconcile(t.Context(), framework.Requests("acme")[0])
	if err != nil && w.writes == w.failAt {
		_, err = w.r.Reconcile(t.Context(), framework.Requests("acme")[0])
	}
	if err != nil {
		t.Fatal(err)
	}
}

// want checks the running hours and the samples, in both the operators' and the owners' UsageDays.
func (w *world) want(t *testing.T, hours float64, samples int64) {
	t.Helper()
	for _, namespace := range []string{names.SystemNamespace, "tenant-acme"} {
		s, err := w.r.listDays(t.Context(), namespace, "acme", epoch)
		if err != nil {
			t.Fatal(err)
		}
		e := usage.Sum(s.days, epoch, w.clock.Now())[0].Environments[0]
		if e.Running != hours || samples > 0 && (e.Used == nil || e.Used.Samples != samples) {
			t.Errorf("%s: %f hours and %+v, want %f and %d samples", namespace, e.Running, e.Used, hours, samples)
		}
		newest := slices.IndexFunc(s.days, func(d v1alpha1.UsageDay) bool { return d.Labels[names.LabelNextDay] == names.NoNextDay })
		if newest != len(s.days)-1 {
			t.Errorf("%s: day %d of %d is marked as the newest", namespace, newest+1, len(s.days))
		}
	}
}

func (w *world) events(t *testing.T) (all []string) {
	t.Helper()
	events := &v1alpha1.UsageEventList{}
	if err := w.List(t.Context(), events); err != nil {
		t.Fatal(err)
	}
	for _, e := range events.Items {
		all = append(all, e.Name)
	}
	return all
}

func TestIdleEnvironmentsCauseNoWriteOnAnyDay(t *testing.T) {
	w := newWorld(t, "")
	w.reconcile(t)
	w.writes = 0
	for range 3 {
		w.clock.Step(day)
		w.reconcile(t)
	}
	w.want(t, 60, 0)
	if w.writes != 0 || len(w.events(t)) != 5 {
		t.Errorf("%d writes, and the events %v", w.writes, w.events(t))
	}
}

func TestAFailedWriteNeitherLosesNorDuplicatesUsage(t *testing.T) {
	for failAt := 1; ; failAt++ {
		w := newWorld(t, "30d")
		w.failAt = failAt
		w.reconcile(t)
		w.want(t, 60, 0)
		if have := w.events(t); !slices.Equal(have, []string{"Provisioned-24"}) {
			t.Errorf("write %d fails: the events %v are left, want only the last Provisioned", failAt, have)
		}

		// The provider was down while the environment ran again.
		w.clock.Step(10 * day)
		sample := &v1alpha1.UsageSample{ObjectMeta: meta("sample"), Spec: v1alpha1.UsageSampleSpec{
			Time: metav1.NewTime(epoch.Add(42 * day)), Environments: []v1alpha1.EnvironmentUse{{UID: dev.UID}},
		}}
		w.reconcile(t, eventAt(41*day, v1alpha1.TransitionStarted), eventAt(43*day, v1alpha1.TransitionStopped), sample)
		w.want(t, 108, 1)
		if w.Get(t.Context(), client.ObjectKeyFromObject(sample), sample) == nil {
			t.Errorf("write %d fails: the sample is left", failAt)
		}
		if w.writes < failAt {
			return
		}
	}
}

func TestDeletedCopiesAreRecreatedAfterPruning(t *testing.T) {
	w := newWorld(t, "30d")
	w.reconcile(t)
	if err := w.DeleteAllOf(t.Context(), &v1alpha1.UsageDay{}, client.InNamespace("tenant-acme")); err != nil {
		t.Fatal(err)
	}
	w.reconcile(t)
	w.want(t, 60, 0)
}

func TestAnOldEventThatIsRestoredIsCounted(t *testing.T) {
	w := newWorld(t, "")
	w.reconcile(t)
	restored := eventAt(3*day, v1alpha1.TransitionStarted)
	restored.CreationTimestamp = metav1.NewTime(w.clock.Now())
	w.reconcile(t, restored)
	w.want(t, 108, 0)
}

// A runner that ran from 23:30 until 01:00 must be counted exactly once, whichever write fails.
func TestARunnerCountsOnceWhicheverWriteFails(t *testing.T) {
	for failAt := 1; ; failAt++ {
		w := newWorld(t, "")
		w.reconcile(t)
		w.writes, w.failAt = 0, failAt
		sample := &v1alpha1.UsageSample{ObjectMeta: meta("runner"), Spec: v1alpha1.UsageSampleSpec{
			Time: metav1.NewTime(epoch.Add(39*day - 30*time.Minute)), Runner: &v1alpha1.RunnerUse{Name: "one", Pool: "linux", PoolUID: "linux", Seconds: 5400},
		}}
		sample.CreationTimestamp = metav1.NewTime(w.clock.Now())
		w.reconcile(t, sample)
		exists := func() bool { return w.Get(t.Context(), client.ObjectKeyFromObject(sample), sample) == nil }
		if !exists() {
			t.Fatal("the sample is gone at once, so a second one would count")
		}
		w.clock.Step(keepRunners)
		w.reconcile(t)
		w.reconcile(t)
		for _, namespace := range []string{names.SystemNamespace, "tenant-acme"} {
			s, err := w.r.listDays(t.Context(), namespace, "acme", epoch)
			if err != nil {
				t.Fatal(err)
			}
			if pools := usage.Sum(s.days, epoch, w.clock.Now())[0].Pools; len(pools) != 1 || pools[0].Hours != 1.5 || exists() {
				t.Errorf("write %d fails: %s has %+v, and the sample is left: %t", failAt, namespace, pools, exists())
			}
		}
		w.want(t, 60, 0)
		if w.writes < failAt {
			return
		}
	}
}
