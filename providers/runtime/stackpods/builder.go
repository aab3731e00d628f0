package stackpods

import (
	"fmt"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/agent"
	buildagent "github.com/steading-dev/steading/agent/builder"
	"github.com/steading-dev/steading/apis/names"
)

const (
	// buildUser is the only user that has a range of subordinate IDs in BuildKit's image.
	buildUser = 1000
	// pullVolume is the name of the volume that holds the credential for pulling base images. It is mounted at pullFolder.
	pullVolume, pullFolder = "pull", "/.steading/pull"
)

func (b builder) buildsImages() bool { return b.Workspace != nil && b.Workspace.Builder != nil }

// completeBuilder turns the runtime's pod into a builder pod. Its container does not run as root and has no added capabilities. The
// container must run without seccomp and AppArmor, whose default profiles forbid user namespaces and mounts. It also allows privilege
// escalation, which newuidmap needs.
func (p *pod) completeBuilder() {
	w := p.env.Workspace
	cache := corev1.VolumeMount{Name: homeVolume, MountPath: buildagent.Mount}
	daemon := []string{agent.Path, buildagent.DaemonCommand, strconv.FormatInt(w.Share.Storage.Value(), 10)}
	main := corev1.Container{
		Name: names.RuntimeContainer, Image: p.env.Image, Resources: *p.resources.DeepCopy(),
		Command:                  literal(slices.Concat([]string{agent.Path, "init", "1", "rootlesskit"}, daemon, w.Builder.InsecureRegistries)...),
		VolumeMounts:             []corev1.VolumeMount{cache, agentMount()},
		TerminationMessagePolicy: corev1.TerminationMessageFallbackToLogsOnError,
		SecurityContext: &corev1.SecurityContext{
			RunAsUser: new(int64(buildUser)), RunAsGroup: new(int64(buildUser)), RunAsNonRoot: new(true),
			SeccompProfile:  &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeUnconfined},
			AppArmorProfile: &corev1.AppArmorProfile{Type: corev1.AppArmorProfileTypeUnconfined},
		},
	}
	// A build may use all of its memory, so request the whole limit. A build step can also write outside the volume, so limit ephemeral
	// storage too.
	main.Resources.Requests[corev1.ResourceMemory] = w.Share.Memory
	main.Resources.Requests[corev1.ResourceEphemeralStorage] = resource.MustParse("64Mi")
	main.Resources.Limits[corev1.ResourceEphemeralStorage] = resource.MustParse("1Gi")
	if len(p.env.PullSecrets) > 0 {
		main.Env = []corev1.EnvVar{{Name: "DOCKER_CONFIG", Value: pullFolder}}
		main.VolumeMounts = append(main.VolumeMounts, corev1.VolumeMount{Name: pullVolume, MountPath: pullFolder, ReadOnly: true})
		p.spec.Volumes = append(p.spec.Volumes, corev1.Volume{Name: pullVolume, VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{
			SecretName: names.PullSecret, Items: []corev1.KeyToPath{{Key: corev1.DockerConfigJsonKey, Path: "config.json"}},
		}}})
	}
	p.spec.InitContainers = append(p.spec.InitContainers, p.cacheOwnerContainer())
	p.spec.Containers = []corev1.Container{main}
}

// cacheOwnerContainer returns an init container that makes BuildKit's user the owner of the cache volume. An fsGroup is not used instead,
// because it would change the group of all cached layers.
func (p *pod) cacheOwnerContainer() corev1.Container {
	return corev1.Container{
		Name: "prepare-cache", Image: p.env.Image, Command: []string{"chown", fmt.Sprintf("%d:%[1]d", buildUser), "/cache"}, Resources: p.resources,
		VolumeMounts: []corev1.VolumeMount{{Name: homeVolume, MountPath: "/cache"}},
		SecurityContext: &corev1.SecurityContext{
			RunAsUser: new(int64(0)), AllowPrivilegeEscalation: new(false), ReadOnlyRootFilesystem: new(true), SeccompProfile: seccomp(),
			Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}, Add: []corev1.Capability{"CHOWN"}},
		},
	}
}
