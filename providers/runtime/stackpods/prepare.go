package stackpods

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
	"github.com/steading-dev/steading/providers/runtime/skipinit"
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

// startState returns the container's quick-start state. A preparation that has not run the service's image also serves a rebuilt image. That
// image must be named by its digest, because only a full start shows which image the node has under a tag.
func (p *pod) startState() skipinit.State {
	s := p.env.Starts[p.Name]
	if s.Record != nil && p.checkedMounts != nil && strings.Contains(p.Image, "@") {
		record := *s.Record
		record.Image = p.facts
		s.Record = &record
	}
	return s
}

// mountsAgent reports whether a full start with this template uses [skipinit.MountAgent]. A failed mount is detected in the container that
// prepares the volumes, so the pod must have that container, and its image must be known to exist.
func (p *pod) mountsAgent(template string) bool {
	isPrepared := slices.ContainsFunc(p.spec.InitContainers, func(c corev1.Container) bool { return c.Name == imagevolumes.Container })
	return isPrepared && skipinit.CopiesAgent(p.spec) && p.env.Starts[p.Name].MountsAgent(template, func() bool {
		return p.facts.Digest != "" && p.env.ImageVolumes != nil && p.env.ImageVolumes()
	})
}

// ImageVolumeTrial returns a minimal pod that mounts the agent's image.
func (c Chart) ImageVolumeTrial() corev1.PodSpec {
	container := builder{Input: Input{Chart: c}}.agentContainer(names.ServiceContainer, corev1.ResourceRequirements{})
	container.VolumeMounts = []corev1.VolumeMount{agentMount()}
	return corev1.PodSpec{
		Containers: []corev1.Container{container}, AutomountServiceAccountToken: new(false),
		Volumes: []corev1.Volume{{Name: agentVolume, VolumeSource: corev1.VolumeSource{Image: &corev1.ImageVolumeSource{Reference: c.Agent}}}},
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
