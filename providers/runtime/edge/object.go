package edge

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/providers/internal/ensure"
)

// A change is a planned write, with the client that performs it.
type change struct {
	as client.Client
	// want is the desired object. If want and patch are nil, the change deletes have.
	want client.Object
	// have is the existing object, or nil.
	have client.Object
	// patch, if set, is applied to have. It is used if the Edge owns only a part of the object.
	patch client.Patch
	// shared is true for the gate's own objects, which another Edge may write first.
	shared bool
}

func (c change) apply(ctx context.Context) error {
	err := c.write(ctx)
	if c.shared && (kerrors.IsAlreadyExists(err) || kerrors.IsConflict(err)) {
		return nil
	}
	return err
}

func (c change) write(ctx context.Context) error {
	switch {
	case c.patch != nil:
		return errors.Wrapf(c.as.Patch(ctx, c.have, c.patch), "cannot change %s", ensure.Describe(c.have))
	case c.want == nil:
		return remove(ctx, c.as, c.have)
	case c.have == nil:
		err := c.as.Create(ctx, c.want)
		if apimeta.IsNoMatchError(err) {
			return nil // Ignore the error: the CRD exists, and its kind will be served shortly.
		}
		return errors.Wrapf(err, "cannot create %s", ensure.Describe(c.want))
	default:
		return errors.Wrapf(c.as.Update(ctx, ensure.Merge(c.want, c.have)), "cannot update %s", ensure.Describe(c.want))
	}
}

// remove deletes an object unless it was replaced since it was read. A Certificate is deleted in the foreground, so that it outlasts
// its challenges and their DNS records.
func remove(ctx context.Context, as client.Client, obj client.Object) error {
	if obj.GetObjectKind().GroupVersionKind() == certificateKind {
		return ensure.Delete(ctx, as, obj, client.PropagationPolicy(metav1.DeletePropagationForeground))
	}
	return ensure.Delete(ctx, as, obj)
}

// notServed reports whether a list failed because the API server does not serve the kind.
func notServed(err error) bool { return apimeta.IsNoMatchError(err) || kerrors.IsNotFound(err) }
