package release

import (
	"context"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

const (
	// maxDigests limits the number of digests in a Release's status.
	maxDigests = 96
	// tagAge is how long the result of a tag lookup is cached, even if the lookup failed.
	tagAge = 10 * time.Minute
)

func remembered(st *v1alpha1.ReleaseObservation, key string) string {
	return ptr.Deref(st.Digests, nil)[key]
}

// firstDigest returns the digest that the status records under key. If there is none, it records and returns the given digest.
func firstDigest(st *v1alpha1.ReleaseObservation, key, digest string) string {
	if first := remembered(st, key); first != "" {
		return first
	}
	if st.Digests == nil {
		st.Digests = &map[string]string{}
	}
	if all := *st.Digests; len(all) < maxDigests {
		all[key] = digest
	}
	return digest
}

// movedOnNode returns a warning if a container's tag now runs with a different digest.
func movedOnNode(st *v1alpha1.ReleaseObservation, c corev1.ContainerStatus) string {
	_, digest, ok := strings.Cut(c.ImageID, "@")
	if !ok || firstDigest(st, c.Image, digest) == digest {
		return ""
	}
	(*st.Digests)[v1alpha1.MovedPrefix+c.Image] = digest
	return fmt.Sprintf("tag %s has moved: its digest was %.19s at the first start, and is now %.19s", c.Image, remembered(st, c.Image), digest)
}

// movedInRegistry returns a warning if the tag of a runtime image in the tenant's registry was overwritten.
func (e *external) movedInRegistry(ctx context.Context, mg *v1alpha1.Release) string {
	st := &mg.Status.AtProvider
	if st.Image == nil || !tagOfTenant(st.Image, mg.Spec.ForProvider.Registry) {
		return ""
	}
	// Use a separate key, because a node and the registry may report different digests for the same image.
	key := "registry:" + st.Image.Ref
	digest := e.source.published(ctx, mg.Spec.ForProvider, st.Image.Ref, remembered(st, key) == "")
	if digest == "" || firstDigest(st, key, digest) == digest {
		return ""
	}
	return fmt.Sprintf("tag %s has moved in its registry from %.19s to %.19s, but nodes that cached the old image might not pull the new image: publish the image as a new version", st.Image.Ref, remembered(st, key), digest)
}

// tagOfTenant reports whether an image is a tag in the tenant's registry. Other registries are not polled.
func tagOfTenant(i *steading.ChosenImage, r *steading.Registry) bool {
	if i.Reason == imageRequested {
		return r != nil && strings.HasPrefix(i.Ref, r.Prefix+"/") && !strings.Contains(i.Ref, "@")
	}
	return i.Reason == imageConfirmed
}

func (r registries) published(ctx context.Context, p v1alpha1.ReleaseParameters, image string, fresh bool) string {
	kept, known := r.tags.Get(image)
	digest, _ := kept.(string)
	if known && (!fresh || digest == "") {
		return digest
	}
	if c, err := r.client(ctx, p); err == nil {
		digest, _ = c.Digest(ctx, image) // Ignore the error: a failed lookup only means that there is no warning.
	}
	r.tags.Set(image, digest, tagAge)
	return digest
}
