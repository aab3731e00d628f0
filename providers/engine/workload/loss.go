package workload

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process"
)

// Limits on the status: maxVolumes on the number of volumes, and maxName on the length of a name or path.
const (
	maxVolumes = 64
	maxName    = 1024
)

// usedVolumes returns the volumes of a container, or nil.
func usedVolumes(have engine.Workload) *v1alpha1.UsedVolumes {
	if len(have.Volumes) == 0 {
		return nil
	}
	used := &v1alpha1.UsedVolumes{Paths: map[string]string{}, Run: digest(fmt.Append(nil, have.ID, have.StartedAt.Unix()))[:8]}
	for _, name := range slices.Sorted(maps.Keys(have.Volumes))[:min(len(have.Volumes), maxVolumes)] {
		used.Paths[fmt.Sprintf("%.*s", maxName, name)] = fmt.Sprintf("%.*s", maxName, have.Volumes[name])
	}
	return used
}

// lostVolumes returns the volumes that held data but no longer exist, so that the next container would get empty ones. Volumes can be lost
// only if the node no longer has the container.
func lostVolumes(w *v1alpha1.Workload, have engine.Workload) []string {
	used := w.Status.AtProvider.Volumes
	if used == nil || have.State != engine.Incomplete {
		return nil
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(used.Paths)), func(name string) bool {
		_, left := have.Volumes[name]
		declared := slices.ContainsFunc(w.Spec.ForProvider.Volumes, func(v v1alpha1.Volume) bool { return v.Name == name })
		return left || !declared && !engine.IsImageVolume(name)
	})
}

// loss returns a message that lists the paths of lost volumes and explains how to proceed. It returns "" if no volume is lost, or if
// spec.forProvider.acceptLoss accepts the loss.
func (e *external) loss(w *v1alpha1.Workload) string {
	lost := lostVolumes(w, e.have)
	if len(lost) == 0 {
		return ""
	}
	used := w.Status.AtProvider.Volumes
	value := "lost-" + digest(fmt.Append(nil, used.Run, lost))[:8]
	if w.Spec.ForProvider.AcceptLoss == value {
		return ""
	}
	var paths []string
	for _, name := range lost {
		paths = append(paths, used.Paths[name])
	}
	accept := "set spec.forProvider.acceptLoss: " + value
	if of := w.Spec.ForProvider.Environment; of != nil {
		accept = fmt.Sprintf("run kubectl annotate --overwrite environment %s -n %s %s=%s",
			of.Claim.Name, of.Claim.Namespace, names.AnnotationAcceptLoss, value)
	}
	return fmt.Sprintf("the machine has lost the files in %.300s, as can happen after docker system prune --volumes. "+
		"Restore %.300s on the machine. To continue without the files instead, %s", strings.Join(paths, ", "), e.placesOf(w, lost), accept)
}

// placesOf returns the volumes' names or directories as they appear on the machine.
func (e *external) placesOf(w *v1alpha1.Workload, volumes []string) string {
	var all []string
	for _, name := range volumes {
		place := "volume " + names.ContainerVolume(refOf(w).UID, name)
		if e.node.Status.AtProvider.Type == "process" {
			place = "directory " + process.VolumeFolder(e.config.Process.Root, refOf(w), name)
		}
		all = append(all, place)
	}
	return strings.Join(all, ", ")
}
