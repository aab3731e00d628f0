package rollout

import (
	"cmp"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/quotaerror"
	"github.com/steading-dev/steading/providers/runtime/skipinit"
)

// ServiceOf returns the value of the service label of a container's workload, or "" for the runtime.
func ServiceOf(c steading.Container) string {
	if c.IsRuntime() {
		return ""
	}
	return c.Name
}

// StartOf returns a container's quick-start state. The workloads must have been read uncached.
func (w Workloads) StartOf(c steading.Container, claims map[string]types.UID) skipinit.State {
	d := w.deploymentOf(ServiceOf(c))
	if d != nil && w.isMountRejected(*d) {
		return skipinit.State{MountFailed: true}
	}
	return skipinit.Observe(d, w.upcomingOf(ServiceOf(c)), claims)
}

// isMountRejected reports whether admission rejects the pods of a Deployment that mounts the agent. A policy that checks only pods may
// forbid image volumes.
func (w Workloads) isMountRejected(d appsv1.Deployment) bool {
	rs := w.newestOf(&d)
	return skipinit.HasMountedAgent(&d) && rs != nil && slices.ContainsFunc(rs.Status.Conditions, func(c appsv1.ReplicaSetCondition) bool {
		return c.Type == appsv1.ReplicaSetReplicaFailure && c.Status == corev1.ConditionTrue && !quotaerror.Any(c.Message)
	})
}

// rejectedMounts requests another deployment, which copies the agent, if a pod that mounts it is rejected.
func (w Workloads) rejectedMounts(waiting string, _ time.Time) (Progress, bool) {
	return Progress{Missing: true, Reason: steading.ReasonRollingOut, Message: waiting}, slices.ContainsFunc(w.deployments, w.isMountRejected)
}

// fullStarts lists the containers that cannot use a quick start, sorted by name.
func (w Workloads) fullStarts() (all []steading.FullStart) {
	for _, d := range w.deployments {
		service := d.Labels[names.LabelService]
		if why := skipinit.FullStartReason(&d, w.upcomingOf(service)); why != "" {
			all = append(all, steading.FullStart{Container: cmp.Or(service, names.RuntimeContainer), Message: why})
		}
	}
	slices.SortFunc(all, func(a, b steading.FullStart) int { return cmp.Compare(a.Container, b.Container) })
	return all
}

// failedQuickStarts detects failed quick starts and requests another deployment, which does a full start.
func (w Workloads) failedQuickStarts(string, time.Time) (Progress, bool) {
	failed := anyIs(w.upcoming(), podstate.Unprepared)
	return Progress{Missing: true, Reason: steading.ReasonRollingOut, Message: "preparing the volumes again"}, failed
}

// began returns the earliest time at which a running container's own command can have started. The container may
// already be running while it still waits for its dependencies. During that wait, began returns false.
func (w Workloads) began(c steading.Service, pod corev1.Pod, started time.Time) (time.Time, bool) {
	if !podstate.WaitsInContainer(&pod) {
		return started, true
	}
	for _, d := range c.DependsOn {
		other := steading.Container{Service: steading.Service{Name: d.Service}}
		since := readySince(w.upcomingOf(ServiceOf(other)))
		if since.IsZero() {
			return started, false
		}
		if since.After(started) {
			started = since
		}
	}
	return started, true
}

// readySince returns when one of the pods became ready, or zero if none is ready.
func readySince(pods []corev1.Pod) time.Time {
	for _, pod := range pods {
		for _, c := range pod.Status.Conditions {
			if c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue {
				return c.LastTransitionTime.Time
			}
		}
	}
	return time.Time{}
}

// setupTime returns the sum of the timeouts of a container's setup steps.
func setupTime(c steading.Service) (sum time.Duration) {
	for _, step := range c.Setup {
		sum += step.Timeout()
	}
	return sum
}
