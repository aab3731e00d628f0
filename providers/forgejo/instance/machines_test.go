package instance

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/metadata/fake"
	"k8s.io/client-go/util/workqueue"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/forgejo/runnerobjects"
)

// boots configures the runner to run in a virtual machine.
func boots(mg *v1alpha1.RunnerInstance) {
	mg.Spec.ForProvider.Config.Pod = nil
	mg.Spec.ForProvider.Config.VM = &steading.RunnerVM{CredentialsDisk: "forgejo-runner", Template: runtime.RawExtension{
		Raw: []byte(`{"spec":{"template":{"spec":{"domain":{"devices":{}},"volumes":[{"name":"root","containerDisk":{"image":"openbsd"}}]}}}}`),
	}}
}

func (w *world) vm() *kubevirtv1.VirtualMachine {
	w.t.Helper()
	return read[kubevirtv1.VirtualMachine](w, inJob)
}

// guest sets the phase of the guest.
func (w *world) guest(p kubevirtv1.VirtualMachineInstancePhase) {
	w.vmi = &kubevirtv1.VirtualMachineInstance{ObjectMeta: metav1.ObjectMeta{Namespace: inJob.Namespace, Name: inJob.Name, UID: "vmi-1"}}
	w.vmi.Status.Phase = p
	w.vmi.Status.PhaseTransitionTimestamps = []kubevirtv1.VirtualMachineInstancePhaseTransitionTimestamp{{Phase: p, PhaseTransitionTimestamp: metav1.NewTime(w.clock.Now())}}
	must(w.t, client.IgnoreAlreadyExists(w.Create(w.t.Context(), w.launcher())))
}

func (w *world) launcher() *corev1.Pod {
	return &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
		Namespace: inJob.Namespace, Name: "virt-launcher", Labels: map[string]string{names.LabelRunner: name},
		OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(w.vmi, kubevirtv1.VirtualMachineInstanceGroupVersionKind)},
	}}
}

// TestAMachineIsConsumedAndHalted checks that a guest that keeps running after its job is stopped, and that the machine is kept as history.
func TestAMachineIsConsumedAndHalted(t *testing.T) {
	w := newWorld(t)
	w.runner(boots)
	w.converge()
	var keys []string
	for k := range w.secret().Data {
		keys = append(keys, k)
	}
	slices.Sort(keys)
	if diff := cmp.Diff([]string{"config.yml", "label", "token", "url", "uuid"}, keys); diff != "" {
		t.Errorf("files of the CDROM: -want, +got:\n%s", diff)
	}
	w.guest(kubevirtv1.Running)
	w.connect()
	w.later(time.Second)
	st := w.status()
	if st.Child == nil || st.Child.Kind != "VirtualMachine" || st.Child.UID != w.vm().UID || st.StartTime == nil || st.State != v1alpha1.StateIdle {
		t.Fatalf("%+v", st)
	}
	task := w.take()
	w.later(time.Second)
	w.report(task, "RESULT_SUCCESS")
	w.later(time.Second)
	w.later(exit)
	if st := w.status(); st.Reason != v1alpha1.RunnerConsumed || st.Released {
		t.Fatalf("%+v", st)
	}
	w.later(grace)
	if s := w.vm().Spec.RunStrategy; s == nil || *s != kubevirtv1.RunStrategyHalted || w.status().Released {
		t.Errorf("it is not being stopped: %v", s)
	}
	w.vmi = nil
	w.converge()
	if !w.status().Released || w.vm() == nil {
		t.Errorf("it has stopped: %+v", w.status())
	}
}

// TestAMachineThatFinishedStaysOff checks that a finished machine does not restart. With the run strategy Once, KubeVirt would restart it
// if its instance were deleted. The instance is kept, since it holds the log.
func TestAMachineThatFinishedStaysOff(t *testing.T) {
	w := newWorld(t)
	w.runner(boots)
	w.converge()
	w.guest(kubevirtv1.Running)
	w.connect()
	w.later(time.Second)
	w.report(w.take(), "RESULT_SUCCESS")
	w.guest(kubevirtv1.Succeeded)
	w.later(time.Second)
	if s := w.vm().Spec.RunStrategy; s == nil || *s != kubevirtv1.RunStrategyManual || w.status().Released {
		t.Errorf("its run strategy is %v, and its runner %+v", s, w.status())
	}
	w.converge()
	if st := w.status(); st.Reason != v1alpha1.RunnerConsumed || !st.Released {
		t.Errorf("%+v", st)
	}
}

