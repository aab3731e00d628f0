package pool

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/fakes/forgejo"
)

func TestAQueuedJobGetsARunner(t *testing.T) {
	w := newWorld(t)
	w.queue(2)
	w.poll()
	all := w.have(2)
	i := all[0]
	if len(i.Name) != len("acme-linux-")+suffix || !strings.HasPrefix(i.Name, "acme-linux-") {
		t.Errorf("its name is %s", i.Name)
	}
	if !metav1.IsControlledBy(&i, w.get()) || len(i.Finalizers) != 1 || i.Labels[names.LabelPool] != "acme-linux" || i.Labels[names.LabelComposite] != "xr" {
		t.Errorf("its metadata is %+v", i.ObjectMeta)
	}
	if i.Spec.ForProvider.Job == nil || i.Spec.ForProvider.Job.Handle == "" || i.Spec.ForProvider.Config.JobNamespace != "acme-ci" {
		t.Errorf("it is made with %+v", i.Spec.ForProvider)
	}
	w.poll()
	w.have(2)
	o := w.get().Status.AtProvider
	if diff := cmp.Diff([]int32{2, 2, 0, 2}, []int32{o.Waiting, o.Available, o.Active, o.Live}); diff != "" {
		t.Errorf("waiting, available, active, live: -want, +got:\n%s", diff)
	}
}

// TestRunnersMissingFromTheCacheAreNotCreatedAgain checks that runners that are missing from the cache are not created again.
func TestRunnersMissingFromTheCacheAreNotCreatedAgain(t *testing.T) {
	w := newWorld(t)
	w.through(interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, l client.ObjectList, opts ...client.ListOption) error {
		if _, ok := l.(*forgejov1.RunnerInstanceList); ok {
			return nil // The cache never catches up.
		}
		return c.List(ctx, l, opts...)
	}})
	w.queue(3)
	for range 5 {
		w.poll()
	}
	w.have(3)
	// A runner that was deleted by hand is replaced, even though the cache does not show the deletion either.
	i := w.instances()[0]
	w.must(w.kube.Delete(context.Background(), &i))
	w.gone(&i)
	w.poll()
	w.have(3)
}

// TestACreateWhoseAnswerIsLost checks that a runner counts if its create succeeded but the response was lost, even though neither the pool
// nor the cache has a record of it.
func TestACreateWhoseAnswerIsLost(t *testing.T) {
	w := newWorld(t, func(s *steading.RunnerPoolSpec) { s.MaxRunners = 2 })
	w.through(interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
			err := c.Create(ctx, o, opts...)
			if _, ok := o.(*forgejov1.RunnerInstance); ok && err == nil {
				return errBroken
			}
			return err
		},
		List: func(ctx context.Context, c client.WithWatch, l client.ObjectList, opts ...client.ListOption) error {
			if _, ok := l.(*forgejov1.RunnerInstanceList); ok {
				return nil // The cache never catches up.
			}
			return c.List(ctx, l, opts...)
		},
	})
	w.poll()
	w.queue(5)
	for range 3 {
		w.looks()
		for range 2 { // The failed reconcile is retried before the next poll.
			_, _ = w.r.Reconcile(context.Background(), reconcile.Request{NamespacedName: linux})
		}
	}
	w.have(2)
}

func TestARestartCreatesNoSecondRunner(t *testing.T) {
	w := newWorld(t)
	w.queue(3)
	w.poll()
	stale := interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, l client.ObjectList, opts ...client.ListOption) error {
		if _, ok := l.(*forgejov1.RunnerInstanceList); ok {
			return nil
		}
		return c.List(ctx, l, opts...)
	}}
	w.through(stale)
	w.poll()
	w.have(3)
}

// TestAFailedPollCreatesNoRunner checks that a failed poll, whatever the response, creates no runner and sweeps no registration.
func TestAFailedPollCreatesNoRunner(t *testing.T) {
	for _, f := range []forgejo.Fault{
		{Route: forgejo.RouteJobs, Kind: forgejo.FaultUnavailable},
		{Route: forgejo.RouteJobs, Kind: forgejo.FaultHTML},
		{Route: forgejo.RouteJobs, Kind: forgejo.FaultTruncated},
		{Route: forgejo.RouteRunners, Kind: forgejo.FaultUnauthorized},
	} {
		t.Run(string(f.Kind), func(t *testing.T) {
			w := newWorld(t)
			w.poll()
			w.queue(3)
			w.must(w.forgejo.SetFault(f))
			w.failedLook()
			w.have(0)
			r := w.get()
			if r.GetCondition(steading.ConditionQueueWatched).Status != corev1.ConditionFalse || r.GetCondition(xpv2.TypeReady).Status != corev1.ConditionFalse {
				t.Errorf("the conditions are %+v", r.Status.Conditions)
			}
			if c := r.GetCondition(steading.ConditionRunnersMade); c.Status != corev1.ConditionFalse || c.Reason != steading.ReasonWaitingForQueue {
				t.Errorf("RunnersMade is %+v", c)
			}
			if p := r.Status.AtProvider.LastPoll; p == nil || p.Outcome != steading.PollFailed || p.Message == "" {
				t.Errorf("the last poll is %+v", p)
			}
			w.forgejo.UnsetFaults("", "")
			w.poll()
			w.have(3)
			if r := w.get(); r.GetCondition(xpv2.TypeReady).Status != corev1.ConditionTrue || r.GetCondition(xpv2.TypeReady).ObservedGeneration != 1 {
				t.Errorf("the conditions are %+v", r.Status.Conditions)
			}
		})
	}
}

// TestAnIncompleteListCreatesNoSecondRunner checks that an incomplete list creates no second runner, and sweeps nothing (garm#834).
func TestAnIncompleteListCreatesNoSecondRunner(t *testing.T) {
	w := newWorld(t)
	w.queue(1)
	w.poll()
	i := w.have(1)[0]
	w.register(&i)
	w.clock.Step(2 * time.Second)
	w.must(w.forgejo.SetFault(forgejo.Fault{Route: forgejo.RouteRunners, Kind: forgejo.FaultOmit, Runner: i.Status.AtProvider.Registration.ID}))
	w.poll()
	w.have(1)
	if w.get().Status.AtProvider.Available != 1 {
		t.Error("it is not taken for available")
	}
}

