package instance

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/forgejo/runnerobjects"
)

// protect prevents node autoscalers from evicting the pod of a runner that has a job. The pod may be that of a virtual machine.
func (e *external) protect(ctx context.Context, mg *v1alpha1.RunnerInstance) error {
	if mg.Status.AtProvider.ActiveTime == nil || e.child.Phase != runnerobjects.Running {
		return nil
	}
	pods := &corev1.PodList{}
	err := e.children.cached.List(ctx, pods, client.InNamespace(runnerobjects.Key(mg).Namespace), client.MatchingLabels{names.LabelRunner: mg.Name})
	if err != nil {
		return errors.Wrap(err, "cannot list the runner's pods")
	}
	for _, pod := range pods.Items {
		protected := pod.DeepCopy()
		if !runnerobjects.Protect(&protected.ObjectMeta) {
			continue
		}
		if err := e.children.client.Patch(ctx, protected, client.MergeFrom(&pod)); client.IgnoreNotFound(err) != nil {
			return e.ignoreIfNamespaceTerminating(ctx, mg, errors.Wrapf(err, "cannot protect pod %s from eviction", pod.Name))
		}
	}
	return nil
}
