package chain

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// progress brings the services and their parts up to date with the pods.
func (r *reading) progress(e *steading.Environment, pods []*corev1.Pod) {
	r.Services = progressOf(e, pods)
	for _, s := range r.Services {
		if p := r.Root.find(KindService, s.Name); p != nil {
			p.State = StateOfService(s.State)
			p.Reason = string(s.State)
			p.Message = s.Message
		}
	}
}

// progressOf returns the services' states. While a deployment is under way they come from the pods, since the claim gets a service's
// progress only if that lasts or fails.
func progressOf(e *steading.Environment, pods []*corev1.Pod) []steading.ServiceStatus {
	all := slices.Clone(e.Status.Services)
	if phase := phaseOf(e); phase != string(steading.EnvironmentProvisioning) && phase != Starting {
		return all
	}
	states := map[string]steading.ServiceState{}
	for _, s := range e.Spec.Services {
		states[s.Name] = stateByPods(s, pods)
	}
	for i, claimed := range all {
		j := slices.IndexFunc(e.Spec.Services, func(s steading.Service) bool { return s.Name == claimed.Name })
		state, message := states[claimed.Name], ""
		if j < 0 || state == "" || claimed.State == steading.ServiceFailed || e.Annotations[names.AnnotationStopOf(claimed.Name)] != "" {
			continue
		}
		if awaited := awaitedBy(e.Spec.Services[j], states); state == steading.ServiceStarting && len(awaited) > 0 {
			state = steading.ServiceWaiting
			message = "waiting for " + strings.Join(awaited, ", ")
		}
		if state != claimed.State {
			all[i].State = state
			all[i].Message = message
		}
	}
	return all
}

// stateByPods is empty for a service without a pod. It leaves failures to the platform, which reports them at once.
func stateByPods(s steading.Service, pods []*corev1.Pod) (state steading.ServiceState) {
	for _, pod := range pods {
		switch v := podstate.Judge(pod); {
		case pod.Labels[names.LabelService] != s.Name:
		case v.State == podstate.Completed, v.State == podstate.Ready && s.Once:
			return steading.ServiceCompleted
		case v.State == podstate.Ready:
			return steading.ServiceRunning
		default:
			state = steading.ServiceStarting
		}
	}
	return state
}

// awaitedBy names the services that one depends on, and that have yet to get ready.
func awaitedBy(s steading.Service, states map[string]steading.ServiceState) (all []string) {
	for _, d := range s.DependsOn {
		if state, isService := states[d.Service]; isService && state != steading.ServiceRunning && state != steading.ServiceCompleted {
			all = append(all, d.Service)
		}
	}
	return all
}