// The test deletes more runners than the pool reads concurrently, so that the reads overlap under the race detector.
func TestUnlistedRunnersAreReadOncePerPoll(t *testing.T) {
	const n = 3 * maxConcurrent
	w := newWorld(t, func(s *steading.RunnerPoolSpec) { s.MaxRunners = n })
	w.queue(n)
	w.until("each job has a runner", func() bool {
		w.poll()
		return len(w.instances()) == n
	})
	for _, i := range w.have(n) {
		w.register(&i)
		w.must(w.session().Client().Deregister(t.Context(), i.Status.AtProvider.Registration.ID))
	}
	w.forgejo.ResetCounts()
	w.poll()
	w.reconcile()
	if got := w.forgejo.Calls()[forgejo.RouteRunner]; got != n {
		t.Errorf("%d registrations were read, want %d", got, n)
	}
}

// TestALostRunnerIsReplaced checks that a runner is replaced after it has been offline for a long time, unless the server itself was
// down.
func TestALostRunnerIsReplaced(t *testing.T) {
	w := newWorld(t, func(s *steading.RunnerPoolSpec) { s.MaxRunners = 1 })
	w.queue(1)
	w.poll()
	i := w.have(1)[0]
	w.register(&i)
	i.Status.AtProvider.OnlineTime = new(metav1.NewTime(w.clock.Now()))
	w.must(w.kube.Status().Update(context.Background(), &i))
	looks := int(offlineTimeout / (30 * time.Second))
	for range looks {
		w.poll()
	}
	w.must(w.forgejo.SetFault(forgejo.Fault{Kind: forgejo.FaultUnavailable}))
	w.failedLook()
	w.forgejo.UnsetFaults("", forgejo.FaultUnavailable)
	for n := range looks + 1 {
		if w.have(1)[0].Spec.ForProvider.Drain {
			t.Fatalf("it is drained after %d looks", n)
		}
		w.poll()
	}
	if !w.have(1)[0].Spec.ForProvider.Drain {
		t.Error("it holds the slot that a job waits for")
	}
	w.reconcile()
	if o := w.written().Status.AtProvider; o.Available != 0 {
		t.Errorf("%d are available", o.Available)
	}
}

func TestADeregisteredRunnerIsReplaced(t *testing.T) {
	w := newWorld(t)
	w.queue(1)
	w.poll()
	i := w.have(1)[0]
	w.register(&i)
	w.poll()
	w.must(w.session().Client().Deregister(context.Background(), i.Status.AtProvider.Registration.ID))
	w.poll()
	w.have(2)
}

func TestSixFailedRunnersCauseABackoff(t *testing.T) {
	w := newWorld(t, func(s *steading.RunnerPoolSpec) { s.FailedJobsHistoryLimit = 0 })
	w.queue(1)
	var waits []time.Duration
	for n := range 6 {
		w.poll()
		var live *forgejov1.RunnerInstance
		for _, i := range w.instances() {
			if !hasResult(&i) {
				live = &i
			}
		}
		if live == nil {
			t.Fatalf("no runner is made for try %d", n)
		}
		w.judge(live, forgejov1.StartupTimeout)
		at := w.clock.Now()
		w.reconcile()
		w.tells("StartupTimeout")
		// Neither a restart nor deleted history loses any state.
		w.restart(w.kube)
		w.clock.Step(time.Second)
		w.poll()
		w.gone(live)
		if n := len(w.instances()); n != 0 {
			t.Fatalf("%d runners while it backs off", n)
		}
		r := w.written()
		if c := r.GetCondition(steading.ConditionRunnersMade); c.Reason != steading.ReasonBackingOff || r.GetCondition(xpv2.TypeReady).Status != corev1.ConditionTrue {
			t.Errorf("the conditions are %+v", r.Status.Conditions)
		}
		if c := r.GetCondition(steading.ConditionRunnersMade); !strings.Contains(c.Message, "most recently, runner "+live.Name+" failed with StartupTimeout") {
			t.Errorf("it does not say why the last one failed: %s", c.Message)
		}
		if len(r.Status.AtProvider.Reasons) != 1 || !strings.HasPrefix(r.Status.AtProvider.Reasons[0], "backing off until") {
			t.Errorf("the reasons are %v", r.Status.AtProvider.Reasons)
		}
		next := r.Status.AtProvider.NextTryTime
		waits = append(waits, next.Sub(at)/time.Second)
		w.clock.SetTime(next.Time)
	}
	if diff := cmp.Diff([]time.Duration{60, 120, 240, 480, 960, 960}, waits); diff != "" {
		t.Errorf("-want, +got seconds:\n%s", diff)
	}
	if o := w.get().Status; o.AtProvider.ConsecutiveFailures != 6 || o.Counted != 6 || len(o.AtProvider.Recent) != 6 {
		t.Errorf("%d failures, %d verdicts, %d recent", o.AtProvider.ConsecutiveFailures, o.Counted, len(o.AtProvider.Recent))
	}
	w.poll()
	i := w.have(1)[0]
	w.clock.Step(statusInterval)
	w.reconcile()
	if got := strings.Join(w.get().Status.AtProvider.Reasons, "\n"); !strings.Contains(got, "trying again") || !strings.Contains(got, "StartupTimeout") {
		t.Errorf("during the next attempt, the reasons are %q", got)
	}
	w.judge(&i, forgejov1.RunnerConsumed)
	w.reconcile()
	if o := w.get().Status.AtProvider; o.ConsecutiveFailures != 0 || o.NextTryTime != nil {
		t.Errorf("one got through, and there are %d failures, next try at %v", o.ConsecutiveFailures, o.NextTryTime)
	}
}

