package boundary

import (
	"cmp"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/environment/observed"
)

// keptVolumes returns the volumes that a change has removed from a chart or from spec.volumes. It omits the volumes of a component
// that is being added again, which reuses them, and those of a component that is still being uninstalled.
func keptVolumes(e *observed.Environment) (all []steading.KeptVolume) {
	if e.Boundary == nil {
		return nil
	}
	for _, v := range e.Boundary.Status.AtProvider.KeptVolumes {
		r := e.Components[v.Component]
		installed := r != nil && r.Status.AtProvider.State != ""
		if e.ClaimsComponent(v.Component) != installed || listsVolume(e, v.Name) {
			continue
		}
		v.InUse = mayBeMounted(cmp.Or(r, e.Release), v.Name) || v.Name == names.DockerClaim(e.ID.Tenant) && mayRunDocker(e.Release)
		all = append(all, v)
	}
	return all
}

// uncreatedVolumes returns the entries of spec.volumes that have no bound volume after a rejected or failed change. It returns nil during a
// normal rollout, whose progress would cost status writes.
func uncreatedVolumes(e *observed.Environment) (all []string) {
	o := cmp.Or(e.Release, &runtimev1.Release{}).Status.AtProvider
	if e.Refusal() == nil && o.State != runtimev1.ReleaseFailed && o.State != runtimev1.ReleaseRolledBack {
		return nil
	}
	existing := slices.Clone(o.Deployed.GetVolumes())
	for _, v := range cmp.Or(o.Volumes, &runtimev1.VolumeRecord{}).Claims {
		existing = append(existing, v.Name)
	}
	for _, v := range cmp.Or(e.Boundary, &runtimev1.Boundary{}).Status.AtProvider.KeptVolumes {
		existing = append(existing, v.Name)
	}
	for _, v := range e.Spec.Volumes {
		if !slices.Contains(existing, names.VolumeClaim(e.ID.Tenant, v.Name)) {
			all = append(all, v.Name)
		}
	}
	return all
}

// listsVolume reports whether the named PersistentVolumeClaim belongs to an entry of spec.volumes, in either the Environment or the
// deployed Release.
func listsVolume(e *observed.Environment, claim string) bool {
	listed := e.Spec.Volumes
	if e.Release != nil {
		listed = slices.Concat(listed, e.Release.Spec.ForProvider.Workspace.GetStack().Volumes)
	}
	return slices.ContainsFunc(listed, func(v steading.Volume) bool { return names.VolumeClaim(e.ID.Tenant, v.Name) == claim })
}

// mayBeMounted reports whether a volume belongs to the current deployment, or to the deployment that a failed start is rolled back to.
func mayBeMounted(r *runtimev1.Release, claim string) bool {
	if r == nil {
		return false
	}
	o := r.Status.AtProvider
	starting := r.Spec.ForProvider.Power != steading.PowerStopped
	return slices.Contains(o.Deployed.GetVolumes(), claim) || starting && slices.Contains(o.Ran.GetVolumes(), claim)
}

// purge returns the UIDs of the retained volumes whose deletion the claim requests.
func purge(e *observed.Environment) (uids []string) {
	asked := strings.FieldsFunc(e.Annotations[names.AnnotationPurgeVolumes], func(r rune) bool { return r == ',' || r == ' ' })
	for _, v := range keptVolumes(e) {
		if slices.Contains(asked, string(v.UID)) && !v.InUse && !e.Planned() {
			uids = append(uids, string(v.UID))
		}
	}
	return uids
}
