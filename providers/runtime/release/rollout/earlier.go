package rollout

import (
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/earlystart"
)

// ignores reports whether a service is excluded from the rollout's result. A service is excluded if the change has not replaced its pod,
// and the service or one of its dependencies has no retries left. Otherwise that earlier failure would fail every later change. The
// service's status still shows the failure.
func (w Workloads) ignores(service string) bool {
	d := w.deploymentOf(service)
	if service == "" || d == nil || !w.keepsPod(d) {
		return false
	}
	if w.exhausted(d) {
		return !w.blocksChange(service)
	}
	needs := strings.Fields(d.Annotations[names.AnnotationNeeds])
	for i := range w.deployments {
		if other := &w.deployments[i]; slices.Contains(needs, other.Name) && w.exhausted(other) && w.keepsPod(other) {
			return true
		}
	}
	return false
}

// keepsPod reports whether a Deployment's pod is older than the change, and is not about to be replaced.
func (w Workloads) keepsPod(d *appsv1.Deployment) bool {
	pods := w.upcomingOf(d.Labels[names.LabelService])
	isNew := func(pod corev1.Pod) bool { // An early pod is older than the change that starts its command.
		return !pod.CreationTimestamp.Time.Before(w.ChangeBegan) || w.FollowsStop && earlystart.HasWait(&pod)
	}
	return isCurrent(d) && len(pods) > 0 && !slices.ContainsFunc(pods, isNew)
}

// blocksChange reports whether a container that the change starts waits for a service to complete or to become healthy.
func (w Workloads) blocksChange(service string) bool {
	once := slices.ContainsFunc(w.services, func(s steading.Service) bool { return s.Name == service && s.Once })
	awaits := func(d steading.Dependency) bool {
		return d.Service == service && d.Until != steading.UntilStarted && (d.Until != "" || once)
	}
	return slices.ContainsFunc(append(slices.Clone(w.services), w.runtime), func(s steading.Service) bool {
		d := w.deploymentOf(ServiceOf(steading.Container{Service: s}))
		return d != nil && wantsPod(d) && !w.keepsPod(d) && slices.ContainsFunc(s.DependsOn, awaits)
	})
}