// TestAFailedBurstCausesTheSameDelayAsOneFailure checks that five runners that were created together and fail one by one cause the same
// delay as one runner, also across a restart.
func TestAFailedBurstCausesTheSameDelayAsOneFailure(t *testing.T) {
	w := newWorld(t)
	w.queue(5)
	w.poll()
	burst := w.have(5)
	w.judge(&burst[0], forgejov1.StartupTimeout)
	at := w.clock.Now()
	w.reconcile()
	for _, i := range burst[1:] {
		w.clock.Step(3 * time.Second)
		w.judge(&i, forgejov1.StartupTimeout)
		w.restart(w.kube)
		w.reconcile()
	}
	o := w.written().Status.AtProvider
	if o.ConsecutiveFailures != 1 || o.NextTryTime == nil || o.NextTryTime.Sub(at) != time.Minute {
		t.Fatalf("%d failures, and the next try is at %v, %v after the first", o.ConsecutiveFailures, o.NextTryTime, at)
	}
	w.clock.SetTime(o.NextTryTime.Time)
	w.poll()
	for _, i := range w.instances() {
		if !hasResult(&i) {
			w.judge(&i, forgejov1.StartupTimeout)
		}
	}
	at = w.clock.Now()
	w.reconcile()
	if o := w.written().Status.AtProvider; o.ConsecutiveFailures != 2 || o.NextTryTime == nil || o.NextTryTime.Sub(at) != 2*time.Minute {
		t.Errorf("the next burst fails too: %d failures, and the next try is at %v", o.ConsecutiveFailures, o.NextTryTime)
	}
}

// TestRunnersAreCreatedAfterTheBackoffWithoutANewPoll checks that missing runners are created as soon as the backoff expires, without a new
// poll.
func TestRunnersAreCreatedAfterTheBackoffWithoutANewPoll(t *testing.T) {
	w := newWorld(t)
	w.queue(1)
	w.poll()
	i := w.have(1)[0]
	w.judge(&i, forgejov1.RunnerExited)
	res := w.poll()
	if res.RequeueAfter <= 0 || res.RequeueAfter > 30*time.Second {
		t.Errorf("it is looked again after %s, and the next try is in 30 s", res.RequeueAfter)
	}
	w.have(1)
	w.clock.Step(res.RequeueAfter)
	w.reconcile()
	w.have(2)
}

// TestAStaleCacheDoesNotDropFinishedRunners checks that a reconcile with a stale cached pool does not drop runners that finished in the
// previous reconcile.
func TestAStaleCacheDoesNotDropFinishedRunners(t *testing.T) {
	w := newWorld(t)
	w.queue(3)
	stale := w.get()
	w.through(interceptor.Funcs{Get: func(ctx context.Context, c client.WithWatch, k client.ObjectKey, o client.Object, opts ...client.GetOption) error {
		if r, ok := o.(*forgejov1.Runner); ok {
			stale.DeepCopyInto(r)
			return nil
		}
		return c.Get(ctx, k, o, opts...)
	}})
	w.poll()
	for _, i := range w.have(3) {
		w.judge(&i, forgejov1.RunnerConsumed)
		w.reconcile()
	}
	if o := w.get().Status; o.Counted != 3 || len(o.AtProvider.Recent) != 3 {
		t.Errorf("of 3 runners that ended %d are counted and %d told", o.Counted, len(o.AtProvider.Recent))
	}
}

// TestAResultIsCountedOnceDespiteCrashes checks that a result is counted once, at whichever point the provider crashes.
func TestAResultIsCountedOnceDespiteCrashes(t *testing.T) {
	cases := map[string]struct {
		reason string
		broken func(w *world) interceptor.Funcs
	}{
		"StatusNotWritten": {reason: "it ends between the mark and the status", broken: func(*world) interceptor.Funcs {
			return interceptor.Funcs{SubResourceUpdate: func(context.Context, client.Client, string, client.Object, ...client.SubResourceUpdateOption) error {
				return errBroken
			}}
		}},
		"MarkNotWritten": {reason: "it ends before the mark", broken: func(*world) interceptor.Funcs {
			return interceptor.Funcs{Patch: func(context.Context, client.WithWatch, client.Object, client.Patch, ...client.PatchOption) error {
				return errBroken
			}}
		}},
		"StaleCache": {reason: "the cache shows the record without its mark", broken: func(w *world) interceptor.Funcs {
			old := w.instances()
			return interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, l client.ObjectList, opts ...client.ListOption) error {
				if of, ok := l.(*forgejov1.RunnerInstanceList); ok {
					for _, i := range old {
						of.Items = append(of.Items, *i.DeepCopy())
					}
					return nil
				}
				return c.List(ctx, l, opts...)
			}}
		}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.queue(1)
			w.poll()
			i := w.have(1)[0]
			w.judge(&i, forgejov1.RunnerExited)
			w.through(tc.broken(w))
			for range 3 {
				_, _ = w.r.Reconcile(context.Background(), reconcile.Request{NamespacedName: linux})
			}
			w.restart(w.kube)
			w.poll()
			if s := w.get().Status; s.AtProvider.ConsecutiveFailures != 1 || s.Counted != 1 {
				t.Errorf("%s: %d failures of %d verdicts", tc.reason, s.AtProvider.ConsecutiveFailures, s.Counted)
			}
		})
	}
}

func TestTheCauseThatPreventsNewRunnersIsReported(t *testing.T) {
	cases := map[string]struct {
		edit   func(*steading.RunnerPoolSpec)
		spoil  func(*world)
		want   xpv2.ConditionReason
		says   string
		ready  corev1.ConditionStatus
		reason string
	}{
		"Suspended": {edit: func(s *steading.RunnerPoolSpec) { s.Suspend = true }, want: steading.ReasonSuspended, says: "spec.suspend", ready: corev1.ConditionTrue},
		"Image":     {edit: func(s *steading.RunnerPoolSpec) { s.Pod.RunnerImage = "" }, want: steading.ReasonRunnerImageMissing, says: "spec.pod.runnerImage", ready: corev1.ConditionFalse},
		"Guard":     {spoil: func(w *world) { w.policies.err = errBroken }, want: steading.ReasonGuardRailsNotWritten, says: "broken", ready: corev1.ConditionFalse},
		"Refused":   {spoil: func(w *world) { w.policies.err = refusedNamespaceError{} }, want: steading.ReasonJobNamespaceRefused, says: "not for you", ready: corev1.ConditionFalse},
		"Template":  {spoil: func(w *world) { w.r.check = func(forgejov1.RunnerConfig, map[string]string) error { return errBroken } }, want: steading.ReasonTemplateRefused, says: "broken", ready: corev1.ConditionFalse},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			edit := tc.edit
			if edit == nil {
				edit = func(*steading.RunnerPoolSpec) {}
			}
			w := newWorld(t, edit)
			if tc.spoil != nil {
				tc.spoil(w)
			}
			w.queue(1)
			w.poll()
			w.have(0)
			r := w.written()
			if c := r.GetCondition(steading.ConditionRunnersMade); c.Status != corev1.ConditionFalse || c.Reason != tc.want || !strings.Contains(c.Message, tc.says) {
				t.Errorf("RunnersMade is %+v", c)
			}
			if c := r.GetCondition(xpv2.TypeReady); c.Status != tc.ready {
				t.Errorf("Ready is %+v", c)
			}
			if len(r.Status.AtProvider.Reasons) != 1 || !strings.Contains(r.Status.AtProvider.Reasons[0], "1 job waits") {
				t.Errorf("the reasons are %v", r.Status.AtProvider.Reasons)
			}
		})
	}
}

