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
	"github.com/steading-dev/steading/providers/runtime/skipinit"
)

// KeepQuickPods records the pods that are running after a quick start, which is a start without init containers. The map holds the value of
// [skipinit.AnnotationTemplate] for each service name, with "" for the runtime. A rollback leaves such a pod unchanged if the target
// revision has the same template.
func (c *Client) KeepQuickPods(templates map[string]string) { c.quick = templates }

// startInFull changes the Deployments of an earlier revision so that their pods prepare their volumes again, since a later image may have
// changed the volumes.
func (c *Client) startInFull(objs []*unstructured.Unstructured) error {
	for _, obj := range objs {
		template := obj.GetAnnotations()[skipinit.AnnotationTemplate]
		if c.component != "" || obj.GetKind() != kindDeployment || template == c.quick[obj.GetLabels()[names.LabelService]] {
			continue
		}
		if err := undo(obj); err != nil {
			return err
		}
	}
	return nil
}

// includeUndone adds to the previous revision's objects the fields that a restore of a backup put back into their Deployments, such as init
// containers. Helm removes only fields that are in the previous manifest. Without this step, those init containers would survive the next
// quick start, with their old images and limits.
func includeUndone(original kube.ResourceList) error {
	for _, before := range original {
		quick, ok := before.Object.(*unstructured.Unstructured)
		if !ok || quick.GetKind() != kindDeployment || !skipinit.SkipsInitContainers(quick) {
			continue
		}
		live := *before
		if err := live.Get(); client.IgnoreNotFound(err) != nil {
			return errors.Wrapf(err, "cannot read Deployment %s", before.Name)
		}
		if d, ok := live.Object.(metav1.Object); !ok || skipinit.SkipsInitContainers(d) {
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

// undo applies [skipinit.Undo] to an unstructured Deployment of an earlier revision.
func undo(obj *unstructured.Unstructured) error {
	d := &appsv1.Deployment{}
	err := runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, d)
	if err == nil && skipinit.Undo(d) {
		obj.Object, err = runtime.DefaultUnstructuredConverter.ToUnstructured(d)
		delete(obj.Object, "status")
	}
	return errors.Wrapf(err, "cannot read Deployment %s of an earlier revision", d.Name)
}
