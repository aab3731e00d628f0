package helm

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	helmrelease "helm.sh/helm/v3/pkg/release"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"

	"github.com/steading-dev/steading/providers/runtime/release/rollout"
	"github.com/steading-dev/steading/providers/runtime/render"
)

// A live is a function that returns the cluster's copy of a rendered object, or nil.
type live func(obj *unstructured.Unstructured) (metav1.Object, error)

// liveIn returns a function that reads objects of the mapper's kinds, until ctx is done. The function sends the same requests as Helm, so
// that Helm can reuse the responses from [readCache].
func liveIn(ctx context.Context, objects dynamic.Interface, mapper meta.RESTMapper) live {
	return func(obj *unstructured.Unstructured) (metav1.Object, error) {
		gvk := obj.GroupVersionKind()
		mapping, err := mapper.RESTMapping(gvk.GroupKind(), gvk.Version)
		if meta.IsNoMatchError(err) {
			return nil, nil // A kind that is not served has no objects.
		}
		if err != nil {
			return nil, errors.Wrapf(err, "cannot look up the kind of %s", describe(obj))
		}
		found, err := objects.Resource(mapping.Resource).Namespace(obj.GetNamespace()).Get(ctx, obj.GetName(), metav1.GetOptions{})
		if kerrors.IsNotFound(err) {
			return nil, nil
		}
		return found, errors.Wrapf(err, "cannot read %s", describe(obj))
	}
}

// owns reports whether an object exists and belongs to the release.
func (c *Client) owns(obj *unstructured.Unstructured) (bool, error) {
	found, err := c.live(obj)
	return err == nil && found != nil && found.GetAnnotations()[rollout.ReleaseNameAnnotation] == c.name, err
}

// disown removes other releases' objects from a Helm record. If two releases tried to create an object of the same name, the record of the
// release that failed still lists the object. Helm checks ownership only for objects that the record does not list, so it would later
// modify or delete the other release's object.
func (c *Client) disown(r *helmrelease.Release) error {
	objs, err := render.Objects([]byte(r.Manifest))
	if err != nil {
		return errors.Wrapf(err, "cannot read the manifest of Helm release %s", c.name)
	}
	var ours []*unstructured.Unstructured
	for _, obj := range objs {
		found, err := c.live(obj)
		if err != nil {
			return err
		}
		if found == nil || found.GetAnnotations()[rollout.ReleaseNameAnnotation] == c.name {
			ours = append(ours, obj)
		}
	}
	if len(ours) == len(objs) {
		return nil
	}
	m, err := manifestOf(ours)
	if err != nil {
		return err
	}
	r.Manifest = string(m)
	return errors.Wrapf(c.cfg.Releases.Update(r), "cannot remove other releases' objects from the record of Helm release %s", c.name)
}
