package boundary

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/quotaerror"
	"github.com/steading-dev/steading/providers/internal/class"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/task"
)

// readTask records in e whether the environment has an unfinished Task, which may run pods in the namespace, and the details of that Task.
func (e *external) readTask(ctx context.Context, cache client.Reader, mg *v1alpha1.Boundary) error {
	t := &v1alpha1.Task{}
	err := cache.Get(ctx, client.ObjectKeyFromObject(mg), t)
	e.hasTask = err == nil && t.Status.AtProvider.Ended == nil
	if e.hasTask {
		e.unitImage, e.beside = t.Spec.ForProvider.UnitImage, len(t.Spec.ForProvider.Beside)
		e.stores = task.Stores(t.Spec.ForProvider)
		e.taskMessage = t.GetCondition(xpv2.TypeReady).Message
	}
	return errors.Wrap(client.IgnoreNotFound(err), "cannot read the environment's Task")
}

// tasks returns a source that enqueues a Boundary when its Task is created, finishes, needs more pods, or has a pod that the quota rejects.
func tasks(mgr manager.Manager) source.Source {
	ends := framework.Changed(func(before, now *v1alpha1.Task) bool {
		return before.Status.AtProvider.Ended == nil && now.Status.AtProvider.Ended != nil ||
			len(before.Spec.ForProvider.Beside) != len(now.Spec.ForProvider.Beside) ||
			quotaerror.ExcessOf(names.Quota, now.GetCondition(xpv2.TypeReady).Message) != nil
	})
	return framework.Watch(mgr, &v1alpha1.Task{}, framework.ToEnvironment, predicate.Funcs{UpdateFunc: ends.UpdateFunc})
}

// raiseQuota raises the environment's ResourceQuota for injected sidecars, and by one pod for each step while a Task runs. It ignores other
// objects. The increase for a Task is temporary, because charts would use up a permanent increase.
func (e *external) raiseQuota(obj client.Object, c *v1alpha1.GrantedClass) {
	q, ok := obj.(*corev1.ResourceQuota)
	if !ok || q.Name != names.Quota {
		return
	}
	e.raiseQuotaForSidecars(q)
	if e.hasTask {
		limits := task.Limits()
		step := class.Overhead(c).Add(e.sidecars).Add(steading.Resources{CPU: *limits.Cpu(), Memory: *limits.Memory()})
		raise(q, int64(1+e.beside), corev1.ResourceList{
			corev1.ResourcePods: resource.MustParse("1"), corev1.ResourceLimitsCPU: step.CPU, corev1.ResourceLimitsMemory: step.Memory,
		})
	}
}

func (e *external) raiseQuotaForSidecars(q *corev1.ResourceQuota) {
	raise(q, e.pods, corev1.ResourceList{corev1.ResourceLimitsCPU: e.sidecars.CPU, corev1.ResourceLimitsMemory: e.sidecars.Memory})
}

func raise(q *corev1.ResourceQuota, times int64, by corev1.ResourceList) {
	for name, more := range by {
		hard := q.Spec.Hard[name].DeepCopy()
		for range times {
			hard.Add(more)
		}
		q.Spec.Hard[name] = hard
	}
}
