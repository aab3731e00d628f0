package earlier

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/probe"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/agent/volumes"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/quickstart"
	"github.com/steading-dev/steading/providers/runtime/stack"
)

// to03 converts a pod of the chart 0.4.0 for the agent of 0.3.0, which knows no quick start, no addresses and no probe. Asked is the
// container's last restart, and started are the hosts that show that a service has started, which that chart lacks.
func to03(d *stack.Draft, asked string, started []string) {
	d.Leaders = nil
	d.Plan.KeepAgent = false
	for i, w := range d.Plan.Wait {
		if slices.Contains(started, w.Healthy) {
			d.Plan.Wait[i].Healthy = ""
		}
	}
	name := volumes.Container
	if d.Container.IsRuntime() {
		name = names.RuntimeWaitContainer
	}
	if prepare := find(d.Spec.InitContainers, name); prepare != nil {
		prepare.Command = stack.PrepareCommand(d.Plan)
	}
	if change, found := d.Settings[service.ChangeKey]; found && asked != "" { // That agent runs a command again only after a change.
		d.Settings[service.ChangeKey] = []byte(stack.Digest(string(change), asked))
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

// byKubelet returns a check that the agent does not have to answer. The parameter byAgent is the command of today's probe.
func byKubelet(check steading.ReadyCheck, byAgent []string) corev1.ProbeHandler {
	switch {
	case len(check.Command) > 0:
		return corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: slices.Concat([]string{agent.Program, "check"}, byAgent[2:])}}
	case check.Path != "":
		return corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Port: intstr.FromInt32(check.Port), Path: check.Path}}
	default:
		return corev1.ProbeHandler{TCPSocket: &corev1.TCPSocketAction{Port: intstr.FromInt32(check.Port)}}
	}
}

// SkipOneOff is for a rollback to a Deployment of the chart 0.3.0, whose agent knows of none. The command of a service with once becomes
// a check that passes. A Deployment of a later chart stays as it is.
func SkipOneOff(deployment *unstructured.Unstructured) error {
	path := []string{"spec", "template", "spec", "initContainers"}
	containers, found, err := unstructured.NestedSlice(deployment.Object, path...)
	if !found || deployment.GetAnnotations()[quickstart.AnnotationTemplate] != "" {
		return err
	}
	for _, item := range containers {
		if container, ok := item.(map[string]any); ok && container["name"] == names.ServiceContainer {
			container["command"] = []any{agent.Program, "check", "--"}
			delete(container, "args")
		}
	}
	return unstructured.SetNestedSlice(deployment.Object, containers, path...)
}
