package release

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/pods"
)

// releaseNameAnnotation is how Helm marks the release that owns an object.
const releaseNameAnnotation = "meta.helm.sh/release-name"

// workloads holds a release's observed workloads.
type workloads struct {
	deployments  []appsv1.Deployment
	statefulSets []appsv1.StatefulSet
	replicaSets  []appsv1.ReplicaSet
	pods         []corev1.Pod
	// patience is how long a pod may be unschedulable. Zero means [schedulingPatience].
	patience time.Duration
}

// readWorkloads lists a release's workloads. It lists pods only to explain a wait, to confirm a stop, or for a workspace.
func readWorkloads(ctx context.Context, r client.Reader, p v1alpha1.ReleaseParameters, power steading.Power) (workloads, error) {
	var (
		deployments  appsv1.DeploymentList
		statefulSets appsv1.StatefulSetList
		replicaSets  appsv1.ReplicaSetList
		pods         corev1.PodList
	)
	if err := listIn(ctx, r, p, &deployments, &statefulSets); err != nil {
		return workloads{}, err
	}
	w := workloads{}
	for _, d := range deployments.Items {
		if d.Annotations[releaseNameAnnotation] == p.ReleaseName {
			w.deployments = append(w.deployments, d)
		}
	}
	for _, s := range statefulSets.Items {
		if s.Annotations[releaseNameAnnotation] == p.ReleaseName {
			w.statefulSets = append(w.statefulSets, s)
		}
	}
	if waiting, err := w.waiting(); err != nil || waiting == "" && power != steading.PowerStopped && p.Workspace == nil {
		return w, err
	}
	if err := listIn(ctx, r, p, &replicaSets, &pods); err != nil {
		return workloads{}, err
	}
	for _, rs := range replicaSets.Items {
		if slices.ContainsFunc(w.deployments, func(d appsv1.Deployment) bool { return metav1.IsControlledBy(&rs, &d) }) {
			w.replicaSets = append(w.replicaSets, rs)
		}
	}
	for _, pod := range pods.Items {
		if w.owns(&pod) {
			w.pods = append(w.pods, pod)
		}
	}
	slices.SortFunc(w.pods, func(a, b corev1.Pod) int { return strings.Compare(a.Name, b.Name) })
	return w, nil
}

func listIn(ctx context.Context, r client.Reader, p v1alpha1.ReleaseParameters, lists ...client.ObjectList) error {
	for _, l := range lists {
		if err := r.List(ctx, l, client.InNamespace(p.Namespace), client.MatchingLabels{names.LabelEnvironment: p.Identity.Environment}); err != nil {
			return errors.Wrapf(err, "cannot list the workloads in namespace %s", p.Namespace)
		}
	}
	return nil
}

func (w workloads) owns(pod *corev1.Pod) bool {
	return slices.ContainsFunc(w.replicaSets, func(rs appsv1.ReplicaSet) bool { return metav1.IsControlledBy(pod, &rs) }) ||
		slices.ContainsFunc(w.statefulSets, func(s appsv1.StatefulSet) bool { return metav1.IsControlledBy(pod, &s) })
}

// A rollout is the progress of a release's workloads.
type rollout struct {
	done bool
	// pod is a running pod of a finished rollout, or nil.
	pod *corev1.Pod
	// missing is true if workloads were deleted.
	missing bool
	// failing is true if the rollout is unlikely to finish without intervention.
	failing bool
	// reason and message when not done.
	reason  xpv2.ConditionReason
	message string
	// settled is the requeue delay, or zero.
	settled time.Duration
	// scheduled is when the last waiting pod got a node. The rollback timer starts no earlier.
	scheduled time.Time
}

// rolledOut computes the rollout's progress, with the message of the pod or controller that blocks it.
func (w workloads) rolledOut(expected int, power steading.Power, now time.Time) (rollout, error) {
	if n := len(w.deployments) + len(w.statefulSets); n < expected {
		return rollout{missing: true, reason: steading.ReasonRollingOut, message: fmt.Sprintf("%d of %d workloads were deleted; they are made anew", expected-n, expected)}, nil
	}
	waiting, err := w.waiting()
	if err != nil {
		return rollout{}, err
	}
	if power == steading.PowerStopped && waiting == "" && len(w.pods) > 0 {
		waiting = "pods are stopping"
	}
	if waiting == "" {
		return rollout{done: true, pod: w.serving()}, nil
	}
	for _, find := range []func(string, time.Time) (rollout, bool){w.refusedPods, w.failedPods, w.unscheduledPods, w.pastDeadline} {
		if r, found := find(waiting, now); found {
			return r, nil
		}
	}
	return rollout{reason: steading.ReasonRollingOut, message: waiting}, nil
}

