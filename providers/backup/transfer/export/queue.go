package export

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// vacancies returns a watch that enqueues waiting exports when a Task is deleted, because one of them may now be able to start.
func vacancies(mgr manager.Manager, cache client.Reader) source.Source {
	deleted := framework.Changed(func(before, now *runtimev1.Task) bool { return meta.WasDeleted(now) && !meta.WasDeleted(before) })
	return framework.Watch(mgr, &runtimev1.Task{}, func(ctx context.Context, _ client.Object) []reconcile.Request {
		l := &v1alpha1.TenantExportList{}
		_ = cache.List(ctx, l) // Ignore the error: waiting exports also poll.
		return nextInLine(l.Items)
	}, predicate.Or(deleted, framework.Gone()))
}

// nextInLine returns the unfinished exports that have no Task. Of the queued exports it returns at most two, because each would query the
// API server and the bucket although only one slot is free. Those two are the oldest exports of two different tenants, because one tenant
// may have reached its own limit.
func nextInLine(exports []v1alpha1.TenantExport) (next []reconcile.Request) {
	exports = slices.DeleteFunc(exports, func(x v1alpha1.TenantExport) bool {
		return x.Status.Phase.Final() || slices.ContainsFunc(x.Status.Environments, func(e v1alpha1.EnvironmentExport) bool { return e.Task != "" })
	})
	slices.SortFunc(exports, func(a, b v1alpha1.TenantExport) int {
		return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), strings.Compare(a.Name, b.Name))
	})
	called := map[string]bool{}
	for _, x := range exports {
		if slices.ContainsFunc(x.Status.Environments, func(e v1alpha1.EnvironmentExport) bool { return e.Queued }) {
			if len(called) == 2 || called[x.Namespace] {
				continue
			}
			called[x.Namespace] = true
		}
		next = append(next, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&x)})
	}
	return next
}
