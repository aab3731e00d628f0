package rollout

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// A serviceState holds a service's status. If the service has failed or may fail, it also holds the resulting progress of the rollout.
type serviceState struct {
	steading.ServiceStatus
	progress Progress
}

func (s *serviceState) fail(r Progress) serviceState {
	s.State, s.Message = steading.ServiceFailed, framework.CleanMessage(r.Message)
	r.Failing, r.Message = true, fmt.Sprintf("service %s: %s", s.Name, r.Message)
	s.progress = r
	return *s
}

// Services returns the status of each service, without its resource share.
func (w Workloads) Services(now time.Time) (all []steading.ServiceStatus) {
	for _, s := range w.serviceStates(now) {
		all = append(all, s.ServiceStatus)
	}
	return all
}

func (w Workloads) serviceStates(now time.Time) []serviceState {
	all := make([]serviceState, len(w.services))
	for i, s := range w.services {
		all[i] = w.serviceStateOf(s, w.deploymentOf(s.Name), w.upcomingOf(s.Name), now)
	}
	// A pod's status shows only that the pod is being prepared. Derive what it is waiting for from the states of the services that it
	// depends on.
	for i, s := range w.services {
		var awaited []string
		for _, d := range s.DependsOn {
			j := slices.IndexFunc(all, func(o serviceState) bool { return o.Name == d.Service })
			if slices.Contains(w.stopped, d.Service) {
				awaited = append(awaited, d.Service+" (stopped)")
			} else if j >= 0 && all[j].State != steading.ServiceRunning && all[j].State != steading.ServiceCompleted {
				awaited = append(awaited, d.Service)
			}
		}
		switch {
		case all[i].State != steading.ServiceWaiting:
		case len(awaited) > 0:
			all[i].Message = "waiting for " + strings.Join(awaited, ", ")
		default:
			all[i].State = steading.ServiceStarting
		}
	}
	return all
}

// deploymentOf returns the Deployment of a service, or of the runtime if service is "". It may return nil.
func (w Workloads) deploymentOf(service string) *appsv1.Deployment {
	for i := range w.deployments {
		if d := &w.deployments[i]; d.Labels[names.LabelService] == service {
			return d
		}
	}
	return nil
}

// podsOf returns the pods of a service. If service is "", it returns the pods that belong to no service.
func podsOf(all []corev1.Pod, service string) (own []corev1.Pod) {
	for i := range all {
		if all[i].Labels[names.LabelService] == service {
			own = append(own, all[i])
		}
	}
	return own
}

func (w Workloads) serviceStateOf(s steading.Service, d *appsv1.Deployment, own []corev1.Pod, now time.Time) serviceState {
	st := serviceState{ServiceStatus: steading.ServiceStatus{Name: s.Name, State: steading.ServiceWaiting}}
	switch {
	case d == nil:
		st.State = steading.ServicePending
	case ptr.Deref(d.Spec.Replicas, 1) == 0 && w.stopping(s.Name):
		st.State, st.Message = steading.ServiceRunning, "the service is stopping"
	case ptr.Deref(d.Spec.Replicas, 1) == 0:
		st.State = steading.ServiceStopped
	case w.awaitsPreviousPod(s.Name, own, now):
		st.State, st.Message = steading.ServiceStarting, PreviousPodMessage("")
	case d.Status.ObservedGeneration < d.Generation || len(own) == 0:
	default:
		return st.fromPod(w, s, slices.MaxFunc(own, func(a, b corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) }), now)
	}
	return st
}

func (s *serviceState) fromPod(w Workloads, service steading.Service, pod corev1.Pod, now time.Time) serviceState {
	v := podstate.Judge(&pod)
	if v.Failing() {
		return s.fail(Progress{Reason: reasonOf(v), Message: failureOf(service, pod, v) + w.volumeAdvice(service, v)})
	}
	var main corev1.ContainerStatus
	for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		if c.Name == names.ServiceContainer {
			main = c
		}
	}
	var began time.Time
	hasBegun := main.State.Running != nil
	if hasBegun {
		began, hasBegun = w.began(service, pod, main.State.Running.StartedAt.Time)
	}
	switch check := service.Check(); {
	case v.State == podstate.Held:
		s.State, s.Message = steading.ServiceStarting, heldMessage
	case v.State == podstate.Completed, v.State == podstate.Ready && service.Once:
		s.State = steading.ServiceCompleted
	case v.State == podstate.Ready:
		s.State, s.Message = steading.ServiceRunning, cmp.Or(OutOfMemory(pod, main), outdatedFiles(&pod))
	case hasBegun && check != nil:
		left := setupTime(service) + time.Duration(check.WithinSeconds)*time.Second - now.Sub(began)
		if left <= 0 {
			return s.fail(Progress{Reason: steading.ReasonCheckFailing, Message: fmt.Sprintf(
				`the service is running, but its ready check does not pass (%s): read its logs, correct its field "ready", or raise withinSeconds`, describe(*check))})
		}
		s.State, s.progress.Recheck = steading.ServiceStarting, left
	case hasBegun, main.State.Terminated != nil:
		s.State = steading.ServiceStarting
	}
	return *s
}

func failureOf(s steading.Service, pod corev1.Pod, v podstate.Verdict) string {
	c := v.Container
	last := cmp.Or(c.LastTerminationState.Terminated, &corev1.ContainerStateTerminated{ExitCode: -1})
	own := v.State == podstate.Crashing && c.Name == names.ServiceContainer && last.Message == ""
	switch why := OutOfMemory(pod, c); {
	case why != "":
		return why
	case v.Exhausted():
		return v.Problem() + ": read the service's logs, and restart the service"
	case own && last.ExitCode == 0:
		return `the command exits immediately and keeps being restarted. If it is meant to exit, set "once: true" or "restart: OnFailure". If it is a shell, set "terminal: true". ` +
			`The compose file equivalents are "x-steading: {once: true}", "restart: on-failure" and "tty: true"`
	case own && last.ExitCode > 0 && s.Once:
		return fmt.Sprintf("the command failed with exit code %d and will be retried: read its logs", last.ExitCode)
	case own && last.ExitCode > 0:
		return fmt.Sprintf("the container keeps crashing with exit code %d: read its logs", last.ExitCode)
	default:
		return v.Problem()
	}
}

func (w Workloads) failedServices(_ string, now time.Time) (Progress, bool) {
	for _, s := range w.serviceStates(now) {
		if s.progress.Failing && !w.ignores(s.Name) {
			return s.progress, true
		}
	}
	return Progress{}, false
}

// startingServices names the services that the rollout waits for.
func (w Workloads) startingServices(_ string, now time.Time) (Progress, bool) {
	r := Progress{Reason: steading.ReasonRollingOut}
	var starting []string
	for _, s := range w.serviceStates(now) {
		if s.State == steading.ServiceStarting && !w.ignores(s.Name) {
			starting = append(starting, s.Name)
		}
		if again := s.progress.Recheck; again > 0 {
			r.Recheck = min(cmp.Or(r.Recheck, again), again)
		}
	}
	r.Message = "starting service " + strings.Join(starting, ", ")
	return r, len(starting) > 0
}

// Running returns the running pods of the runtime and of all services.
func (w Workloads) Running() []corev1.Pod {
	return slices.DeleteFunc(w.upcoming(), func(p corev1.Pod) bool { return p.Status.Phase != corev1.PodRunning })
}
