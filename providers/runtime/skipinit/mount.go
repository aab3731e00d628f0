package skipinit

import (
	"path"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/apis/podstate"
)

// annotationMount on a Deployment is mountUsed while its pods use [MountAgent], and mountFailed once such a pod could not start.
const (
	annotationMount = "steading.dev/agent-mount"
	mountUsed       = "used"
	mountFailed     = "failed"
)

// MountAgent replaces the init container that copies the agent with a mount of the agent's image. The pod must have that container.
func MountAgent(d *appsv1.Deployment) {
	pod := &d.Spec.Template.Spec
	at := slices.IndexFunc(pod.InitContainers, isAgentContainer)
	image, volume := pod.InitContainers[at].Image, pod.InitContainers[at].VolumeMounts[0].Name
	pod.InitContainers = slices.Delete(pod.InitContainers, at, at+1)
	for i, v := range pod.Volumes {
		if v.Name == volume {
			pod.Volumes[i].VolumeSource = corev1.VolumeSource{Image: &corev1.ImageVolumeSource{Reference: image}}
		}
	}
	for _, c := range slices.Concat(pod.InitContainers, pod.Containers) {
		for i, m := range c.VolumeMounts {
			if m.Name == volume {
				c.VolumeMounts[i].SubPath = strings.TrimPrefix(path.Dir(agent.PathInAgentImage), "/")
			}
		}
	}
	d.Annotations[annotationMount] = mountUsed
	d.Spec.Template.Annotations[podstate.AnnotationMountsAgent] = "true"
}

// HasMountedAgent reports whether a Deployment's pods use [MountAgent]. It does not read their template.
func HasMountedAgent(d *appsv1.Deployment) bool { return d.Annotations[annotationMount] == mountUsed }

// CopiesAgent reports whether a pod has an init container that only copies the agent.
func CopiesAgent(pod corev1.PodSpec) bool {
	return slices.ContainsFunc(pod.InitContainers, isAgentContainer)
}

func isAgentContainer(c corev1.Container) bool { return c.Name == AgentContainer }

// MountsAgent reports whether the full start with this template uses [MountAgent]. A running pod keeps its form. Otherwise, supported
// decides.
func (s State) MountsAgent(template string, supported func() bool) bool {
	if s.Running == template {
		return s.Mounted
	}
	return !s.MountFailed && supported()
}

// KeepMountFailure records a failed mount in the annotations of the next Deployment, so that no later start repeats it.
func (s State) KeepMountFailure(annotations map[string]string) {
	if s.MountFailed {
		annotations[annotationMount] = mountFailed
	}
}

func hasFailedMount(d *appsv1.Deployment, own []corev1.Pod) bool {
	return d.Annotations[annotationMount] == mountFailed || slices.ContainsFunc(own, func(pod corev1.Pod) bool {
		return podstate.MountsAgent(&pod) && isUnprepared(pod)
	})
}
