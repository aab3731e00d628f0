package task

import (
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/datastores"
	"github.com/steading-dev/steading/test/fakes/apiserver"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

var filesStore = v1alpha1.StoreReference{Component: names.RuntimeContainer, Name: "files", Kind: datastores.Volume}

// sizedWorld returns an environment with the given CPU, whose runtime uses one CPU. It has a home of 1Gi, a further volume of 3Gi, and no
// active CronJob.
func sizedWorld(t *testing.T, cpu, purpose string) *world {
	t.Helper()
	w := newWorld(t, &lostwrites.Line{})
	w.boundary.Spec.ForProvider.Caps.CPU = resource.MustParse(cpu)
	w.must(w.api.Update(t.Context(), w.boundary))
	pod := w.node.pods[runtimePod]
	pod.Spec.Containers[0].Resources.Limits = corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1")}
	w.must(w.api.Update(t.Context(), pod))
	home := get(w, &corev1.PersistentVolumeClaim{ObjectMeta: inEnvironment("acme-devops-home")})
	home.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}
	w.must(w.api.Update(t.Context(), home))
	files := &corev1.PersistentVolumeClaim{ObjectMeta: inEnvironment("acme-devops-files")}
	files.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("3Gi")}
	w.must(w.api.Create(t.Context(), files))
	w.suspendVacuum(true)
	w.list(purpose)
	w.ask(func(p *v1alpha1.TaskParameters) { p.Prepared = purpose == aBackup })
	return w
}

func (w *world) suspendVacuum(suspend bool) {
	w.Helper()
	c := get(w, &batchv1.CronJob{ObjectMeta: inEnvironment("vacuum")})
	c.Spec.Suspend = &suspend
	w.must(w.api.Update(w.Context(), c))
}

// cpuOf returns the CPU limit of a step's Job.
func (w *world) cpuOf(id string) string {
	w.Helper()
	return get(w, &batchv1.Job{ObjectMeta: inEnvironment(names.Step("acme", id))}).Spec.Template.Spec.Containers[0].Resources.Limits.Cpu().String()
}

func TestAStepBorrowsOnlyUnusedCPU(t *testing.T) {
	for name, tc := range map[string]struct {
		size, purpose string
		hold          *v1alpha1.Hold
		prepare       func(*world)
		want          string
	}{
		"the pods use all CPU":            {size: "1", purpose: aBackup, want: "1"},
		"the pods use more than the size": {size: "500m", purpose: aBackup, want: "1"},
		"some CPU is unused":              {size: "2500m", purpose: aBackup, want: "2500m"},
		"much CPU is unused":              {size: "16", purpose: aBackup, want: "4"},
		"a restore has stopped the pods":  {size: "1", purpose: aRestore, hold: hold(), want: "2"},
		"a restore has no hold":           {size: "4", purpose: aRestore, want: "1"},
		"a backup has stopped the pods":   {size: "4", purpose: aBackup, hold: hold(), want: "1"},
		"a backup of a stopped environment": {size: "1", purpose: aBackup, hold: hold(), want: "2", prepare: func(w *world) {
			w.seen().Inventory.Power = steading.PowerStopped
			w.must(w.api.Status().Update(w.Context(), w.task))
		}},
		"the step only prepares the backup": {size: "4", purpose: aBackup, want: "1", prepare: func(w *world) {
			w.ask(func(p *v1alpha1.TaskParameters) { p.Prepared = false })
		}},
		"a CronJob may start": {size: "4", purpose: aBackup, want: "1", prepare: func(w *world) { w.suspendVacuum(false) }},
		"a pod is missing": {size: "4", purpose: aBackup, want: "1", prepare: func(w *world) {
			w.must(w.api.Create(w.Context(), &appsv1.Deployment{ObjectMeta: inEnvironment("web")}))
		}},
		"the cluster injects sidecars": {size: "4", purpose: aBackup, want: "1", prepare: func(w *world) {
			w.boundary.Status.Sidecars = &v1alpha1.Sidecars{}
			w.must(w.api.Update(w.Context(), w.boundary))
		}},
	} {
		t.Run(name, func(t *testing.T) {
			w := sizedWorld(t, tc.size, tc.purpose)
			if tc.prepare != nil {
				tc.prepare(w)
			}
			w.start("home", homeStore, tc.hold)
			if got := w.cpuOf("home"); got != tc.want {
				t.Errorf("the pod has %s CPU, want %s", got, tc.want)
			}
		})
	}
}