// TestACrashedGuestCountsAsRunnerExited covers both a failed and a vanished instance.
func TestACrashedGuestCountsAsRunnerExited(t *testing.T) {
	for name, crash := range map[string]func(*world){
		"Failed":   func(w *world) { w.guest(kubevirtv1.Failed) },
		"Vanished": func(w *world) { w.vmi = nil },
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.runner(boots)
			w.converge()
			w.guest(kubevirtv1.Running)
			w.connect()
			w.later(time.Second)
			crash(w)
			w.converge()
			w.later(grace)
			w.converge()
			if st := w.status(); st.Reason != v1alpha1.RunnerExited || !st.Released {
				t.Errorf("%+v", st)
			}
		})
	}
}

// TestARestartedMachineDoesNotCountAsTheRunner checks that a restarted machine does not count as the runner, regardless of its node's
// clock, because the credential has already been used.
func TestARestartedMachineDoesNotCountAsTheRunner(t *testing.T) {
	for name, ahead := range map[string]time.Duration{"ClockBehind": -5 * time.Minute, "ClockAhead": 5 * time.Minute} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.runner(boots)
			w.converge()
			w.guest(kubevirtv1.Running)
			w.vmi.CreationTimestamp = metav1.NewTime(w.clock.Now())
			w.vmi.Status.PhaseTransitionTimestamps[0].PhaseTransitionTimestamp = metav1.NewTime(w.clock.Now().Add(ahead))
			w.connect()
			w.later(time.Minute)
			if st := w.status(); st.Reason != "" {
				t.Fatalf("it runs, and is judged %s", st.Reason)
			}
			w.vmi.UID, w.vmi.CreationTimestamp = "vmi-2", metav1.NewTime(w.clock.Now())
			w.converge()
			if st := w.status(); st.Reason != v1alpha1.RunnerExited || !strings.HasSuffix(st.Message, "was deleted and recreated") {
				t.Errorf("judged %q: %s", st.Reason, st.Message)
			}
		})
	}
}

func TestAMachineWhoseLauncherIsRemovedCountsAsEvicted(t *testing.T) {
	for want, remove := range map[string]func(*world){
		"pod was deleted": func(w *world) { must(w.t, w.Delete(w.t.Context(), w.launcher())) },
		"pod was evicted: drained": func(w *world) {
			p := read[corev1.Pod](w, client.ObjectKeyFromObject(w.launcher()))
			p.Status.Conditions = []corev1.PodCondition{{Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue, Message: "drained"}}
			must(w.t, w.Status().Update(w.t.Context(), p))
		},
	} {
		for _, reports := range []bool{true, false} {
			w := newWorld(t)
			w.runner(boots)
			w.converge()
			w.guest(kubevirtv1.Running)
			w.connect()
			task := w.take()
			w.later(time.Second)
			w.guest(kubevirtv1.Succeeded)
			remove(w)
			if reports {
				w.report(task, "RESULT_FAILURE")
			}
			w.later(time.Second)
			w.later(grace)
			if st := w.status(); st.Reason != v1alpha1.RunnerEvicted || !strings.HasSuffix(st.Message, want) {
				t.Errorf("reports %t: got %s: %s, want %q", reports, st.Reason, st.Message, want)
			}
		}
	}
}