// TestAllProblemsAreReportedTogether checks that all problems are reported together, so that a user does not discover them one by one.
// While they persist, nothing is written.
func TestAllProblemsAreReportedTogether(t *testing.T) {
	refuseTemplate := func(w *world) {
		w.r.check = func(forgejov1.RunnerConfig, map[string]string) error { return refusedTemplateError{} }
	}
	cases := map[string]struct {
		edit    func(*steading.RunnerPoolSpec)
		spoil   func(*world)
		watched xpv2.ConditionReason
		want    xpv2.ConditionReason
		says    string
	}{
		"ServerAndNamespace": {
			spoil: func(w *world) {
				w.policies.err = refusedNamespaceError{}
				w.must(w.forgejo.SetFault(forgejo.Fault{Kind: forgejo.FaultUnavailable}))
			},
			watched: steading.ReasonServerUnreachable, want: steading.ReasonJobNamespaceRefused, says: "not for you",
		},
		"TokenAndTemplate": {
			spoil: func(w *world) {
				refuseTemplate(w)
				w.must(w.forgejo.SetFault(forgejo.Fault{Kind: forgejo.FaultUnauthorized}))
			},
			watched: steading.ReasonTokenRefused, want: steading.ReasonTemplateRefused, says: "spec.vm.template: unknown field",
		},
		"NamespaceAndTemplate": {
			spoil: func(w *world) {
				refuseTemplate(w)
				w.policies.err = refusedNamespaceError{}
			},
			watched: steading.ReasonPolled, want: steading.ReasonJobNamespaceRefused, says: "not for you; spec.vm.template: unknown field",
		},
		"KindsAndNamespace": {
			edit: func(s *steading.RunnerPoolSpec) {
				s.Pod, s.VM = nil, &steading.RunnerVM{CredentialsDisk: "forgejo-runner"}
			},
			spoil:   func(w *world) { w.policies.err = refusedNamespaceError{} },
			watched: steading.ReasonPolled, want: steading.ReasonKubeVirtMissing,
			says: "the cluster does not serve machines.example.com, which spec.vm needs: have an operator install KubeVirt, or use spec.pod; not for you",
		},
		"ImageAndNamespace": {
			edit:    func(s *steading.RunnerPoolSpec) { s.Pod.RunnerImage = "" },
			spoil:   func(w *world) { w.policies.err = refusedNamespaceError{} },
			watched: steading.ReasonPolled, want: steading.ReasonRunnerImageMissing,
			says: "no image is configured for the runner binary: set spec.pod.runnerImage, or ask the operator to set spec.runnerImage of the ClusterProviderConfig; not for you",
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			edit := tc.edit
			if edit == nil {
				edit = func(*steading.RunnerPoolSpec) {}
			}
			w := newWorld(t, edit)
			writes := 0
			w.through(interceptor.Funcs{SubResourceUpdate: func(ctx context.Context, c client.Client, sub string, o client.Object, opts ...client.SubResourceUpdateOption) error {
				writes++
				return c.SubResource(sub).Update(ctx, o, opts...)
			}})
			w.poll()
			tc.spoil(w)
			// Change the settings, since each generation is dry-run only once.
			w.edit(func(s *steading.RunnerPoolSpec) { s.MaxRunners++ })
			w.clock.Step(30 * time.Second)
			w.until("the look is over", func() bool { return w.session().Poll().Outcome == outcomeOf(tc.watched) })
			r := w.written()
			if c := r.GetCondition(steading.ConditionQueueWatched); c.Reason != tc.watched {
				t.Errorf("QueueWatched is %+v", c)
			}
			if c := r.GetCondition(steading.ConditionRunnersMade); c.Status != corev1.ConditionFalse || c.Reason != tc.want || c.Message != tc.says {
				t.Errorf("RunnersMade is %+v", c)
			}
			writes = 0
			for range 3 {
				w.written()
			}
			if writes > 0 {
				t.Errorf("%d writes though nothing changed", writes)
			}
		})
	}
}

// TestANewProblemIsReportedDuringAServerOutage checks that a new problem is reported during a server outage, and not only after it.
func TestANewProblemIsReportedDuringAServerOutage(t *testing.T) {
	w := newWorld(t)
	w.poll()
	w.must(w.forgejo.SetFault(forgejo.Fault{Kind: forgejo.FaultUnavailable}))
	w.failedLook()
	w.policies.err = refusedNamespaceError{}
	if c := w.written().GetCondition(steading.ConditionRunnersMade); c.Reason != steading.ReasonJobNamespaceRefused {
		t.Errorf("RunnersMade is %+v", c)
	}
}

// outcomeOf returns the poll outcome for a reason of QueueWatched.
func outcomeOf(r xpv2.ConditionReason) steading.PollOutcome {
	if r == steading.ReasonPolled {
		return steading.PollSucceeded
	}
	return steading.PollFailed
}

