package helm

import (
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	helmrelease "helm.sh/helm/v3/pkg/release"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/steading-dev/steading/providers/runtime/render"
	"github.com/steading-dev/steading/providers/runtime/retainedvolumes"
	"github.com/steading-dev/steading/providers/runtime/volumetracking"
)

// VolumesOf returns the volumes that a revision declares.
func (c *Client) VolumesOf(revision int64) (volumetracking.Declared, error) {
	r, err := c.cfg.Releases.Get(c.name, int(revision))
	if err != nil {
		return volumetracking.Declared{}, errors.Wrapf(err, "cannot read revision %d of Helm release %s", revision, c.name)
	}
	declared, err := declaredByRecords(r)
	return declared.Declared, err
}

// declaredByRecords returns the volumes and Secrets that any of the records declares.
func declaredByRecords(records ...*helmrelease.Release) (retainedvolumes.Revision, error) {
	var objs, hooks []*unstructured.Unstructured
	for _, r := range records {
		own, err := render.Objects([]byte(r.Manifest))
		if err != nil {
			return retainedvolumes.Revision{}, errors.Wrapf(err, "cannot read the manifest of revision %d of Helm release %s", r.Version, r.Name)
		}
		objs = append(objs, own...)
		hooks = append(hooks, hooksIn(r)...)
	}
	return declaredBy(objs, hooks), nil
}

func hooksIn(r *helmrelease.Release) (all []*unstructured.Unstructured) {
	for _, h := range r.Hooks {
		objs, _ := render.Objects([]byte(h.Manifest)) // Ignore the error: this package wrote the manifest.
		all = append(all, objs...)
	}
	return all
}

// declaredBy returns the volumes and Secrets that a chart's objects and hooks declare. It skips malformed objects, which the API server
// rejects.
func declaredBy(objs, hooks []*unstructured.Unstructured) retainedvolumes.Revision {
	r := retainedvolumes.Revision{Sizes: map[string]resource.Quantity{}, Mentioned: map[string]bool{}}
	for i, obj := range slices.Concat(objs, hooks) {
		switch obj.GroupVersionKind().GroupKind().String() {
		case kindClaim:
			if i < len(objs) {
				r.Claims = append(r.Claims, obj.GetName())
			} else {
				r.Hooks = append(r.Hooks, obj.GetName())
			}
			var claim corev1.PersistentVolumeClaim
			if runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, &claim) == nil {
				r.Sizes[claim.Name] = *claim.Spec.Resources.Requests.Storage()
			}
		case kindSecret:
			r.Secrets = append(r.Secrets, obj.GetName())
		case "StatefulSet.apps":
			var set appsv1.StatefulSet
			if runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, &set) != nil {
				continue
			}
			if !isScaledToZero(obj) && isAutoscaled(obj, objs) { // The manifest does not show how many replicas run.
				set.Spec.Replicas = nil
			}
			r.Sets = append(r.Sets, set)
		}
		r.Mounted = append(r.Mounted, claimsOf(obj)...)
		addStrings(r.Mentioned, podIn(obj))
	}
	return r
}

// claimsOf returns the PersistentVolumeClaims that a workload's pod template refers to.
func claimsOf(workload *unstructured.Unstructured) (all []string) {
	for _, volume := range mapsAt(podIn(workload), "volumes") {
		if claim, _, _ := unstructured.NestedString(volume, "persistentVolumeClaim", "claimName"); claim != "" {
			all = append(all, claim)
		}
	}
	return all
}

func isAutoscaled(workload *unstructured.Unstructured, objs []*unstructured.Unstructured) bool {
	return slices.ContainsFunc(objs, func(obj *unstructured.Unstructured) bool {
		target, _, _ := unstructured.NestedString(obj.Object, "spec", "scaleTargetRef", "name")
		return target == workload.GetName()
	})
}

// addStrings adds all strings in a decoded JSON value to a set.
func addStrings(to map[string]bool, value any) {
	switch v := value.(type) {
	case map[string]any:
		for _, inner := range v {
			addStrings(to, inner)
		}
	case []any:
		for _, inner := range v {
			addStrings(to, inner)
		}
	case string:
		to[v] = true
	}
}