func TestADeniedMachineFailsBeforeTheStartupTimeout(t *testing.T) {
	for message, want := range map[string]v1alpha1.RunnerReason{
		`admission webhook "kubevirt.io" denied the request: no memory requested`:    v1alpha1.CreateFailed,
		`ValidatingAdmissionPolicy 'a' with binding 'a' denied request: too large`:   v1alpha1.CreateFailed,
		`User default has insufficient permissions in clone source namespace images`: v1alpha1.CreateFailed,
		`failed calling webhook "kubevirt.io": connection refused`:                   "",
	} {
		w := newWorld(t)
		w.runner(boots)
		w.converge()
		vm := w.vm()
		vm.Status.Conditions = []kubevirtv1.VirtualMachineCondition{{Type: kubevirtv1.VirtualMachineFailure, Status: corev1.ConditionTrue, Message: message}}
		must(t, w.Update(t.Context(), vm))
		w.later(time.Second)
		w.later(grace)
		w.converge()
		if st := w.status(); st.Reason != want || !strings.Contains(st.Message, message) || st.Released != (want != "") {
			t.Errorf("%s: got %+v, want the reason %q", message, st, want)
		}
	}
}

// TestWithoutKubeVirt checks that a machine cannot be created without KubeVirt, and that a runner can still be deleted after KubeVirt is
// removed.
func TestWithoutKubeVirt(t *testing.T) {
	w := newWorld(t)
	w.unserved = true
	w.runner(boots)
	w.converge()
	if st := w.status(); st.Reason != v1alpha1.CreateFailed || !strings.Contains(st.Message, `no matches for kind "VirtualMachine"`) || !st.Released || len(w.registrations()) > 0 {
		t.Errorf("%+v, registered %v", st, w.registrations())
	}

	w = newWorld(t)
	w.runner(boots)
	w.converge()
	w.unserved = true
	w.delete()
	w.converge()
	if w.record() != nil || len(w.registrations()) > 0 || w.secret() != nil {
		t.Errorf("left: %v, %v, %v", w.record(), w.registrations(), w.secret())
	}
}

// TestMachinesAreWatchedOnceTheyAreServed checks that the watch starts without a restart of the provider.
func TestMachinesAreWatchedOnceTheyAreServed(t *testing.T) {
	s := fake.NewTestScheme()
	must(t, metav1.AddMetaToScheme(s))
	c := fake.NewSimpleMetadataClient(s)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	m := newMachines(c)
	q := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[reconcile.Request]())
	must(t, m.trigger.Start(ctx, q))
	go func() { _ = m.Start(ctx) }()

	machine := runnerobjects.VirtualMachine.GroupVersion().WithResource("virtualmachines")
	for _, round := range []string{"a", "b"} {
		// Add the VirtualMachine before its CRD, because the fake client drops events between a list and the following watch.
		add(t, c, machine, "VirtualMachine", "acme-ci", round, map[string]string{names.LabelManagedBy: names.ManagedBy, names.LabelRunner: round})
		add(t, c, definitionsResource, "CustomResourceDefinition", "", "virtualmachines.kubevirt.io", nil)
		want := reconcile.Request{}
		want.Namespace, want.Name = names.SystemNamespace, round
		err := wait.PollUntilContextTimeout(ctx, 5*time.Millisecond, 2*time.Minute, true, func(context.Context) (bool, error) {
			for q.Len() > 0 {
				r, _ := q.Get()
				q.Done(r)
				if r == want {
					return true, nil
				}
			}
			return false, nil
		})
		if err != nil {
			t.Fatalf("round %s: nobody was woken", round)
		}
		must(t, c.Resource(definitionsResource).Delete(ctx, "virtualmachines.kubevirt.io", metav1.DeleteOptions{}))
		err = wait.PollUntilContextTimeout(ctx, 5*time.Millisecond, 2*time.Minute, true, func(context.Context) (bool, error) {
			m.mu.Lock()
			defer m.mu.Unlock()
			return len(m.watches) == 0, nil
		})
		if err != nil {
			t.Fatalf("round %s: what is not served any more is watched", round)
		}
	}
}

// add creates an object in the fake client.
func add(t *testing.T, c *fake.FakeMetadataClient, r schema.GroupVersionResource, kind, namespace, n string, labels map[string]string) {
	t.Helper()
	o := &metav1.PartialObjectMetadata{
		TypeMeta:   metav1.TypeMeta{APIVersion: r.GroupVersion().String(), Kind: kind},
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: n, Labels: labels},
	}
	must(t, c.Tracker().Create(r, o, namespace))
}
