package settling

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// ReadyPods returns the ready pod of each service, by the service's name. It returns nil if a service has none, or if any other pod of the
// environment is starting or failing.
func ReadyPods(e *steading.Environment, pods []*corev1.Pod) map[string]*corev1.Pod {
	ready := map[string]*corev1.Pod{}
	for _, pod := range pods {
		switch state := podstate.Judge(pod).State; {
		case state == podstate.Terminating, state == podstate.Ended:
		case state != podstate.Ready:
			return nil
		case pod.Labels[names.LabelService] != "":
			ready[pod.Labels[names.LabelService]] = pod
		}
	}
	if slices.ContainsFunc(e.Spec.Services, func(s steading.Service) bool { return ready[s.Name] == nil }) {
		return nil
	}
	return ready
}

// StatusLags reports whether new pods have passed their ready checks, while an environment's status still reports their rollout.
func StatusLags(e *steading.Environment, pods []*corev1.Pod) bool {
	ready, began := ReadyPods(e, pods), e.Status.GetCondition(steading.ConditionDeployed).LastTransitionTime
	// The earlier pods are still ready when a rollout begins.
	hasNewPod := func(s steading.Service) bool {
		return s.Ready != nil && !ready[s.Name].CreationTimestamp.Before(&began)
	}
	return RollsOut(e) && ready != nil && slices.ContainsFunc(e.Spec.Services, hasNewPod)
}
