package render

import (
	"slices"
	"strconv"
	"strings"

	"helm.sh/helm/v3/pkg/release"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
)

// hookObjects returns the hooks that may run, with normalized event and weight annotations.
func hookObjects(hooks []*release.Hook) ([]*unstructured.Unstructured, error) {
	var all []*unstructured.Unstructured
	for _, h := range hooks {
		var events []string
		for _, e := range h.Events {
			if !slices.Contains([]release.HookEvent{release.HookTest, release.HookPreRollback, release.HookPostRollback}, e) {
				events = append(events, e.String())
			}
		}
		if len(events) == 0 {
			continue
		}
		objs, err := Objects([]byte(h.Manifest))
		if err != nil {
			return nil, err
		}
		for _, obj := range objs {
			if obj.GetKind() == "Pod" {
				obj = asJob(obj)
			}
			a := labels.Merge(obj.GetAnnotations(), labels.Set{release.HookAnnotation: strings.Join(events, ","), release.HookWeightAnnotation: strconv.Itoa(h.Weight)})
			delete(a, release.HookOutputLogAnnotation) // With this annotation, Helm would copy a tenant's output into the provider's log.
			obj.SetAnnotations(a)
			all = append(all, obj)
		}
	}
	return all, nil
}

// asJob wraps a Pod in a Job, because the deployer may not create Pods.
func asJob(pod *unstructured.Unstructured) *unstructured.Unstructured {
	spec, _ := pod.Object["spec"].(map[string]any)
	if spec != nil && spec["restartPolicy"] != "OnFailure" {
		spec["restartPolicy"] = "Never"
	}
	template := unstructured.Unstructured{Object: map[string]any{"spec": spec}}
	template.SetLabels(pod.GetLabels())
	template.SetAnnotations(pod.GetAnnotations())
	job := map[string]any{"template": template.Object}
	if spec["restartPolicy"] == "Never" {
		job["backoffLimit"] = int64(0)
	}
	return &unstructured.Unstructured{Object: map[string]any{"apiVersion": "batch/v1", "kind": "Job", "metadata": pod.Object["metadata"], "spec": job}}
}
