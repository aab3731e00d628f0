package environment

import (
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// keptVolumes returns the volumes that removed components have left, and those that were removed from spec.volumes.
// A component that is back has found its own again.
func (s *stages) keptVolumes() (all []steading.KeptVolume) {
	if s.boundary == nil {
		return nil
	}
	for _, v := range s.boundary.Status.AtProvider.KeptVolumes {
		if !s.claims(v.Component) && s.components[v.Component] == nil && !s.listsVolume(v.Name) {
			all = append(all, v)
		}
	}
	return all
}

// purge returns the UIDs of the kept volumes that the claim asks to delete.
func (s *stages) purge() (uids []string) {
	asked := strings.FieldsFunc(s.env.Annotations[names.AnnotationPurgeVolumes], func(r rune) bool { return r == ',' || r == ' ' })
	for _, v := range s.keptVolumes() {
		if slices.Contains(asked, string(v.UID)) && s.env.Spec.State != steading.StatePlanned {
			uids = append(uids, string(v.UID))
		}
	}
	return uids
}