// waiting names the first unfinished workload, or returns "". It omits replica counts, because each status change causes writes up to
// the claim.
func (w workloads) waiting() (string, error) {
	objs := make([]client.Object, 0, len(w.deployments)+len(w.statefulSets))
	for i := range w.deployments {
		w.deployments[i].SetGroupVersionKind(appsv1.SchemeGroupVersion.WithKind("Deployment"))
		objs = append(objs, &w.deployments[i])
	}
	for i := range w.statefulSets {
		w.statefulSets[i].SetGroupVersionKind(appsv1.SchemeGroupVersion.WithKind("StatefulSet"))
		objs = append(objs, &w.statefulSets[i])
	}
	for _, obj := range objs {
		content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(obj)
		if err != nil {
			return "", errors.Wrapf(err, "cannot read the status of %s", obj.GetName())
		}
		result, err := status.Compute(&unstructured.Unstructured{Object: content})
		if err != nil {
			return "", errors.Wrapf(err, "cannot read the status of %s", obj.GetName())
		}
		if result.Status != status.CurrentStatus {
			return fmt.Sprintf("%s %s is rolling out", obj.GetObjectKind().GroupVersionKind().Kind, obj.GetName()), nil
		}
	}
	return "", nil
}

// refusedPods detects pods that admission rejected, for example by quota or Pod Security.
func (w workloads) refusedPods(string, time.Time) (rollout, bool) {
	for _, rs := range w.current() {
		for _, c := range rs.Status.Conditions {
			if c.Type == appsv1.ReplicaSetReplicaFailure && c.Status == corev1.ConditionTrue {
				return refusedPod(c.Message), true
			}
		}
	}
	return rollout{}, false
}

// refusedPod returns the failing rollout for a rejected pod.
func refusedPod(message string) rollout {
	r := rollout{failing: true, reason: steading.ReasonDeployFailed, message: advised(message)}
	if strings.Contains(message, "exceeded quota") || strings.Contains(message, "failed quota") {
		r.reason = steading.ReasonQuotaExceeded
	}
	return r
}

// current returns each Deployment's newest ReplicaSet. The conditions of older ones are stale.
func (w workloads) current() []appsv1.ReplicaSet {
	var out []appsv1.ReplicaSet
	for i := range w.deployments {
		var newest *appsv1.ReplicaSet
		for j := range w.replicaSets {
			rs := &w.replicaSets[j]
			if metav1.IsControlledBy(rs, &w.deployments[i]) && (newest == nil || revision(rs) > revision(newest)) {
				newest = rs
			}
		}
		if newest != nil {
			out = append(out, *newest)
		}
	}
	return out
}

func revision(rs *appsv1.ReplicaSet) int64 {
	n, err := strconv.ParseInt(rs.Annotations["deployment.kubernetes.io/revision"], 10, 64)
	if err != nil {
		return 0
	}
	return n
}

// upcoming returns the pods that are neither terminating nor part of an old ReplicaSet.
func (w workloads) upcoming() []corev1.Pod {
	current := w.current()
	var out []corev1.Pod
	for _, pod := range w.pods {
		if pod.DeletionTimestamp != nil {
			continue
		}
		old := slices.ContainsFunc(w.replicaSets, func(rs appsv1.ReplicaSet) bool { return metav1.IsControlledBy(&pod, &rs) }) &&
			!slices.ContainsFunc(current, func(rs appsv1.ReplicaSet) bool { return metav1.IsControlledBy(&pod, &rs) })
		if !old {
			out = append(out, pod)
		}
	}
	return out
}

// serving returns a running pod of the current rollout, or nil.
func (w workloads) serving() *corev1.Pod {
	for _, pod := range w.upcoming() {
		if pod.Status.Phase == corev1.PodRunning {
			return &pod
		}
	}
	return nil
}

// crashReasons are the kubelet's waiting reasons for a container that failed to run.
var crashReasons = []string{"CrashLoopBackOff", "CreateContainerConfigError", "CreateContainerError", "RunContainerError", "StartError"}

func (w workloads) failedPods(string, time.Time) (rollout, bool) {
	for _, pod := range w.upcoming() {
		for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
			if c.State.Waiting == nil {
				continue
			}
			switch why := c.State.Waiting.Reason; {
			case pods.NotPulled(c):
				return rollout{failing: true, reason: steading.ReasonImagePull, message: pods.PullFailure(c)}, true
			case slices.Contains(crashReasons, why):
				return rollout{failing: true, reason: steading.ReasonContainerCrashing, message: strings.TrimSuffix(pods.Crash(c)+": "+outOfMemory(pod, c), ": ")}, true
			}
		}
	}
	return rollout{}, false
}

// pastDeadline detects an exceeded progress deadline, not counting the wait for a node.
func (w workloads) pastDeadline(waiting string, now time.Time) (rollout, bool) {
	for _, d := range w.deployments {
		for _, c := range d.Status.Conditions {
			if c.Type == appsv1.DeploymentProgressing && c.Status == corev1.ConditionFalse {
				deadline := time.Duration(ptr.Deref(d.Spec.ProgressDeadlineSeconds, 0)) * time.Second
				if left := w.scheduled().Add(deadline).Sub(now); left > 0 {
					return rollout{reason: steading.ReasonRollingOut, message: waiting, settled: left}, true
				}
				return rollout{failing: true, reason: steading.ReasonDeployFailed, message: fmt.Sprintf("Deployment %s: %s", d.Name, c.Message)}, true
			}
		}
	}
	return rollout{}, false
}
