package origin

import (
	"slices"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/environment/observed"
)

// maxEarlyData limits the size of a restore with an early start, because a restore cannot borrow the CPU of services that have pods.
const maxEarlyData = 1 << 30

// AllowsEarlyStart reports whether the pods of a new environment's services may start, and wait, during its restore. That is the case for a
// small restore that only fills volumes, because dumps and hooks need running services.
func AllowsEarlyStart(e *observed.Environment) bool {
	p, hasHooks := progress(e), func(c steading.Container) bool { return c.Hooks != nil }
	switch {
	case !AwaitsData(e), p.Phase != backupv1.Running, e.Release != nil && !e.Release.Spec.ForProvider.StartsEarly:
		return false
	case len(e.Spec.Services) == 0, len(e.Spec.Components) > 0, slices.ContainsFunc(e.Spec.Containers(), hasHooks):
		return false
	case e.Labels[names.LabelRehearsal] != "", e.Annotations[names.AnnotationAdoptFrom] != "":
		return false
	case steading.SyncedVolume(e.Spec.Volumes) != nil: // The plugin would send the project's files before the restore.
		return false
	}
	var size int64
	for _, s := range p.Stores {
		if s.Kind != "volume" {
			return false
		}
		size += s.WholeDataSize
	}
	return size <= maxEarlyData
}
