package admission

import (
	"cmp"
	_ "crypto/sha256" // Package reference accepts only digests whose hash is linked in.
	"slices"
	"strings"

	"github.com/distribution/reference"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// allowImage refuses an image that the operator does not allow.
func (t *decider) allowImage(a Applicant, v *verdict) *v1alpha1.Refusal {
	if w := a.asked(); w.Image != "" {
		if !allowed(w.Image, t.AllowedImages) {
			repository, _ := repositoryOf(w.Image)
			return refuse(steading.ReasonImageDenied,
				"image %s is in none of the places that the operator allows (%s): choose another, or ask the operator to add it to allowedImages of the ClusterProviderConfig",
				repository, cmp.Or(strings.Join(t.AllowedImages, ", "), "none"))
		}
		v.step("run image %s", w.Image)
	}
	return nil
}

// allowed reports whether an image is in one of these registries, paths or repositories.
func allowed(image string, places []string) bool {
	repository, valid := repositoryOf(image)
	return valid && slices.ContainsFunc(places, func(p string) bool {
		return strings.HasPrefix(repository+"/", strings.TrimSuffix(p, "/")+"/")
	})
}

// repositoryOf returns an image's fully qualified repository, such as docker.io/library/node for node:22. It returns an invalid
// name as it is.
func repositoryOf(image string) (repository string, valid bool) {
	parse := reference.ParseAnyReference
	if strings.HasPrefix(image, "index.docker.io/") {
		parse = reference.Parse // allowedImages tells this old name of Docker Hub from docker.io.
	}
	ref, _ := parse(image)
	if named, ok := ref.(reference.Named); ok {
		return named.Name(), true
	}
	return image, false
}
