package task

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// This file decides which volumes a dump replaces. A dump contains only the database's own data, so it replaces a volume only if no other
// files can be written to that volume.

// A server is the container that holds the data of a declared store.
type server struct {
	workload  workload
	container corev1.Container
	store     datastores.Store
	// selected are the container's mounts of the store's volumes.
	selected []corev1.VolumeMount
}

// isClient reports whether the container mounts none of the store's volumes. Another container of its pod is then the server.
func (s server) isClient() bool { return len(s.selected) == 0 }

// declareDump adds a store to the inventory, and marks the volumes that its dump covers. If one of those volumes may have other files, the
// dump covers none of them, because a database cannot be restored from only some of its volumes.
func (in contents) declareDump(found *v1alpha1.Inventory, declared v1alpha1.FoundStore, s server) {
	var shared string
	volumes := selectedVolumes(found, declared, s.workload)
	s.selected = slices.DeleteFunc(slices.Clone(s.container.VolumeMounts), func(m corev1.VolumeMount) bool {
		return !slices.ContainsFunc(volumes, func(v *v1alpha1.FoundStore) bool { return m.Name == s.workload.volumeOf(v.VolumeClaim) })
	})
	volumes = slices.DeleteFunc(volumes, func(v *v1alpha1.FoundStore) bool { return !in.holdsData(s, v.VolumeClaim) })
	for _, v := range volumes {
		declared.Capacity += v.Capacity
		shared = cmp.Or(shared, in.otherFiles(s, v.VolumeClaim))
	}
	// A restore needs the store, because an earlier backup may have its dump. Only a dump can save the data of a volume that is being deleted.
	needed := in.restores || datastores.TraitsOf(s.store.Recipe).AlwaysDumped() || s.workload.deletingOf(in.claims) != ""
	if shared != "" && !needed {
		found.NotIncluded = append(found.NotIncluded, v1alpha1.Omission{
			Name: "dump of " + declared.Describe(), Reason: datastores.SharedVolume,
			Message: shared + ", so the database is copied as files; to get a dump, give the database its own volume",
		})
		return
	}
	if !datastores.TraitsOf(s.store.Recipe).Partial { // A partial dump does not replace the copy of any volume.
		s.cover(found, volumes, shared == "")
	}
	found.Stores = append(found.Stores, declared)
}

// cover records that the volumes have the server's data. exclusive is true if they have nothing else.
func (s server) cover(found *v1alpha1.Inventory, volumes []*v1alpha1.FoundStore, exclusive bool) {
	for _, v := range volumes {
		if exclusive && !v.Covered && s.workload.ofFurtherReplica(v.VolumeClaim) {
			found.NotIncluded = append(found.NotIncluded, v1alpha1.Omission{
				Name: "volume " + v.VolumeClaim, Reason: datastores.FurtherReplica,
				Message: "store " + s.store.Name + ` is dumped from one server; if the replicas hold different data, use "recipe: volume"`,
			})
		}
		v.Covered = exclusive
		v.CoveredBy = s.workload.ref()
	}
}

// selectedVolumes returns the workload's volumes that a store's declaration refers to.
func selectedVolumes(found *v1alpha1.Inventory, declared v1alpha1.FoundStore, w workload) (selected []*v1alpha1.FoundStore) {
	listed := declared.Declaration.Volumes
	for i, v := range found.Stores {
		if name := w.volumeOf(v.VolumeClaim); name != "" && v.Component == declared.Component && (len(listed) == 0 || slices.Contains(listed, name)) {
			selected = append(selected, &found.Stores[i])
		}
	}
	return selected
}

// holdsData reports whether a volume of the server's pod can have the store's data.
func (in contents) holdsData(s server, claim string) bool {
	if s.store.Down { // The store's commands mount only the first replica's volumes.
		return s.mounts(claim) && !s.workload.ofFurtherReplica(claim)
	}
	return s.mounts(claim) || s.isClient() || in.otherWriter(s, claim) == ""
}

