package stackpods

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/service"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// postStartSeconds limits the duration of postStart hooks, during which the kubelet neither reports the container as running nor serves its
// log.
const postStartSeconds = 600

// lifecycle returns the hooks of a long-running container. The kubelet does not expand variables in them.
func (p *pod) lifecycle() *corev1.Lifecycle {
	handler := func(args ...string) *corev1.LifecycleHandler {
		return &corev1.LifecycleHandler{Exec: &corev1.ExecAction{Command: append([]string{agent.Path}, args...)}}
	}
	// Stop through the in-pod agent, because the kubelet signals only the container's first process.
	l := &corev1.Lifecycle{PreStop: handler("stop", p.stopSeconds())}
	if p.heldSince() != "" { // Skip the hooks: the container's own command does not run.
		return l
	}
	if len(p.PostStart) > 0 {
		l.PostStart = handler(service.PostStartCommand, p.hooks(p.PostStart, postStartSeconds))
	}
	if len(p.PreStop) > 0 {
		l.PreStop = handler(service.PreStopCommand, p.hooks(p.PreStop, p.StopSeconds()), p.stopSeconds())
	}
	return l
}

func (p *pod) hooks(hooks []steading.LifecycleHook, seconds int32) string {
	all := service.Hooks{Expand: p.secretVariables(), Seconds: seconds}
	for _, h := range hooks {
		if p.startsAsRoot() { // The container starts as root, so name the hook's user explicitly.
			h.User = cmp.Or(h.User, p.User)
		}
		all.Hooks = append(all.Hooks, service.Hook(h))
	}
	return service.Argument(all)
}

// hooksSwitchUser reports whether a hook runs as another user than the container's command.
func (p *pod) hooksSwitchUser() bool {
	return slices.ContainsFunc(slices.Concat(p.PostStart, p.PreStop), func(h steading.LifecycleHook) bool { return h.User != "" && h.User != p.User })
}

// gracePeriod returns the pod's termination grace period in seconds. It is doubled if there are preStop hooks, because Kubernetes counts
// their time as part of the grace period.
func (p *pod) gracePeriod() int64 {
	if len(p.PreStop) > 0 {
		return 2 * int64(p.StopSeconds())
	}
	return int64(p.StopSeconds())
}
