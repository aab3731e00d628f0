// Package ensure reconciles Kubernetes objects to a controller's desired state. [Diff] finds the differences, and each [Change] repairs one
// object.
//
// Labels and annotations that others add are left alone. In fields that grant access, such as the subjects of a binding or the rules of a
// policy, an addition counts as a difference.
package ensure

import (
	"context"
	"path"
	"reflect"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// A Change describes how to turn the existing object Have into the desired object Want. Have is nil if the object is missing, and Want is
// nil if it is to be deleted.
type Change struct{ Want, Have client.Object }

// Diff returns a change for each object that is missing or not as wanted.
func Diff(ctx context.Context, r client.Reader, wanted ...client.Object) ([]Change, error) {
	var changes []Change
	for _, want := range wanted {
		switch have, found, err := Find(ctx, r, want); {
		case err != nil:
			return nil, err
		case !found:
			changes = append(changes, Change{Want: want})
		case Differs(want, have) || immutable(want, have):
			changes = append(changes, Change{Want: want, Have: have})
		}
	}
	return changes, nil
}

// Missing returns the changes for objects that are known not to exist, as in a new namespace.
func Missing(wanted ...client.Object) []Change {
	changes := make([]Change, len(wanted))
	for i, want := range wanted {
		changes[i].Want = want
	}
	return changes
}

// Find reads the object with the same kind and name as the given object. If the API server does not serve the kind, the object counts as
// not found.
func Find[T client.Object](ctx context.Context, r client.Reader, like T) (have T, found bool, err error) {
	have, _ = like.DeepCopyObject().(T)
	err = r.Get(ctx, client.ObjectKeyFromObject(like), have)
	if kerrors.IsNotFound(err) || apimeta.IsNoMatchError(err) {
		return have, false, nil
	}
	return have, err == nil, errors.Wrapf(err, "cannot read %s", Describe(like))
}

// Force applies the changes in order with [Apply], regardless of who owns the objects. It is for namespaces that Steading owns.
func Force(ctx context.Context, c client.Client, owner string, changes ...Change) error {
	for _, change := range changes {
		if change.Want == nil || immutable(change.Want, change.Have) {
			if err := Delete(ctx, c, change.Have); err != nil {
				return err
			}
		}
		if change.Want != nil {
			if err := Apply(ctx, c, change.Want, owner); err != nil {
				return err
			}
		}
	}
	return nil
}

// Write creates or patches the object, and fails if it was created or changed since it was read. It is for namespaces that others also
// write to. The caller must check that it owns Have.
func (c Change) Write(ctx context.Context, to client.Client) error {
	switch {
	case immutable(c.Want, c.Have):
		if err := Delete(ctx, to, c.Have); err != nil {
			return err
		}
	case c.Have != nil:
		patch := client.MergeFromWithOptions(c.Have, client.MergeFromWithOptimisticLock{})
		return errors.Wrapf(to.Patch(ctx, Merge(c.Want, c.Have), patch), "cannot repair %s", Describe(c.Want))
	}
	return errors.Wrapf(to.Create(ctx, c.Want), "cannot create %s", Describe(c.Want))
}

// Delete deletes an object that was read earlier, with its UID as a precondition, so that a new object with the same name is not deleted.
// It succeeds if the object is already gone.
func Delete(ctx context.Context, c client.Client, obj client.Object, opts ...client.DeleteOption) error {
	err := c.Delete(ctx, obj, append(opts, client.Preconditions{UID: new(obj.GetUID())})...)
	if apimeta.IsNoMatchError(err) {
		return nil
	}
	return errors.Wrapf(client.IgnoreNotFound(err), "cannot delete %s", Describe(obj))
}

// Describe names an object for messages, by kind and name.
func Describe(obj client.Object) string {
	kind := obj.GetObjectKind().GroupVersionKind().Kind
	if kind == "" {
		kind = reflect.Indirect(reflect.ValueOf(obj)).Type().Name()
	}
	return kind + " " + path.Join(obj.GetNamespace(), obj.GetName())
}
