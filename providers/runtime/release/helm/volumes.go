package helm

import (
	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/steading-dev/steading/providers/runtime/render"
	"github.com/steading-dev/steading/providers/runtime/volumetracking"
)

// VolumesOf returns the volumes that a revision declares.
func (c *Client) VolumesOf(revision int64) (declared volumetracking.Declared, _ error) {
	r, err := c.cfg.Releases.Get(c.name, int(revision))
	if err != nil {
		return declared, errors.Wrapf(err, "cannot read revision %d of Helm release %s", revision, c.name)
	}
	objs, err := render.Objects([]byte(r.Manifest))
	if err != nil {
		return declared, errors.Wrapf(err, "cannot read the manifest of revision %d of Helm release %s", revision, c.name)
	}
	for _, obj := range objs {
		var set appsv1.StatefulSet
		switch kind := obj.GroupVersionKind().GroupKind().String(); {
		case kind == kindClaim:
			declared.Claims = append(declared.Claims, obj.GetName())
		case kind == "StatefulSet.apps" && runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, &set) == nil:
			declared.Sets = append(declared.Sets, set)
		}
	}
	for _, h := range r.Hooks {
		if h.Kind == kindClaim {
			declared.Hooks = append(declared.Hooks, h.Name)
		}
	}
	return declared, nil
}