// TestATemplateIsNotValidatedAgainstAForbiddenNamespace checks that a template is not validated against a namespace that the pool may not
// use, since the namespace that it eventually gets may allow more.
func TestATemplateIsNotValidatedAgainstAForbiddenNamespace(t *testing.T) {
	w := newWorld(t)
	w.policies.err = refusedNamespaceError{}
	var labels map[string]string
	w.r.check = func(_ forgejov1.RunnerConfig, l map[string]string) error {
		labels = l
		return nil
	}
	w.poll()
	if diff := cmp.Diff(map[string]string{"pod-security.kubernetes.io/enforce": "privileged"}, labels); diff != "" {
		t.Errorf("labels: -want, +got:\n%s", diff)
	}
	w.policies.err = nil
	w.reconcile()
	if diff := cmp.Diff(map[string]string{names.LabelRunnersFor: "acme"}, labels); diff != "" {
		t.Errorf("it is given, labels: -want, +got:\n%s", diff)
	}
}

// TestAControlPlaneErrorThatPreventsPollingIsReported checks that the cause is reported when a control plane error prevents the provider
// from polling the server.
func TestAControlPlaneErrorThatPreventsPollingIsReported(t *testing.T) {
	w := newWorld(t)
	w.through(interceptor.Funcs{Apply: func(context.Context, client.WithWatch, runtime.ApplyConfiguration, ...client.ApplyOption) error {
		return errBroken
	}})
	if _, err := w.r.Reconcile(context.Background(), reconcile.Request{NamespacedName: linux}); err == nil {
		t.Fatal("no error")
	}
	for _, kind := range []xpv2.ConditionType{steading.ConditionQueueWatched, steading.ConditionRunnersMade} {
		if c := w.get().GetCondition(kind); c.Status != corev1.ConditionFalse || c.Reason != steading.ReasonPendingDecision || !strings.Contains(c.Message, "broken") {
			t.Errorf("%s is %+v", kind, c)
		}
	}
}

type refusedNamespaceError struct{}

func (refusedNamespaceError) Error() string                { return "not for you" }
func (refusedNamespaceError) Reason() xpv2.ConditionReason { return steading.ReasonJobNamespaceRefused }

type refusedTemplateError struct{}

func (refusedTemplateError) Error() string                { return "spec.vm.template: unknown field" }
func (refusedTemplateError) Reason() xpv2.ConditionReason { return steading.ReasonTemplateRefused }

// TestATemplateIsDryRunBeforeRunnersAreCreated checks that a template is dry-run until the API server accepts it, and not again until the
// settings change. A forbidden dry run is retried soon, since the permission may just have been granted.
func TestATemplateIsDryRunBeforeRunnersAreCreated(t *testing.T) {
	w := newWorld(t)
	w.queue(1)
	for _, tc := range []struct {
		err  error
		want xpv2.ConditionReason
	}{
		{errBroken, steading.ReasonGuardRailsNotWritten},
		{refusedTemplateError{}, steading.ReasonTemplateRefused},
	} {
		w.trial.err = tc.err
		after := w.poll().RequeueAfter
		w.have(0)
		if after > dryRunRetry {
			t.Errorf("it is tried again in %s", after)
		}
		before := w.policies.asked
		if c := w.written().GetCondition(steading.ConditionRunnersMade); c.Reason != tc.want || c.Message != tc.err.Error() {
			t.Errorf("RunnersMade is %+v", c)
		}
		if w.policies.asked == before {
			t.Error("it is tried again without a look at the guard rails, which may be what is missing")
		}
	}
	w.trial.err = nil
	w.reconcile()
	w.have(1)
	before := w.trial.tried
	w.poll()
	w.poll()
	if w.trial.tried != before {
		t.Error("what is taken is tried with each look")
	}
	w.edit(func(s *steading.RunnerPoolSpec) { s.MaxRunners = 20 })
	w.reconcile()
	if w.trial.tried != before+1 {
		t.Errorf("after an edit it is tried %d times", w.trial.tried-before)
	}
}

// TestTheOperatorsImageIsUsedOnceItIsSet checks that the operator's image is used as soon as it is set. The child is dry-run first, which
// was impossible without an image.
func TestTheOperatorsImageIsUsedOnceItIsSet(t *testing.T) {
	w := newWorld(t, func(s *steading.RunnerPoolSpec) { s.Pod.RunnerImage = "" })
	w.queue(1)
	w.poll()
	w.have(0)
	if w.trial.tried != 0 {
		t.Error("a runner without an image is tried")
	}
	config := &forgejov1.ClusterProviderConfig{}
	w.must(w.kube.Get(context.Background(), client.ObjectKey{Name: names.DefaultProviderConfig}, config))
	config.Spec.RunnerImage = "operator:1"
	w.must(w.kube.Update(context.Background(), config))
	w.reconcile()
	if image := w.have(1)[0].Spec.ForProvider.Config.Pod.RunnerImage; image != "operator:1" || w.trial.tried != 1 {
		t.Errorf("the image is %q, and it was tried %d times", image, w.trial.tried)
	}
}

func TestAnEditDrainsOnlyOutdatedRunners(t *testing.T) {
	w := newWorld(t)
	w.queue(1)
	w.poll()
	w.edit(func(s *steading.RunnerPoolSpec) { s.MaxRunners = 20 })
	w.reconcile()
	if w.have(1)[0].Spec.ForProvider.Drain {
		t.Error("another maximum drains it")
	}
	w.edit(func(s *steading.RunnerPoolSpec) { s.Pod.RunnerImage = "runner:13" })
	w.reconcile()
	if !w.have(1)[0].Spec.ForProvider.Drain {
		t.Error("another image does not drain it")
	}
	w.poll()
	w.have(2)
}

// TestAnEditTriggersAPoll checks that an edit triggers a poll, instead of waiting for the interval.
func TestAnEditTriggersAPoll(t *testing.T) {
	w := newWorld(t, func(s *steading.RunnerPoolSpec) { s.PollIntervalSeconds = 3600 })
	w.poll()
	w.edit(func(s *steading.RunnerPoolSpec) { s.MinRunners = 2 })
	w.reconcile()
	w.have(0)
	w.clock.Step(2 * time.Second)
	w.until("the server is looked at", func() bool {
		l, ok := w.session().Listing()
		return ok && l.Number > w.looked
	})
	w.reconcile()
	w.have(2)
}

