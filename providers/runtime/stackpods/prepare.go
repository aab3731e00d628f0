package stackpods

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
)

// canPrepareInAgentImage reports whether a service's plan can run in the init container that installs the agent, which saves a container
// and a step of the kubelet. The main container then checks for unmounted VOLUMEs.
func (p *pod) canPrepareInAgentImage() bool {
	rest := p.plan
	rest.Kept = nil
	rest.KeepAgent = false
	rest.Fill = slices.DeleteFunc(slices.Clone(rest.Fill), func(f imagevolumes.Folders) bool { return f.Path == "" })
	switch {
	case p.env.PrepareInImage, service.Argument(rest) != service.Argument(service.Plan{}):
		return false
	case p.facts.Digest == "": // Unmounted VOLUMEs are likely, and the service should not appear to crash because of them.
		return false
	case p.Once, p.init() != imageconfig.Agent && !p.isOneOff(): // The check needs a main container that starts with the agent.
		return false
	default: // Hooks and the other init containers must not run before the check.
		return len(p.PostStart)+len(p.PreStop)+len(p.link) == 0 && !p.extendsTrustStores()
	}
}

// installAndPrepare returns the only init container of a service whose plan needs nothing from its image.
func (p *pod) installAndPrepare() corev1.Container {
	c := p.prepare(imagevolumes.Container, p.env.Chart.Agent, p.resources)
	c.Command = literal(agent.PathInAgentImage, "install", agent.Path, service.Argument(p.plan))
	c.VolumeMounts = slices.Clone(c.VolumeMounts)
	c.VolumeMounts[slices.IndexFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.Name == agentVolume })].ReadOnly = false
	return c
}
