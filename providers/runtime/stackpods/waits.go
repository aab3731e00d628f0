package stackpods

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/service"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// canWaitInContainer reports whether a full start may wait for the dependencies in the main container. That takes the kubelet's steps
// between two containers out of each level of the start order.
func (p *pod) canWaitInContainer() bool {
	switch {
	case p.env.WaitInInit, p.IsRuntime(), p.env.buildsImages():
		return false
	case p.Once, p.Ready == nil && (p.isOneOff() || p.Retries != nil): // The container's start and exit are the only signs of a task's progress.
		return false
	case len(p.PostStart)+len(p.PreStop) > 0: // The kubelet would run the hooks without the command.
		return false
	case len(p.link) > 0: // The init container writes the aliases, which need the dependencies' IP addresses.
		return false
	case len(p.Command) == 0 && len(p.agentWrappers()) == 0, len(p.commandLine(p.facts)) == 0: // The node must choose the image's command.
		return false
	default:
		return !p.mountsFilesOfDependency()
	}
}

// mountsFilesOfDependency reports whether the container mounts files that one of its dependencies can write. Starting the container creates
// its subpaths, mount points and working directory, which must not happen before the dependency has written its files.
func (p *pod) mountsFilesOfDependency() bool {
	for _, name := range p.env.transitiveDependencies(p.Container, func(steading.Dependency) bool { return true }) {
		other := p.env.container(name)
		for _, own := range p.Mounts {
			writes := func(m steading.Mount) bool { return !m.Temporary && !m.ReadOnly && m.Volume == own.Volume }
			if !own.Temporary && (slices.ContainsFunc(other.Mounts, writes) || own.Source != "" && other.IsRuntime()) {
				return true
			}
		}
	}
	return false
}

// addStart makes the main container run the steps that the init containers have left out, before it runs its command.
func (p *pod) addStart(c *corev1.Container, start service.Start) {
	if len(start.Wait) == 0 && start.Kept == nil {
		return
	}
	c.Command = slices.Concat(literal(agent.Path, service.StartCommand, service.Argument(start)), p.agentWrappers(), p.commandLine(p.facts))
	c.Args = nil
	if len(start.Wait) > 0 && c.ReadinessProbe == nil && c.StartupProbe == nil {
		c.ReadinessProbe = endOfWaitProbe()
	}
}