func TestHistoryIsDeletedBeyondItsLimits(t *testing.T) {
	w := newWorld(t, func(s *steading.RunnerPoolSpec) { s.SuccessfulJobsHistoryLimit = 1 })
	w.queue(2)
	w.poll()
	for n, i := range w.have(2) {
		w.clock.Step(time.Duration(n+1) * time.Second)
		w.judge(&i, forgejov1.RunnerConsumed)
	}
	w.clock.Step(time.Second)
	w.poll()
	deleted := 0
	for _, i := range w.instances() {
		if i.DeletionTimestamp != nil {
			deleted++
		}
	}
	if deleted != 1 {
		t.Errorf("%d of 2 are deleted, at a limit of 1", deleted)
	}
}

// TestSweep checks that a sweep deletes the pool's objects that no RunnerInstance accounts for, and nothing else.
func TestSweep(t *testing.T) {
	w := newWorld(t)
	w.queue(1)
	w.poll()
	i := w.have(1)[0]
	w.register(&i)
	others := map[string]string{
		"a person's":          "runs on my laptop",
		"another pool's":      names.RegistrationMark("other", "acme-mac-00000001"),
		"this pool's, of old": names.RegistrationMark("xr", "acme-linux-00000000"),
	}
	for name, description := range others {
		_, err := w.session().Client().Register(context.Background(), name, description)
		w.must(err)
	}
	labels := func(runner, uid string) map[string]string {
		return map[string]string{names.LabelPool: "acme-linux", names.LabelRunner: runner, names.LabelComposite: uid}
	}
	for _, o := range []client.Object{
		&batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: "acme-ci", Name: "orphan", UID: "1", Labels: labels("acme-linux-00000000", "xr")}},
		&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "acme-ci", Name: "orphan", UID: "2", Labels: labels("acme-linux-00000000", "xr")}},
		&batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: "acme-ci", Name: "kept", UID: "3", Labels: labels(i.Name, "xr")}},
		&batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: "acme-ci", Name: "another", UID: "4", Labels: labels("acme-linux-00000000", "other")}},
	} {
		w.must(w.kube.Create(context.Background(), o))
	}
	w.clock.Step(sweepInterval)
	w.poll()
	var left []string
	for _, r := range w.forgejo.Registrations() {
		if r.Deleted.IsZero() {
			left = append(left, r.Name)
		}
	}
	slices.Sort(left)
	if want := []string{"a person's", i.Name, "another pool's"}; !slices.Equal(left, want) {
		t.Errorf("the registrations %q are left, want %q", left, want)
	}
	jobs, secrets := &batchv1.JobList{}, &corev1.SecretList{}
	w.must(w.kube.List(context.Background(), jobs, client.InNamespace("acme-ci")))
	w.must(w.kube.List(context.Background(), secrets, client.InNamespace("acme-ci")))
	var kept []string
	for _, j := range jobs.Items {
		kept = append(kept, j.Name)
	}
	slices.Sort(kept)
	if want := []string{"another", "kept"}; !slices.Equal(kept, want) || len(secrets.Items) != 0 {
		t.Errorf("the Jobs %q and %d Secrets are left, want only the Jobs %q", kept, len(secrets.Items), want)
	}
}

// TestAFailedSweepBlocksNothingElse checks that one failed sweep does not block the sweep of other registrations or of the job
// namespace, or the creation of runners.
func TestAFailedSweepBlocksNothingElse(t *testing.T) {
	w := newWorld(t)
	w.poll()
	for _, name := range []string{"acme-linux-00000001", "acme-linux-00000002"} {
		_, err := w.session().Client().Register(context.Background(), name, names.RegistrationMark("xr", name))
		w.must(err)
	}
	orphan := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "acme-ci", Name: "orphan", UID: "1", Labels: map[string]string{
		names.LabelPool: "acme-linux", names.LabelRunner: "acme-linux-00000001", names.LabelComposite: "xr",
	}}}
	w.must(w.kube.Create(context.Background(), orphan))
	w.queue(1)
	w.must(w.forgejo.SetFault(forgejo.Fault{Route: forgejo.RouteDeregister, Kind: forgejo.FaultUnavailable, Times: 1}))
	w.clock.Step(sweepInterval)
	w.looks()
	if _, err := w.r.Reconcile(context.Background(), reconcile.Request{NamespacedName: linux}); err == nil || !strings.Contains(err.Error(), "cannot delete the orphaned registration of runner acme-linux-00000001") {
		t.Errorf("error %v", err)
	}
	var left []string
	for _, r := range w.forgejo.Registrations() {
		if r.Deleted.IsZero() {
			left = append(left, r.Name)
		}
	}
	if diff := cmp.Diff([]string{"acme-linux-00000001"}, left); diff != "" {
		t.Errorf("registrations: -want, +got:\n%s", diff)
	}
	if err := w.kube.Get(context.Background(), client.ObjectKeyFromObject(orphan), orphan); !kerrors.IsNotFound(err) {
		t.Errorf("the Secret is left: %v", err)
	}
	w.have(1)
	r := w.get()
	if c := r.GetCondition(xpv2.TypeSynced); c.Status != corev1.ConditionFalse || !strings.Contains(c.Message, "cannot delete the orphaned") {
		t.Errorf("Synced is %+v", c)
	}
	made := r.GetCondition(steading.ConditionRunnersMade)
	if made.Status != corev1.ConditionTrue || !strings.Contains(made.Message, "cannot delete the orphaned") || r.GetCondition(xpv2.TypeReady).Status != corev1.ConditionTrue {
		t.Errorf("the conditions are %+v", r.Status.Conditions)
	}
	w.reconcile() // The failed sweep is retried.
	for _, r := range w.forgejo.Registrations() {
		if r.Deleted.IsZero() {
			t.Errorf("the registration %s is left", r.Name)
		}
	}
}

