package stackpods

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/dockerd"
)

const dockerContainer = "docker"

var dockerSocket = corev1.VolumeMount{Name: "docker-socket", MountPath: "/run/docker"}

// addDocker adds a docker daemon to the runtime as a sidecar. The pod then has no fsGroup, because an fsGroup would change the group of all
// of docker's layers.
func (p *pod) addDocker() {
	chart := p.env.Chart
	daemon := dockerd.Daemon{Name: dockerContainer, Image: chart.Docker.Image, Socket: dockerSocket, Group: chart.Runtime.User}.Container()
	daemon.Resources = chart.Docker.Resources
	daemon.StartupProbe = &corev1.Probe{ProbeHandler: dockerd.ReadyProbe(), PeriodSeconds: 2, TimeoutSeconds: 5, FailureThreshold: 30}
	daemon.ReadinessProbe = &corev1.Probe{ProbeHandler: dockerd.ReadyProbe(), PeriodSeconds: 10, TimeoutSeconds: 5}
	// Mount the home volume too, so that bind mounts from the runtime's home exist for the daemon.
	daemon.VolumeMounts = append(daemon.VolumeMounts, p.homeMounts()...)
	p.spec.Containers[0].VolumeMounts = append(p.spec.Containers[0].VolumeMounts, dockerSocket)
	p.spec.Containers = append(p.spec.Containers, daemon)
	p.spec.Volumes = append(p.spec.Volumes, claimed(daemon.Name, names.DockerClaim(p.env.Tenant)),
		emptyVolume(dockerSocket.Name, corev1.EmptyDirVolumeSource{SizeLimit: new(resource.MustParse("16Mi"))}))
	p.spec.InitContainers = slices.Insert(p.spec.InitContainers, 0, p.homePermissionsContainer())
	if p.customImage() {
		p.spec.SecurityContext.SupplementalGroups = []int64{chart.Runtime.User}
	}
}

// homePermissionsContainer returns an init container that makes the home volume writable for the runtime's user.
func (p *pod) homePermissionsContainer() corev1.Container {
	chart := p.env.Chart
	command, right := []string{"chown", fmt.Sprintf("%d:%[1]d", chart.Runtime.User)}, corev1.Capability("CHOWN")
	if p.customImage() { // The image's user is unknown here, and must be able to create its home in this directory.
		command, right = []string{"chmod", "0777"}, "FOWNER"
	}
	return corev1.Container{
		Name: "prepare-home", Image: chart.Docker.Image, Command: append(command, steading.DefaultHomePath), Resources: chart.Docker.Init.Resources,
		VolumeMounts: []corev1.VolumeMount{{Name: homeVolume, MountPath: steading.DefaultHomePath}},
		SecurityContext: &corev1.SecurityContext{
			RunAsUser: new(int64(0)), AllowPrivilegeEscalation: new(false), ReadOnlyRootFilesystem: new(true), SeccompProfile: seccomp(),
			Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}, Add: []corev1.Capability{right}},
		},
	}
}
