package rollout

import (
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
)

// earlyCrash is the longest run after which a container's failure counts as a failed start.
const earlyCrash = 30 * time.Second

// unsteady returns a message that names the first container without a ready check that may be crashing, and the delay after which to
// evaluate it again. It returns "" if there is no such container.
//
// A Deployment's status cannot decide this. It lags behind the pod on a busy cluster, and it counts a container in a crash loop as
// available whenever one run lasts for minReadySeconds.
func (w Workloads) unsteady(now time.Time) (string, time.Duration) {
	for i := range w.deployments {
		d := &w.deployments[i]
		service := d.Labels[names.LabelService]
		if d.Spec.MinReadySeconds == 0 || !wantsPod(d) || w.ignores(service) || w.finished(d) || w.needsStopped(d) {
			continue
		}
		for _, pod := range w.upcomingOf(service) {
			if left := untilSteady(d, &pod, now); left > 0 {
				return rollingOut(d), left
			}
		}
	}
	return "", 0
}

// untilSteady returns how much longer a pod must run before it counts as ready. After a failed start, a container must run for longer than
// the attempt that failed.
func untilSteady(d *appsv1.Deployment, pod *corev1.Pod, now time.Time) time.Duration {
	required := time.Duration(d.Spec.MinReadySeconds) * time.Second
	v := podstate.Judge(pod)
	running, last := v.Container.State.Running, v.Container.LastTerminationState.Terminated
	switch {
	case v.State != podstate.Ready:
		return required
	case running == nil || last == nil:
		return 0
	}
	if lasted := last.FinishedAt.Sub(last.StartedAt.Time); last.ExitCode != 0 && lasted <= earlyCrash {
		required += lasted
	}
	return required - now.Sub(running.StartedAt.Time).Abs() // Abs, because the node's clock may be ahead.
}

// restarted returns the value of [Progress.Restarted].
func (w Workloads) restarted(now time.Time) (services []string) {
	for _, pod := range w.upcoming() {
		v, service := podstate.Judge(&pod), pod.Labels[names.LabelService]
		if v.Container.RestartCount == 0 || w.ignores(service) {
			continue
		}
		d := w.deploymentOf(service)
		mayCrash := v.State == podstate.Ready && d != nil && d.Spec.MinReadySeconds > 0 && untilSteady(d, &pod, now) > 0
		if v.State == podstate.Starting || v.State == podstate.Retrying || mayCrash {
			services = append(services, service)
		}
	}
	return services
}