// TestAFormerNamespaceIsSwept checks that a former namespace is swept until none of the pool's objects are left, also across a restart.
func TestAFormerNamespaceIsSwept(t *testing.T) {
	w := newWorld(t)
	w.poll()
	w.edit(func(s *steading.RunnerPoolSpec) { s.JobNamespace = "acme-new" })
	w.must(w.kube.Create(context.Background(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "acme-new", Labels: map[string]string{names.LabelRunnersFor: "acme"}}}))
	w.reconcile()
	if diff := cmp.Diff([]string{"acme-ci", "acme-new"}, w.get().Status.Namespaces); diff != "" {
		t.Errorf("namespaces: -want, +got:\n%s", diff)
	}
	w.restart(w.kube)
	w.poll() // The former namespace is swept for the first time.
	left := func(uid string) *corev1.Secret {
		return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "acme-ci", Name: "orphan-" + uid, UID: "1", Labels: map[string]string{
			names.LabelPool: "acme-linux", names.LabelRunner: "acme-linux-00000000", names.LabelComposite: uid,
		}}}
	}
	if all := w.get().Status.Namespaces; len(all) != 1 {
		t.Fatalf("nothing is left in acme-ci, and the namespaces are %v", all)
	}

	w.edit(func(s *steading.RunnerPoolSpec) { s.JobNamespace = "acme-ci" })
	w.reconcile()
	w.edit(func(s *steading.RunnerPoolSpec) { s.JobNamespace = "acme-new" })
	w.must(w.kube.Create(context.Background(), left("xr")))
	w.must(w.kube.Create(context.Background(), left("other")))
	w.reconcile()
	for n, want := range [][]string{{"acme-ci", "acme-new"}, {"acme-new"}} {
		w.clock.Step(sweepInterval)
		w.reconcile()
		w.written()
		if diff := cmp.Diff(want, w.get().Status.Namespaces); diff != "" {
			t.Errorf("after sweep %d: -want, +got:\n%s", n+1, diff)
		}
	}
	secrets := &corev1.SecretList{}
	w.must(w.kube.List(context.Background(), secrets, client.InNamespace("acme-ci")))
	if len(secrets.Items) != 1 || secrets.Items[0].Name != "orphan-other" {
		t.Errorf("%d Secrets are left", len(secrets.Items))
	}
}

func TestADeletedTokenStopsOnlyNewRunners(t *testing.T) {
	w := newWorld(t)
	w.queue(1)
	w.poll()
	w.must(w.kube.Delete(context.Background(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "forgejo-pat"}}))
	w.r.memories.of(linux).token.Store(true) // Simulate the watch event.
	w.queue(1)
	w.poll()
	w.have(1)
	if c := w.get().GetCondition(steading.ConditionQueueWatched); c.Reason != steading.ReasonTokenMissing {
		t.Errorf("QueueWatched is %+v", c)
	}
	if p := w.written().Status.AtProvider.LastPoll; p == nil || p.Outcome != steading.PollSucceeded || p.Message != "" {
		t.Errorf("the last look, by the token that was there, succeeded, and it is told as %+v", p)
	}
	if w.session().Poll().Outcome != steading.PollSucceeded {
		t.Error("what becomes of the runners that are out is not watched any more")
	}
}

// TestANewTokenCancelsTheBackoff checks that a new token cancels the backoff if runners could not be created, since the old token
// may have been the cause. The backoff continues for failures that a token cannot fix, and if the Secret still has the same token.
func TestANewTokenCancelsTheBackoff(t *testing.T) {
	cases := map[string]struct {
		reason forgejov1.RunnerReason
		same   bool
		want   bool
	}{
		"Refused":    {reason: forgejov1.CreateFailed, want: true},
		"NotStarted": {reason: forgejov1.StartupTimeout},
		"SameToken":  {reason: forgejov1.CreateFailed, same: true},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			waits := w.backOff(tc.reason)
			if !tc.same {
				w.replaceToken()
				w.looked = 0
			}
			w.r.memories.of(linux).token.Store(true) // Simulate the watch event.
			w.poll()
			if made := len(w.instances()) == 2; made != tc.want {
				t.Errorf("another runner is made: %t, want %t", made, tc.want)
			}
			if o := w.get().Status.AtProvider; o.ConsecutiveFailures != 1 || (o.NextTryTime == nil) != tc.want {
				t.Errorf("%d failures, and the next try is at %v", o.ConsecutiveFailures, o.NextTryTime)
			}
			// The cache returns the previous status.
			stale := w.get()
			stale.Status = waits.Status
			w.must(w.kube.Status().Update(context.Background(), stale))
			if gated := w.written().GetCondition(steading.ConditionRunnersMade).Reason == steading.ReasonBackingOff; gated == tc.want {
				t.Errorf("it backs off: %t", gated)
			}
		})
	}
}

// backOff puts the pool into backoff by failing the runner of its only job with the reason. It returns the waiting pool.
func (w *world) backOff(reason forgejov1.RunnerReason) *forgejov1.Runner {
	w.t.Helper()
	w.queue(1)
	w.poll()
	i := w.have(1)[0]
	w.judge(&i, reason)
	w.reconcile()
	waits := w.written()
	w.have(1)
	if waits.Status.AtProvider.NextTryTime == nil {
		w.t.Fatal("it does not back off")
	}
	return waits
}

// TestAChangedRunnerConfigCancelsTheBackoff checks that a user who corrects an image does not have to wait up to sixteen minutes for the
// result. Settings that do not affect runners do not cancel the backoff.
func TestAChangedRunnerConfigCancelsTheBackoff(t *testing.T) {
	cases := map[string]struct {
		edit func(*steading.RunnerPoolSpec)
		want bool
	}{
		"Image":   {edit: func(s *steading.RunnerPoolSpec) { s.Pod.RunnerImage = "runner:13" }, want: true},
		"Maximum": {edit: func(s *steading.RunnerPoolSpec) { s.MaxRunners = 20 }},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			waits := w.backOff(forgejov1.StartupTimeout)
			w.edit(tc.edit)
			w.poll()
			if made := len(w.instances()) == 2; made != tc.want {
				t.Errorf("another runner is made: %t, want %t", made, tc.want)
			}
			// The cache returns the previous status.
			stale := w.get()
			stale.Status = waits.Status
			w.must(w.kube.Status().Update(context.Background(), stale))
			o := w.written().Status.AtProvider
			if o.ConsecutiveFailures != 1 || (o.NextTryTime == nil) != tc.want {
				t.Errorf("%d failures, and the next try is at %v", o.ConsecutiveFailures, o.NextTryTime)
			}
		})
	}
}

