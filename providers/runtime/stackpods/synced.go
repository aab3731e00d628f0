package stackpods

import (
	"path"
	"strconv"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent/filesync"
	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func (b builder) isSynced(volume string) bool {
	synced := steading.SyncedVolume(b.stack.Volumes)
	return synced != nil && synced.Name == volume
}

// awaitFiles makes the container wait until the first file sync is complete. Otherwise it could start with partial files, and the kubelet
// would create a directory in place of a missing file.
func (p *parts) awaitFiles(volume string, mount steading.Mount) {
	p.plan.Sent = append(p.plan.Sent, service.Sent{Volume: volume, SubPath: path.Join("/", mount.SubPath)[1:]})
	if mount.FollowsImage {
		p.plan.Follow = append(p.plan.Follow, imagevolumes.Folders{Volume: volume, Folder: path.Join(dataFolder, mount.SubPath), Path: mount.Path})
	}
}

// revisionVariables returns an environment variable that changes with the revisions of the container's mounts. A new revision therefore
// replaces the pod. Because only a variable changes, the new pod can still use a quick start.
func (p *pod) revisionVariables() []corev1.EnvVar {
	revisions := map[string]string{}
	for _, m := range p.Mounts {
		if m.Revision != "" {
			revisions[m.Path] = m.Revision
		}
	}
	if len(revisions) == 0 {
		return nil
	}
	return []corev1.EnvVar{{Name: "STEADING_FILES", Value: Digest(revisions)}}
}

// receiver returns the Workload of the pod that receives synced files. The kubectl plugin runs the in-pod agent there to sync them. The pod
// mounts only the synced volume and otherwise idles, so backups do not pause it.
func (b builder) receiver(v steading.Volume) Workload {
	p := &pod{Container: b.container(names.SyncService), env: b}
	p.resources = b.Site.raiseRequests(b.resourcesOf(p.Container))
	volume := names.PodVolume(v.Name)

	c := b.agentContainer(names.SyncContainer, p.resources)
	c.Args = []string{service.RestCommand}
	c.VolumeMounts = []corev1.VolumeMount{{Name: volume, MountPath: filesync.Mount}}
	// Give each process less than half of the memory, because two agent processes may run at once: a watch and another command.
	c.Env = []corev1.EnvVar{{Name: "GOMEMLIMIT", Value: strconv.FormatInt(p.resources.Limits.Memory().Value()*2/5, 10)}}
	// Run as root, because the files on the synced volume may belong to any user.
	s := c.SecurityContext
	s.RunAsNonRoot = nil
	s.RunAsUser, s.RunAsGroup = new(int64(0)), new(int64(0))
	s.Capabilities.Add = []corev1.Capability{"CHOWN", "DAC_OVERRIDE", "FOWNER"}

	p.spec = corev1.PodSpec{
		AutomountServiceAccountToken: new(false), EnableServiceLinks: new(false), TerminationGracePeriodSeconds: new(int64(5)),
		Containers: []corev1.Container{c}, Volumes: []corev1.Volume{claimed(volume, names.VolumeClaim(b.Tenant, v.Name))},
		SecurityContext: &corev1.PodSecurityContext{},
	}
	p.applySite()
	p.revision = Digest(p.spec)
	d := p.deployment()
	d.Spec.Template.Annotations[defaultContainer] = names.SyncContainer
	return Workload{Service: p.Name, Name: d.Name, Annotations: d.Annotations, Spec: d.Spec, Secret: names.ServiceSettings(b.Tenant, p.Name)}
}
