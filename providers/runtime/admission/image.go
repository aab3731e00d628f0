package admission

import (
	"cmp"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/imagerepo"
)

// allowImage rejects an image that the operator does not allow.
func (t *decider) allowImage(a Applicant, v *evaluation) *v1alpha1.Refusal {
	if w := a.requestedWorkspace(); w.Image != "" {
		if !allowed(w.Image, t.AllowedImages) {
			name, _ := imagerepo.Of(w.Image)
			return refuse(steading.ReasonImageDenied,
				"image %s is not from an allowed registry or repository (%s): choose another image, or ask the operator to add this image to allowedImages in the ClusterProviderConfig",
				name, cmp.Or(strings.Join(t.AllowedImages, ", "), "none"))
		}
		v.step("run image %s", w.Image)
	}
	return nil
}

// allowed reports whether image belongs to one of the given places, each of which is a registry, a path in a registry, or a repository.
func allowed(image string, places []string) bool {
	name, valid := imagerepo.Of(image)
	return valid && slices.ContainsFunc(places, func(p string) bool {
		return strings.HasPrefix(name+"/", strings.TrimSuffix(p, "/")+"/")
	})
}
