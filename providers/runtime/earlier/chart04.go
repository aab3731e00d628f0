package earlier

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent/probe"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/internal/dockerd"
	"github.com/steading-dev/steading/providers/runtime/stack"
)

// inputOf04 has the pods built as Steading v0.4.0 built them. That release took the command of an image without one for unknown.
func inputOf04(in stack.Input) stack.Input {
	in.Facts = maps.Clone(in.Facts)
	for name, facts := range in.Facts {
		facts.NoCommand = false
		in.Facts[name] = facts
	}
	in.Convert = to04
	return in
}

// to04 takes out of a pod what the chart 0.5.0 has brought: the runtime's host name, the limits of docker's containers, and a check that
// waits for a database's entrypoint.
func to04(d *stack.Draft) {
	if d.Container.IsRuntime() {
		d.Spec.Hostname = d.Container.Hostname
	}
	if daemon := find(d.Spec.Containers, "docker"); daemon != nil {
		daemon.Command = dockerd.Daemon{Unconfined: true}.Container().Command
	}
	if check := mainOf(d).ReadinessProbe; check != nil && check.Exec != nil && check.Exec.Command[2] == probe.DatabaseFlag {
		check.Exec.Command = slices.Delete(check.Exec.Command, 2, 3)
	}
}

// mainOf returns the container that runs the command. For a service with once, that is an init container.
func mainOf(d *stack.Draft) *corev1.Container {
	if once := find(d.Spec.InitContainers, names.ServiceContainer); once != nil {
		return once
	}
	return &d.Spec.Containers[0]
}

// find returns nil if no container has that name.
func find(all []corev1.Container, name string) *corev1.Container {
	if i := slices.IndexFunc(all, func(c corev1.Container) bool { return c.Name == name }); i >= 0 {
		return &all[i]
	}
	return nil
}