func TestAPoolIsDeletedAfterItsRunners(t *testing.T) {
	w := newWorld(t)
	w.queue(2)
	w.poll()
	w.have(2)
	w.must(w.kube.Delete(context.Background(), w.get()))
	w.reconcile()
	for _, i := range w.have(2) {
		if i.DeletionTimestamp == nil {
			t.Errorf("%s is not deleted", i.Name)
		}
	}
	if len(w.policies.released) > 0 || w.isGone() {
		t.Fatal("it goes before its runners")
	}
	if c := w.get().GetCondition(xpv2.TypeReady); c.Reason != xpv2.ReasonDeleting || !strings.Contains(c.Message, "waiting for the runners") {
		t.Errorf("Ready is %+v", c)
	}
	for _, i := range w.instances() {
		w.gone(&i)
	}
	w.reconcile()
	if !w.isGone() || len(w.policies.released) != 1 {
		t.Errorf("gone: %t, released: %v", w.isGone(), w.policies.released)
	}
	if len(w.r.memories.all) != 0 {
		t.Error("it is remembered")
	}
}

// TestAPoolCanBeDeletedWithoutItsServer checks that a pool can be deleted without its server, its token or its job namespace (ARC#4655,
// #4484).
func TestAPoolCanBeDeletedWithoutItsServer(t *testing.T) {
	w := newWorld(t)
	w.poll()
	w.must(w.forgejo.SetFault(forgejo.Fault{Kind: forgejo.FaultUnavailable}))
	w.must(w.kube.Delete(context.Background(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "forgejo-pat"}}))
	w.must(w.kube.Delete(context.Background(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "acme-ci"}}))
	w.restart(w.kube)
	w.must(w.kube.Delete(context.Background(), w.get()))
	w.reconcile()
	if !w.isGone() {
		t.Error("it does not go")
	}
}

func TestASlowPoolDeletionReportsItsBlocker(t *testing.T) {
	w := newWorld(t)
	w.queue(1)
	w.poll()
	claim := &steading.RunnerPool{}
	key := client.ObjectKey{Namespace: "tenant-acme", Name: "linux"}
	w.must(w.kube.Get(context.Background(), key, claim))
	claim.Finalizers = []string{"x"}
	w.must(w.kube.Update(context.Background(), claim))
	w.must(w.kube.Delete(context.Background(), claim))
	w.must(w.kube.Delete(context.Background(), w.get()))
	phase := func() steading.RunnerPoolPhase {
		w.must(w.kube.Get(context.Background(), key, claim))
		return claim.Status.Phase
	}
	w.clock.SetTime(w.get().DeletionTimestamp.Time)
	w.reconcile()
	if phase() != steading.RunnerPoolDeleting {
		t.Errorf("the phase is %s", phase())
	}
	w.clock.Step(deletionTimeout)
	w.reconcile()
	if phase() != steading.RunnerPoolDeletionBlocked || !strings.Contains(claim.Status.Message, w.instances()[0].Name) {
		t.Errorf("the phase is %s: %s", phase(), claim.Status.Message)
	}
}

func TestAnUnchangedStatusIsRarelyWritten(t *testing.T) {
	w := newWorld(t)
	writes := 0
	w.through(interceptor.Funcs{SubResourceUpdate: func(ctx context.Context, c client.Client, sub string, o client.Object, opts ...client.SubResourceUpdateOption) error {
		writes++
		return c.SubResource(sub).Update(ctx, o, opts...)
	}})
	w.queue(3)
	w.poll()
	writes = 0
	for _, i := range w.have(3) {
		w.register(&i)
		w.reconcile()
	}
	if writes > 0 {
		t.Errorf("%d writes within two seconds", writes)
	}
	w.clock.Step(statusInterval)
	if res := w.reconcile(); writes != 1 || res.RequeueAfter < time.Minute {
		t.Errorf("%d writes, and the next pass in %s", writes, res.RequeueAfter)
	}
	w.clock.Step(statusInterval)
	w.reconcile()
	if writes != 1 {
		t.Errorf("%d writes though nothing changed", writes)
	}
}

// TestTheStatusIsWrittenDespiteAConcurrentChange changes the pool between the reconcile's read and its write, as a new composition does.
func TestTheStatusIsWrittenDespiteAConcurrentChange(t *testing.T) {
	w := newWorld(t)
	changes := 0
	w.through(interceptor.Funcs{SubResourceUpdate: func(ctx context.Context, c client.Client, sub string, o client.Object, opts ...client.SubResourceUpdateOption) error {
		if r, ok := o.(*forgejov1.Runner); ok && changes == 0 {
			changes++
			changed := &forgejov1.Runner{}
			w.must(c.Get(ctx, client.ObjectKeyFromObject(r), changed))
			changed.Labels = map[string]string{"composed": "anew"}
			w.must(c.Update(ctx, changed))
		}
		return c.SubResource(sub).Update(ctx, o, opts...)
	}})
	w.queue(1)
	w.poll()
	if changes != 1 {
		t.Fatalf("the pool was changed %d times", changes)
	}
	if r := w.get(); r.GetCondition(xpv2.TypeSynced).Status != corev1.ConditionTrue || r.Status.AtProvider.LastPoll == nil || r.Labels["composed"] != "anew" {
		t.Errorf("labels %v, status %+v", r.Labels, r.Status)
	}
}

func TestAFailedCreateIsRetriedAfterTheNextPoll(t *testing.T) {
	w := newWorld(t)
	broken := true
	w.through(interceptor.Funcs{Create: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
		if _, ok := o.(*forgejov1.RunnerInstance); ok && broken {
			return errBroken
		}
		return c.Create(ctx, o, opts...)
	}})
	w.poll()
	w.queue(2)
	w.looks()
	if _, err := w.r.Reconcile(context.Background(), reconcile.Request{NamespacedName: linux}); err == nil || !strings.Contains(err.Error(), "2 of 2 runners") {
		t.Fatalf("error %v", err)
	}
	if c := w.get().GetCondition(xpv2.TypeSynced); c.Status != corev1.ConditionFalse {
		t.Errorf("Synced is %+v", c)
	}
	broken = false
	w.poll()
	w.have(2)
}