func (s server) mounts(claim string) bool {
	return slices.ContainsFunc(s.container.VolumeMounts, func(m corev1.VolumeMount) bool { return m.Name == s.workload.volumeOf(claim) })
}

// otherFiles explains why a volume of the server may have files that its dump does not contain. It returns "" if there can be none.
func (in contents) otherFiles(s server, claim string) string {
	if writer := in.otherWriter(s, claim); writer != "" {
		return fmt.Sprintf("%s can also write to volume %s", writer, claim)
	}
	for _, m := range s.container.VolumeMounts {
		if m.Name == s.workload.volumeOf(claim) && !m.ReadOnly && s.isOutsideData(m) {
			return fmt.Sprintf("volume %s is mounted at %s, which is not the database's directory", claim, m.MountPath)
		}
	}
	return ""
}

// otherWriter names a container or CronJob, other than the server, that can write to a volume. It returns "" if there is none.
func (in contents) otherWriter(s server, claim string) string {
	for _, w := range in.workloads {
		for _, c := range in.userContainers(w, w.ref() == s.workload.ref()) {
			switch {
			case !writes(c, w.volumeOf(claim)), w.ref() == s.workload.ref() && (c.Name == s.container.Name || s.isClient()):
			case w.isService():
				return "service " + w.service()
			default:
				return "container " + c.Name + " of " + w.ref()
			}
		}
	}
	for _, job := range in.cronJobs {
		w := workload{template: job.Spec.JobTemplate.Spec.Template}
		if slices.ContainsFunc(slices.Concat(w.template.Spec.InitContainers, w.template.Spec.Containers), func(c corev1.Container) bool { return writes(c, w.volumeOf(claim)) }) {
			return "CronJob " + job.Name
		}
	}
	return ""
}

// userContainers returns the containers of a workload that may write data of their own. It omits the init containers that only prepare
// volumes: those that Steading adds to the runtime and the services, and those of the server's own pod.
func (in contents) userContainers(w workload, ofServer bool) []corev1.Container {
	prepares := func(c corev1.Container) bool {
		sidecar := c.RestartPolicy != nil
		oneOff := w.isService() && c.Name == names.ServiceContainer
		return (ofServer || w.isRuntimeOrService(in.tenant)) && !sidecar && !oneOff
	}
	return slices.Concat(slices.DeleteFunc(slices.Clone(w.template.Spec.InitContainers), prepares), w.template.Spec.Containers)
}

func writes(c corev1.Container, volume string) bool {
	return slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.Name == volume && !m.ReadOnly })
}

// isOutsideData reports whether a mount of the server gives access to more than the database's directory. Images and charts may move that
// directory, so a mount at an unusual path counts only if another mount is the more likely place of the data.
func (s server) isOutsideData(m corev1.VolumeMount) bool {
	data := datastores.TraitsOf(s.store.Recipe).Data
	switch {
	case data == "", isUsualPlace(m, data):
		return false
	case within(m.MountPath, data): // An example is /var/lib/postgresql/backups.
		return slices.ContainsFunc(s.selected, func(other corev1.VolumeMount) bool { return isUsualPlace(other, data) })
	case within(data, m.MountPath):
		return true
	}
	return slices.ContainsFunc(s.container.VolumeMounts, func(other corev1.VolumeMount) bool {
		if other.Name == m.Name {
			return other.SubPath != m.SubPath || within(other.MountPath, data)
		}
		return len(s.store.Volumes) == 0 && within(other.MountPath, data)
	})
}

// isUsualPlace reports whether a mount is the database's directory, or its subdirectory "data", which PostgreSQL's image uses.
func isUsualPlace(m corev1.VolumeMount, data string) bool {
	return path.Clean(m.MountPath) == data || within(m.MountPath, path.Join(data, "data"))
}

func within(name, dir string) bool {
	return strings.HasPrefix(path.Clean(name)+"/", strings.TrimSuffix(path.Clean(dir), "/")+"/")
}
