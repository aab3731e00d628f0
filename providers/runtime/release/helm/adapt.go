package helm

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"sync"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	helmrelease "helm.sh/helm/v3/pkg/release"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// A workload is a rendered object with a pod template.
type workload struct {
	*unstructured.Unstructured
	// deployed is the same object in the last successful revision, or nil.
	deployed *unstructured.Unstructured
}

// adapt adapts the reviewed pod templates to the cluster: it selects Linux nodes, and relaxes an anti-affinity that the cluster rejects.
//
// Neither adaptation restarts a pod. A workload that keeps its pods also keeps the adaptations in Helm's record, whatever the cluster or
// the provider's version would decide now.
func (c *Client) adapt(ctx context.Context, r *review, d Deployment, from origin) error {
	all, err := c.workloadsOf(r, from.succeeded)
	if err != nil {
		return err
	}
	r.kept = keptDeployments(all)
	errs := make([]error, len(all))
	var (
		dryRuns sync.WaitGroup
		trials  affinityTrials
	)
	for i, w := range all {
		if c.component == "" || d.HasOtherOS || w.selectedLinux() {
			w.selectLinux()
		}
		if c.component == "" { // A component's chart decides how many copies run.
			dryRuns.Go(func() { errs[i] = Guard(func() error { return c.fitAntiAffinity(ctx, w, &trials) }) })
		}
	}
	dryRuns.Wait()
	return cmp.Or(errs...)
}

// workloadsOf returns the reviewed objects and hooks that have a pod template. The revision "deployed" may be nil.
func (c *Client) workloadsOf(r *review, deployed *helmrelease.Release) (all []workload, _ error) {
	before := map[string]*unstructured.Unstructured{}
	if deployed != nil {
		objs, err := c.manifests.objects(deployed.Manifest)
		if err != nil {
			return nil, errors.Wrapf(err, "cannot read the manifest of revision %d of Helm release %s", deployed.Version, deployed.Name)
		}
		for _, obj := range objs {
			if podIn(obj) != nil {
				before[describe(obj)] = obj
			}
		}
	}
	for _, obj := range slices.Concat(r.objects, r.hooks) {
		if podIn(obj) != nil {
			all = append(all, workload{Unstructured: obj, deployed: before[describe(obj)]})
		}
	}
	return all, nil
}

// keepsPods reports whether an adaptation would be the only reason to replace the workload's running pods, or to run its Job again.
func (w workload) keepsPods() bool {
	if w.deployed == nil || w.GetKind() == "CronJob" || isScaledToZero(w.Unstructured) || isScaledToZero(w.deployed) {
		return false
	}
	return bytes.Equal(unadaptedTemplate(w.Unstructured), unadaptedTemplate(w.deployed))
}

func isScaledToZero(obj *unstructured.Unstructured) bool {
	replicas, found, _ := unstructured.NestedInt64(obj.Object, "spec", "replicas")
	return found && replicas == 0
}

// unadaptedTemplate returns a workload's pod template as JSON, without the fields that adapt sets.
func unadaptedTemplate(obj *unstructured.Unstructured) []byte {
	template, _, _ := unstructured.NestedMap(obj.Object, "spec", "template")
	for parent, field := range map[string]string{"nodeSelector": corev1.LabelOSStable, "affinity": "podAntiAffinity"} {
		unstructured.RemoveNestedField(template, "spec", parent, field)
		if rest, _, _ := unstructured.NestedMap(template, "spec", parent); len(rest) == 0 {
			unstructured.RemoveNestedField(template, "spec", parent)
		}
	}
	raw, _ := json.Marshal(template) //nolint:errchkjson // The template was decoded from JSON.
	return raw
}