func TestConcurrentStepsShareTheUnusedCPUByCapacity(t *testing.T) {
	w := sizedWorld(t, "3", aBackup)
	w.ask(func(p *v1alpha1.TaskParameters) {
		p.Step, p.Beside = w.order("home", homeStore), []v1alpha1.Step{*w.order("files", filesStore)}
	})
	w.awaitReport("files")
	if home, files := w.cpuOf("home"), w.cpuOf("files"); home != "1500m" || files != "2500m" {
		t.Errorf("the pods have %s and %s CPU", home, files)
	}
	w.finish("home")
	w.start("next", filesStore, nil)
	if next := w.cpuOf("next"); next != "1500m" {
		t.Errorf("the next pod has %s CPU, want only the share of the finished step", next)
	}
}

func TestConcurrentStepsWaitBrieflyForTheirQuota(t *testing.T) {
	for hard, wantJobs := range map[string]int{"4": 0, "5": 2} {
		w := sizedWorld(t, "3", aBackup)
		quota := &corev1.ResourceQuota{ObjectMeta: inEnvironment(names.Quota)}
		quota.Status.Hard = corev1.ResourceList{corev1.ResourceLimitsCPU: resource.MustParse(hard)}
		w.must(w.api.Create(t.Context(), quota))
		w.ask(func(p *v1alpha1.TaskParameters) {
			p.Step, p.Beside = w.order("home", homeStore), []v1alpha1.Step{*w.order("files", filesStore)}
		})
		w.reconcile()
		w.reconcile()
		if w.node.jobs != wantJobs {
			t.Errorf("with a quota of %s CPUs, %d Jobs were created, want %d", hard, w.node.jobs, wantJobs)
		}
		w.awaitReport("files")
	}
}

func TestARejectedStepStartsAgainWithItsOwnCPU(t *testing.T) {
	w := sizedWorld(t, "4", aBackup)
	w.node.jobs++ // The first Job gets no pod.
	w.ask(func(p *v1alpha1.TaskParameters) { p.Step = w.order("home", homeStore) })
	w.until("created", func() bool { return len(apiserver.Created[*batchv1.Job](w.api)) == 1 })
	w.must(w.api.Create(t.Context(), &corev1.Event{ObjectMeta: inEnvironment("rejection"), Reason: "FailedCreate", Message: "exceeded quota"}))
	w.until("running", func() bool {
		if message := w.task.GetCondition(xpv2.TypeReady).Message; strings.Contains(message, "quota") {
			t.Errorf("the Boundary would count the borrowed CPU as a sidecar: %s", message)
		}
		return w.seen().Step.Report != ""
	})
	if got := w.cpuOf("home"); got != "1" || w.seen().Ended != nil {
		t.Errorf("the pod has %s CPU, and the Task has ended with %+v", got, w.seen().Ended)
	}
}

func TestADatabaseStartsAfterAStepHasReleasedItsCPU(t *testing.T) {
	w := sizedWorld(t, "2", aRestore)
	w.start("home", homeStore, hold())
	pod := w.node.pods[names.Step("acme", "home")]
	w.inject(pod, corev1.ContainerState{Running: &corev1.ContainerStateRunning{}})
	pod.Status.ContainerStatuses[1].State = corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Message: `{"done":true}`}}
	w.must(w.api.Status().Update(t.Context(), pod))
	w.until("exited", func() bool { return w.seen().Step.Exited })
	w.ask(func(p *v1alpha1.TaskParameters) { p.Hold, p.Step = hold(database), w.order("rows", rowsStore) })
	w.until("started", func() bool { return w.running() == "db" })
	if w.node.pods[pod.Name] != nil {
		t.Error("the database started while the step's pod still had its CPU")
	}
	w.awaitReport("rows")
}

func TestABackupWithBorrowedCPUYieldsToADeployment(t *testing.T) {
	for size, yields := range map[string]bool{"1": false, "2": true} {
		w := sizedWorld(t, size, aBackup)
		w.ask(func(p *v1alpha1.TaskParameters) {
			p.Step = w.order("home", homeStore)
			p.Step.Limit = &metav1.Duration{Duration: time.Hour}
		})
		w.awaitReport("home")
		w.changeRelease(func(o *v1alpha1.ReleaseObservation) {
			o.State = v1alpha1.ReleaseDeploying
			o.Reason = string(steading.ReasonRollingOut)
		})
		w.reconcile()
		if ended := w.seen().Ended; (ended != nil && ended.Reason == v1alpha1.ReasonSuperseded) != yields {
			t.Errorf("with %s CPUs, the Task has ended with %+v", size, ended)
		}
	}
}
