package helm

import (
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/runtime/task"
)

// restored reports whether the component's data was restored from a backup. If so, the chart's install Jobs must not run, because they
// would overwrite that data.
func (c *Client) restored() (bool, error) {
	home := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": kindClaim}}
	home.SetNamespace(c.namespace)
	home.SetName(names.HomeClaim(c.identity.Tenant))
	found, err := c.live(home)
	if err != nil || found == nil {
		return false, errors.Wrap(err, "cannot determine whether the environment was restored")
	}
	return slices.Contains(strings.Fields(found.GetAnnotations()[task.AnnotationRestoredComponents]), c.component), nil
}

// KeepSizes sets minimum sizes for the named PersistentVolumeClaims in later operations. Other PersistentVolumeClaims get the size that the
// chart specifies.
func (c *Client) KeepSizes(byName map[string]*resource.Quantity) { c.sizes = byName }

// keepSize raises the requested size of a PersistentVolumeClaim to its current size. Volumes cannot shrink, and a rollback might otherwise
// try to shrink one.
func (s stamp) keepSize(obj *unstructured.Unstructured) error {
	return raiseClaim(obj, s.sizes[obj.GetName()])
}

// raiseClaim raises a PersistentVolumeClaim's request to the given size, unless it is already larger. It does nothing for other kinds, or
// if the size is nil.
func raiseClaim(obj *unstructured.Unstructured, to *resource.Quantity) error {
	if to == nil || obj.GetKind() != kindClaim {
		return nil
	}
	path := []string{"spec", "resources", "requests", "storage"}
	written, _, _ := unstructured.NestedString(obj.Object, path...)
	if size, err := resource.ParseQuantity(written); err == nil && size.Cmp(*to) >= 0 {
		return nil
	}
	return unstructured.SetNestedField(obj.Object, to.String(), path...)
}
