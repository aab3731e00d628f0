package helm

import (
	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"helm.sh/helm/v3/pkg/kube"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/runtime/quickstart"
)

// KeepQuickPods names the pods that run after a quick start: the [quickstart.AnnotationTemplate] by service, and for "" the runtime's.
// A rollback leaves these alone if it has the same template.
func (c *Client) KeepQuickPods(templates map[string]string) { c.quick = templates }

// startInFull makes the pods of an earlier revision prepare their volumes again, since a later image may have changed them.
func (c *Client) startInFull(objs []*unstructured.Unstructured) error {
	for _, obj := range objs {
		template := obj.GetAnnotations()[quickstart.AnnotationTemplate]
		if c.component != "" || obj.GetKind() != "Deployment" || template == c.quick[obj.GetLabels()[names.LabelService]] {
			continue
		}
		if err := undo(obj); err != nil {
			return err
		}
	}
	return nil
}

// includeUndone adds to the earlier objects what a restore has put back into their Deployments. Helm removes only what an earlier manifest
// has, so the init containers would otherwise outlive the next quick start, with their old images and limits.
func includeUndone(original kube.ResourceList) error {
	for _, before := range original {
		quick, ok := before.Object.(*unstructured.Unstructured)
		if !ok || quick.GetKind() != "Deployment" || !quickstart.IsShortened(quick) {
			continue
		}
		live := *before
		if err := live.Get(); client.IgnoreNotFound(err) != nil {
			return errors.Wrapf(err, "cannot read Deployment %s", before.Name)
		}
		if d, ok := live.Object.(metav1.Object); !ok || quickstart.IsShortened(d) {
			continue
		}
		full := quick.DeepCopy()
		if err := undo(full); err != nil {
			return err
		}
		before.Object = mergeObjects(quick, full)
	}
	return nil
}

// undo is [quickstart.Undo] for a Deployment of an earlier revision.
func undo(obj *unstructured.Unstructured) error {
	d := &appsv1.Deployment{}
	err := runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, d)
	if err == nil && quickstart.Undo(d) {
		obj.Object, err = runtime.DefaultUnstructuredConverter.ToUnstructured(d)
		delete(obj.Object, "status")
	}
	return errors.Wrapf(err, "cannot read Deployment %s of an earlier revision", d.Name)
}
