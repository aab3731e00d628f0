package workload

import (
	"context"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/pull"
)

// maxDigests limits how many of an image's digests pin tries, and thereby how many calls a tenant's machine can cause.
const maxDigests = 16

// resolvesTag reports whether an image is an environment's tag that is not pinned yet. The node's copy of such a tag may be outdated.
func resolvesTag(w *v1alpha1.Workload, image string) bool {
	return w.Spec.ForProvider.Environment != nil && !strings.Contains(image, "@")
}

// pin records the digest of an environment's image in the status, so that a moved tag does not change the running image. The digest comes
// from the node, because the control plane may have no route to the registry. An image that was built on the node has no digest, and is not
// pinned.
func (e *external) pin(ctx context.Context, w *v1alpha1.Workload) error {
	name := pull.ImageOf(w)
	if w.Spec.ForProvider.Environment == nil || name == w.Status.AtProvider.PinnedImage {
		return nil
	}
	w.Status.AtProvider.PinnedImage = ""
	if strings.Contains(name, "@") {
		return nil
	}
	image, err := e.engine.Image(ctx, name)
	if err != nil {
		return err
	}
	// Use the first digest under which the node finds the image in this repository. Other digests may belong to other repositories.
	for _, digest := range image.Digests[:min(len(image.Digests), maxDigests)] {
		pinned := name + "@" + digest
		if _, err := e.engine.Image(ctx, pinned); err == nil {
			w.Status.AtProvider.PinnedImage = pinned
			return nil
		} else if !errors.Is(err, engine.ErrNotFound) {
			return err
		}
	}
	return nil
}
