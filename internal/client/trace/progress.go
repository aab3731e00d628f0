package trace

import (
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/settling"
)

// ServicesOf returns the current states of an environment's services. It reads the pods only while the claim's status may lag behind them,
// and otherwise sends no request.
func ServicesOf(ctx context.Context, c *client.Client, e *steading.Environment) []steading.ServiceStatus {
	if !isDeploying(e) && !isUnschedulable(e) {
		return e.Status.Services
	}
	chain, _ := Read(ctx, c, e) // If ctx is done, the chain still has the states from the claim.
	return chain.Services
}

func isDeploying(e *steading.Environment) bool {
	phase := phaseOf(e)
	return phase == string(steading.EnvironmentProvisioning) || phase == Starting
}

// isUnschedulable reports whether the environment is unschedulable. It is false during the brief scheduling delay of every start.
func isUnschedulable(e *steading.Environment) bool {
	reason := e.Status.GetCondition(steading.ConditionDeployed).Reason
	return reason == steading.ReasonUnschedulable || reason == steading.ReasonVolumeUnbound
}

// progress updates r.Services, and the corresponding parts of the chain, from the state of the pods.
func (r *chainBuilder) progress(e *steading.Environment, pods []*corev1.Pod) {
	r.Services = progressOf(e, pods)
	if isUnschedulable(e) {
		markUnscheduled(r.Services, pods)
	}
	for _, s := range r.Services {
		if p := r.Root.find(KindService, s.Name); p != nil {
			p.State = StateOfService(s.State)
			p.Reason = string(s.State)
			p.Message = s.Message
		}
	}
}

// progressOf returns the services' states. During a deployment it derives them from the pods, because the claim reports a service's
// progress only if the service is slow or fails.
func progressOf(e *steading.Environment, pods []*corev1.Pod) []steading.ServiceStatus {
	all := slices.Clone(e.Status.Services)
	if !isDeploying(e) {
		return all
	}
	states := map[string]steading.ServiceState{}
	for _, s := range e.Spec.Services {
		states[s.Name] = stateByPods(s, pods)
	}
	for i, claimed := range all {
		j := slices.IndexFunc(e.Spec.Services, func(s steading.Service) bool { return s.Name == claimed.Name })
		state, message := states[claimed.Name], ""
		if state == "" && claimed.State == steading.ServiceRunning { // The old pod is gone, and the new pod does not exist yet.
			state = steading.ServiceStarting
		}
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

// markUnscheduled sets a message on each service whose pod is waiting for a node. The claim's status does not identify those services,
// because it reports only the combined requirements of all services.
func markUnscheduled(all []steading.ServiceStatus, pods []*corev1.Pod) {
	for i, s := range all {
		if slices.ContainsFunc(pods, func(pod *corev1.Pod) bool {
			return pod.Labels[names.LabelService] == s.Name && podstate.Judge(pod).State == podstate.Unscheduled
		}) {
			all[i].Message = "its pod is not scheduled on any node"
		}
	}
}

// Settles reports whether a deployment has finished, but the claim's conditions do not reflect that yet.
func (c *Chain) Settles() bool {
	e, ok := c.Claim.(*steading.Environment)
	if !ok || c.Behind || c.Unprocessed() || c.State != Waiting || e.Status.GetCondition(steading.ConditionDeployed).Reason != steading.ReasonRollingOut {
		return false
	}
	underWay := func(s steading.ServiceStatus) bool {
		return s.State == steading.ServiceStarting || s.State == steading.ServiceWaiting
	}
	return e.Status.Phase == steading.EnvironmentRunning || settling.Is(e) ||
		slices.ContainsFunc(e.Status.Services, underWay) && !slices.ContainsFunc(c.Services, underWay)
}

// stateByPods derives a service's state from its pods, and returns "" if there are none. It does not detect failures, because the claim's
// status reports those immediately.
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

// awaitedBy returns the dependencies of s that are not ready yet.
func awaitedBy(s steading.Service, states map[string]steading.ServiceState) (all []string) {
	for _, d := range s.DependsOn {
		if state, isService := states[d.Service]; isService && state != steading.ServiceRunning && state != steading.ServiceCompleted {
			all = append(all, d.Service)
		}
	}
	return all
}
