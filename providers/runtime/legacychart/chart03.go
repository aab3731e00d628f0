package legacychart

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/agent/probe"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/skipinit"
	"github.com/steading-dev/steading/providers/runtime/stackpods"
)

// to03 converts a pod of chart 0.4.0 for the in-pod agent of chart 0.3.0. That agent does not support quick start, the address variables
// or the agent's probe. The parameter "asked" identifies the container's last requested restart. The parameter "started" lists the
// hostnames that signal that a service has started, which chart 0.3.0 does not provide.
func to03(d *stackpods.Draft, asked string, started []string) {
	d.Leaders = nil
	d.Plan.KeepAgent = false
	for i, w := range d.Plan.Wait {
		if slices.Contains(started, w.Healthy) {
			d.Plan.Wait[i].Healthy = ""
		}
	}
	name := imagevolumes.Container
	if d.Container.IsRuntime() {
		name = names.RuntimeWaitContainer
	}
	if prepare := find(d.Spec.InitContainers, name); prepare != nil {
		prepare.Command = stackpods.PrepareCommand(d.Plan)
	}
	if change, found := d.Settings[service.ChangeKey]; found && asked != "" { // Count a restart as a change: the 0.3.0 agent reruns a command only after a change.
		d.Settings[service.ChangeKey] = []byte(stackpods.Digest(string(change), asked))
	}
	main := mainOf(d)
	main.EnvFrom = nil
	main.Env = slices.DeleteFunc(main.Env, func(v corev1.EnvVar) bool {
		return v.Name == service.UserVariable || v.Name == service.DataVariable || v.Name == probe.AddressVariable
	})
	if check := d.Container.Check(); check != nil && !d.Container.IsRuntime() {
		handler := byKubelet(*check, main.ReadinessProbe.Exec.Command)
		main.StartupProbe = &corev1.Probe{ProbeHandler: handler, TimeoutSeconds: 10, PeriodSeconds: 1, FailureThreshold: 1_000_000_000}
		main.ReadinessProbe = &corev1.Probe{ProbeHandler: handler, TimeoutSeconds: 10, PeriodSeconds: 10}
	}
}

// byKubelet returns a probe handler that does not depend on the in-pod agent to perform the check. The parameter byAgent is the command of
// the current probe.
func byKubelet(check steading.ReadyCheck, byAgent []string) corev1.ProbeHandler {
	switch {
	case len(check.Command) > 0:
		return corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: slices.Concat([]string{agent.Path, "check"}, byAgent[2:])}}
	case check.Path != "":
		return corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Port: intstr.FromInt32(check.Port), Path: check.Path}}
	default:
		return corev1.ProbeHandler{TCPSocket: &corev1.TCPSocketAction{Port: intstr.FromInt32(check.Port)}}
	}
}

// SkipOneOff prepares a Deployment of chart 0.3.0 for a rollback, which the in-pod agent of that chart does not support. It replaces the
// command of a one-off service with a check that always passes, so that the service does not run again. A Deployment of a later chart is
// left unchanged.
func SkipOneOff(deployment *unstructured.Unstructured) error {
	path := []string{"spec", "template", "spec", "initContainers"}
	containers, found, err := unstructured.NestedSlice(deployment.Object, path...)
	if !found || deployment.GetAnnotations()[skipinit.AnnotationTemplate] != "" {
		return err
	}
	for _, item := range containers {
		if container, ok := item.(map[string]any); ok && container["name"] == names.ServiceContainer {
			container["command"] = []any{agent.Path, "check", "--"}
			delete(container, "args")
		}
	}
	return unstructured.SetNestedSlice(deployment.Object, containers, path...)
}
