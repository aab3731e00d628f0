package decide

import (
	"fmt"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/diskspace"
)

// Enlarge returns the advice that gives a volume of an environment a new size in bytes.
func Enlarge(spec steading.EnvironmentSpec, volume runtimev1.FoundStore, size int64) string {
	if volume.Component != names.RuntimeContainer {
		return fmt.Sprintf("enlarge PersistentVolumeClaim %s of component %s to %s", volume.VolumeClaim, volume.Component, diskspace.Quantity(size))
	}
	if volume.Name == "home" {
		return diskspace.Enlarge("", false, size)
	}
	synced := steading.SyncedVolume(spec.Volumes)
	for _, v := range spec.Volumes {
		if names.PodVolume(v.Name) == volume.Name {
			return diskspace.Enlarge(v.Name, synced != nil && synced.Name == v.Name, size)
		}
	}
	return fmt.Sprintf("enlarge PersistentVolumeClaim %s to %s", volume.VolumeClaim, diskspace.Quantity(size))
}
