package rollout

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/quotaerror"
	"github.com/steading-dev/steading/providers/internal/podsecurity"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
)

// Progress describes the state of a release's rollout, and what it is waiting for.
type Progress struct {
	Done bool
	// Pod is a running pod of a finished rollout, or nil.
	Pod *corev1.Pod
	// Running lists all running pods of the rollout. Services holds the status of each service.
	Running  []corev1.Pod
	Services []steading.ServiceStatus
	// Facts describe the image of Pod. They are set if the rollout is done.
	Facts *imageconfig.Facts
	// FullStarts lists the containers that cannot use a quick start. It is set if the rollout is done.
	FullStarts []steading.FullStart
	// Missing is true if workloads were deleted, or a mount is missing. Deploying the same request again fixes that.
	Missing bool
	// Renew is true if a pod must be restarted because a pod that it depends on was replaced. Deploying the same request again replaces it.
	Renew bool
	// Draining is a pod of an earlier stop that has not exited, although its container should run again. It is nil if there is none.
	Draining *corev1.Pod
	// Failing is true if the rollout is unlikely to finish without intervention.
	Failing bool
	// Restarted lists the services whose container the kubelet has restarted, and which are not ready yet. The name "" stands for the runtime
	// or a component.
	Restarted []string
	// Settling is nil unless the rollout waits only for the delay after which a container without a ready check counts as ready.
	Settling *Settling
	// Reason and Message are set unless Done is true.
	Reason  xpv2.ConditionReason
	Message string
	// Recheck is the delay after which to evaluate again even if nothing changes, or zero.
	Recheck time.Duration
	// Scheduled is when the last waiting pod got a node. The rollback timer starts no earlier.
	Scheduled time.Time
}

// Evaluate computes the rollout's progress, with the message of the pod or controller that blocks it.
func (w Workloads) Evaluate(expected int, power steading.Power, now time.Time) (Progress, error) {
	r, err := w.evaluate(expected, power, now)
	r.Draining = w.draining(now)
	if !r.Done {
		r.Restarted = w.restarted(now)
	}
	if len(w.services) > 0 {
		r.Services = w.Services(now)
		r.Renew = power != steading.PowerStopped && w.needsRenewal()
	}
	if r.Done && len(w.services) > 0 {
		r.Running = w.Running()
	}
	if err == nil && r.Reason == steading.ReasonRollingOut && !r.Missing && !r.Renew && power != steading.PowerStopped {
		r.Settling, err = w.settling(now)
	}
	return r, err
}

func (w Workloads) evaluate(expected int, power steading.Power, now time.Time) (Progress, error) {
	if n := len(w.deployments) + len(w.statefulSets); n < expected {
		return Progress{Missing: true, Reason: steading.ReasonRollingOut, Message: fmt.Sprintf("%d of %d workloads were deleted; recreating them", expected-n, expected)}, nil
	}
	waiting, err := w.waiting()
	if err != nil {
		return Progress{}, err
	}
	if power == steading.PowerStopped && waiting == "" && slices.ContainsFunc(w.pods, alive) {
		waiting = "pods are stopping"
	}
	if i := slices.IndexFunc(w.stopped, w.stopping); i >= 0 && waiting == "" {
		return Progress{Reason: steading.ReasonRollingOut, Message: "stopping service " + w.stopped[i]}, nil
	}
	var recheck time.Duration
	if waiting == "" {
		waiting, recheck = w.unsteady(now)
	}
	if waiting == "" {
		return Progress{Done: true, Pod: w.serving(), Facts: new(w.Facts()), FullStarts: w.fullStarts()}, nil
	}
	for _, find := range []func(string, time.Time) (Progress, bool){
		w.heldPods, w.rejectedMounts, w.rejectedPods, w.failedQuickStarts, w.unmountedVolumes, w.awaitedExpansion, w.failedServices, w.failedPods,
		w.previousPods, w.unscheduledPods, w.uncheckedRuntime, w.pastDeadline, w.startingServices,
	} {
		if r, found := find(waiting, now); found {
			return r, nil
		}
	}
	return Progress{Reason: steading.ReasonRollingOut, Message: waiting, Recheck: recheck}, nil
}

// waiting returns a message that names the first unfinished workload, or "". The message omits replica counts, because each change of the
// message causes status writes on every object from the Release up to the Environment.
func (w Workloads) waiting() (string, error) {
	objs := make([]client.Object, 0, len(w.deployments)+len(w.statefulSets))
	for i := range w.deployments {
		w.deployments[i].SetGroupVersionKind(appsv1.SchemeGroupVersion.WithKind("Deployment"))
		if w.ignores(w.deployments[i].Labels[names.LabelService]) || w.awaitsData(&w.deployments[i]) {
			continue
		}
		if w.exhausted(&w.deployments[i]) {
			return rollingOut(&w.deployments[i]), nil
		}
		if !w.finished(&w.deployments[i]) && !w.needsStopped(&w.deployments[i]) {
			objs = append(objs, &w.deployments[i])
		}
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
			return rollingOut(obj), nil
		}
	}
	return "", nil
}

