package helm

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"golang.org/x/sync/errgroup"
	helmrelease "helm.sh/helm/v3/pkg/release"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"

	"github.com/steading-dev/steading/providers/runtime/release/rollout"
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

// concurrentReads limits the requests that [Client.readAll] has in flight.
const concurrentReads = 8

// readAll returns the cluster's copy of each object, or nil for a missing object. An upgrade reads all of its objects before it changes the
// first, so reading them one by one would delay each change by one round trip per object.
func (c *Client) readAll(objs []*unstructured.Unstructured) ([]metav1.Object, error) {
	if c.prefetch != nil && c.rereads.acceptsLists() {
		c.prefetch(objs)
	}
	found := make([]metav1.Object, len(objs))
	reads, failed := errgroup.WithContext(context.Background())
	reads.SetLimit(concurrentReads)
	for i := 0; i < len(objs) && failed.Err() == nil; i++ {
		reads.Go(func() error {
			return Guard(func() (err error) {
				found[i], err = c.live(objs[i])
				return err
			})
		})
	}
	return found, reads.Wait()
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
	objs, err := c.manifests.objects(r.Manifest)
	if err != nil {
		return errors.Wrapf(err, "cannot read the manifest of Helm release %s", c.name)
	}
	existing, err := c.readAll(objs)
	if err != nil {
		return err
	}
	var ours []*unstructured.Unstructured
	for i, obj := range objs {
		if found := existing[i]; found == nil || found.GetAnnotations()[rollout.ReleaseNameAnnotation] == c.name {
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
