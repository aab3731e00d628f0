package task

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/test/fakes/apiserver"
)

// A node simulates the environment's running pods. It has one pod for each Job, and for each workload that has replicas.
type node struct {
	pods map[string]*corev1.Pod
	// stopping are the pods that will be gone after the next reconcile.
	stopping map[string]bool
	// frozen is true if the runtime's processes are frozen.
	frozen bool
	// started lists the steps whose pods have started, with what was running at that time.
	started []string
	// jobs is the number of Jobs for which a pod was created.
	jobs int
}

const runtimePod = "acme-devops-1"

// running lists the running workloads that could write data, such as "runtime db vacuum".
func (w *world) running() string {
	w.Helper()
	var all []string
	if w.node.pods[runtimePod] != nil && !w.node.frozen {
		all = append(all, "runtime")
	}
	if w.node.pods["acme-db"] != nil {
		all = append(all, "db")
	}
	if !ptr.Deref(get(w, &batchv1.CronJob{ObjectMeta: inEnvironment("vacuum")}).Spec.Suspend, false) {
		all = append(all, "vacuum")
	}
	return strings.Join(all, " ")
}

func get[T client.Object](w *world, obj T) T {
	w.Helper()
	w.must(w.api.Get(w.Context(), client.ObjectKeyFromObject(obj), obj))
	return obj
}

// actAsNode simulates Kubernetes' controllers and a kubelet.
func (w *world) actAsNode() {
	w.Helper()
	if w.node.pods == nil {
		w.node.pods, w.node.stopping = map[string]*corev1.Pod{}, map[string]bool{}
	}
	w.runJobs()
	d := get(w, &appsv1.Deployment{ObjectMeta: inEnvironment("acme-devops")})
	w.keepPod(runtimePod, *d.Spec.Replicas > 0, "ReplicaSet", corev1.PodTemplateSpec{
		ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{appsv1.DefaultDeploymentUniqueLabelKey: "1"}}, Spec: d.Spec.Template.Spec,
	})
	if n := *d.Spec.Replicas; d.Status.Replicas != n {
		d.Status.Replicas, d.Status.AvailableReplicas = n, n
		w.must(w.api.Status().Update(w.Context(), d))
	}
	s := get(w, &appsv1.StatefulSet{ObjectMeta: inEnvironment("acme-db")})
	w.keepPod(s.Name, *s.Spec.Replicas > 0, "StatefulSet", s.Spec.Template)
	if n := *s.Spec.Replicas; s.Status.Replicas != n {
		s.Status.Replicas, s.Status.ReadyReplicas = n, n
		w.must(w.api.Status().Update(w.Context(), s))
	}
	w.node.frozen = w.node.frozen && w.node.pods[runtimePod] != nil
}

func (w *world) runJobs() {
	w.Helper()
	for i, job := range apiserver.Created[*batchv1.Job](w.api) {
		step, template := job.Labels[names.LabelStep], *job.Spec.Template.DeepCopy()
		if i == w.node.jobs {
			w.node.jobs++
			w.node.started = append(w.node.started, fmt.Sprintf("%s [%s]", step, w.running()))
			template.Labels[batchv1.ControllerUidLabel] = string(job.UID)
			w.keepPod(job.Name, true, "Job", template)
		} else if w.node.pods[job.Name] != nil && w.api.Get(w.Context(), client.ObjectKeyFromObject(job), &batchv1.Job{}) != nil {
			w.keepPod(job.Name, false, "Job", template)
		}
	}
}

// keepPod starts or stops the named pod, whose owner has the same name.
func (w *world) keepPod(name string, wanted bool, owner string, template corev1.PodTemplateSpec) {
	w.Helper()
	switch pod := w.node.pods[name]; {
	case wanted && pod == nil:
		pod = &corev1.Pod{ObjectMeta: inEnvironment(name), Spec: template.Spec, Status: corev1.PodStatus{Phase: corev1.PodRunning}}
		pod.Labels, pod.OwnerReferences = template.Labels, []metav1.OwnerReference{{Kind: owner, Name: name, Controller: new(true)}}
		for _, c := range template.Spec.Containers {
			running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}
			pod.Status.ContainerStatuses = append(pod.Status.ContainerStatuses, corev1.ContainerStatus{Name: c.Name, Ready: true, State: running})
		}
		w.must(w.api.Create(w.Context(), pod))
		w.node.pods[name] = pod
	case !wanted && pod != nil && !w.node.stopping[name]:
		w.node.stopping[name] = true
	case !wanted && pod != nil:
		w.must(w.api.Delete(w.Context(), pod))
		delete(w.node.pods, name)
		delete(w.node.stopping, name)
	}
}

// endPod terminates a step's pod with a termination message.
func (w *world) endPod(step, message string) {
	w.Helper()
	pod := w.node.pods[names.Step("acme", step)]
	pod.Status.Phase = corev1.PodSucceeded
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Message: message}}}}
	w.must(w.api.Status().Update(w.Context(), pod))
}

// stepRuns reports whether the pod of any step has yet to end.
func (w *world) stepRuns() bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(w.node.pods)), func(p *corev1.Pod) bool { return p.Labels[names.LabelStep] != "" && !ended(*p) })
}