// rollingOut returns the message for an unfinished workload.
func rollingOut(obj client.Object) string {
	if service := obj.GetLabels()[names.LabelService]; service != "" {
		if d, ok := obj.(*appsv1.Deployment); ok && !wantsPod(d) {
			return "stopping service " + service
		}
		return "starting service " + service
	}
	return fmt.Sprintf("%s %s is rolling out", obj.GetObjectKind().GroupVersionKind().Kind, obj.GetName())
}

// stackQuotaGrace is how long the quota may reject a pod of an environment with services before that counts as a failure. A new service
// gets its resources from other services, whose pods have to terminate first. Its ReplicaSet retries after about 20, 41 and 82 seconds.
const stackQuotaGrace = 90 * time.Second

// sidecarQuotaGrace is how long the quota may reject a runtime's pod before that counts as a failure. This gives the Boundary controller
// time to detect injected sidecars from the rejection, and to raise the quota.
const sidecarQuotaGrace = 10 * time.Second

// rejectedPods detects pods that the API server rejected, for example because of the quota or Pod Security.
func (w Workloads) rejectedPods(starting string, now time.Time) (Progress, bool) {
	for _, rs := range w.current() {
		for _, c := range rs.Status.Conditions {
			if c.Type != appsv1.ReplicaSetReplicaFailure || c.Status != corev1.ConditionTrue || w.awaitsPreviousPod(rs.Labels[names.LabelService], nil, now) {
				continue
			}
			r := rejectedPod(c.Message)
			patience, waiting := sidecarQuotaGrace, "waiting for free quota"
			if len(w.services) > 0 {
				patience, waiting = stackQuotaGrace, starting // The rejection stays in the status until the ReplicaSet retries.
				if anyDeleted(w.pods, now) {
					waiting = "waiting for other pods to release quota"
				}
			}
			if left := c.LastTransitionTime.Add(patience).Sub(now); left > 0 && r.Reason == steading.ReasonQuotaExceeded {
				r = Progress{Reason: steading.ReasonRollingOut, Message: waiting, Recheck: left}
			}
			return r, true
		}
	}
	return Progress{}, false
}

// rejectedPod returns the failing rollout for a rejected pod.
func rejectedPod(message string) Progress {
	if podsecurity.RejectedByOpenShift(message) {
		message = podsecurity.ExplainOpenShift(message)
	}
	r := Progress{Failing: true, Reason: steading.ReasonDeployFailed, Message: WithRemedy(message)}
	if quotaerror.Exceeded(message) || quotaerror.Unmeasurable(message) {
		r.Reason = steading.ReasonQuotaExceeded
	}
	return r
}

func (w Workloads) failedPods(string, time.Time) (Progress, bool) {
	for _, pod := range w.upcomingOf("") {
		if v := podstate.Judge(&pod); v.Failing() {
			message := strings.TrimSuffix(v.Message()+": "+OutOfMemory(pod, v.Container), ": ") + w.volumeAdvice(w.runtime, v)
			return Progress{Failing: true, Reason: reasonOf(v), Message: message}, true
		}
	}
	return Progress{}, false
}

// reasonOf returns the condition reason for a failing pod.
func reasonOf(v podstate.Verdict) xpv2.ConditionReason {
	if v.State == podstate.NotPulled {
		return steading.ReasonImagePull
	}
	return steading.ReasonContainerCrashing
}

// pastDeadline detects an exceeded progress deadline, not counting the wait for a node.
func (w Workloads) pastDeadline(waiting string, now time.Time) (Progress, bool) {
	for _, d := range w.deployments {
		for _, c := range d.Status.Conditions {
			if c.Type == appsv1.DeploymentProgressing && c.Status == corev1.ConditionFalse && !w.ignores(d.Labels[names.LabelService]) {
				deadline := time.Duration(ptr.Deref(d.Spec.ProgressDeadlineSeconds, 0)) * time.Second
				if left := w.scheduled().Add(deadline).Sub(now); left > 0 {
					return Progress{Reason: steading.ReasonRollingOut, Message: waiting, Recheck: left}, true
				}
				return Progress{Failing: true, Reason: steading.ReasonDeployFailed, Message: fmt.Sprintf("Deployment %s: %s", d.Name, c.Message)}, true
			}
		}
	}
	return Progress{}, false
}
