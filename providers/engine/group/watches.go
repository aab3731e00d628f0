package group

import (
	"context"
	"time"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// batchDelay is how long changes of nodes and workloads are collected before their group is reconciled. Batching matters because each write
// of a group's status causes a scan of all Workloads, to find those that are waiting for capacity.
const batchDelay = time.Second

type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

func watches(mgr manager.Manager) []source.Source {
	later := handler.Funcs{
		CreateFunc: func(_ context.Context, e event.CreateEvent, q queue) { enqueueGroups(q, e.Object) },
		UpdateFunc: func(_ context.Context, e event.UpdateEvent, q queue) { enqueueGroups(q, e.ObjectOld, e.ObjectNew) },
		DeleteFunc: func(_ context.Context, e event.DeleteEvent, q queue) { enqueueGroups(q, e.Object) },
	}
	return []source.Source{
		source.Kind[client.Object](mgr.GetCache(), &v1alpha1.EngineNode{}, later),
		source.Kind[client.Object](mgr.GetCache(), &v1alpha1.Workload{}, later, framework.Gone()),
	}
}

func enqueueGroups(q queue, changed ...client.Object) {
	var groups []string
	for _, obj := range changed {
		switch obj := obj.(type) {
		case *v1alpha1.EngineNode:
			groups = append(groups, obj.Spec.ForProvider.Groups...)
		case *v1alpha1.Workload:
			groups = append(groups, obj.Spec.ForProvider.Group)
		}
	}
	for _, r := range framework.Requests(groups...) {
		q.AddAfter(r, batchDelay)
	}
}
