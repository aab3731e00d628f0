package task

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	networkingv1 "k8s.io/api/networking/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
	"github.com/steading-dev/steading/providers/runtime/gateconfig"
)

const (
	// gateCloseTimeout is how long a restore without hooks waits for the gate to block requests. After that, the restore proceeds, because
	// pausing the environment stops the pods anyway.
	gateCloseTimeout = time.Minute
	// routeCloseTimeout is how long a restore with hooks waits before it fails. By then the Edge has removed the routes of a gate that does
	// not confirm.
	routeCloseTimeout = gateconfig.ConfirmTimeout + 2*time.Minute
)

// awaitsGate reports whether the Task must still wait for the environment's URLs to close, which has to happen before any data changes.
func (e *external) awaitsGate(ctx context.Context) (bool, error) {
	if !e.want.Hold.Closed || e.seen.Closed {
		return false, nil
	}
	if gateconfig.MustClose(e.want) {
		return e.awaitsClosedRoutes(ctx)
	}
	if e.now.Sub(e.seen.PausedAt.Time) > gateCloseTimeout {
		return false, nil
	}
	edge, err := e.openEdge(ctx)
	if edge == nil {
		return false, err
	}
	if g := edge.Status.AtProvider.Gate; g != nil && !g.OK && g.Reason != string(steading.ReasonExposing) {
		return false, nil
	}
	config, err := framework.ConfigOf[v1alpha1.ProviderConfigSpec](ctx, e.system, edge)
	return config.Gate != nil, client.IgnoreNotFound(err)
}

// awaitsClosedRoutes is [external.awaitsGate] for a restore with hooks, which fails if a route stays open.
func (e *external) awaitsClosedRoutes(ctx context.Context) (bool, error) {
	edge, err := e.openEdge(ctx)
	if err != nil {
		return false, err
	}
	routes, err := e.routes(ctx)
	if err != nil {
		return false, err
	}
	const cause = " would serve the restored data before the afterRestore hooks have run"
	for _, route := range routes {
		if component := route.GetLabels()[names.LabelComponent]; component != "" {
			e.end(v1alpha1.ReasonCannotRun, ensure.Describe(route)+" of component "+component+cause+
				": disable it in the component's values, or set spec.expose.access to Team until the restore has finished")
			return true, nil
		}
	}
	switch {
	case edge == nil && len(routes) == 0:
		e.seen.Closed = true
	case e.now.Sub(e.seen.PausedAt.Time) <= routeCloseTimeout:
	case edge == nil:
		e.end(v1alpha1.ReasonCannotRun, ensure.Describe(routes[0])+cause+": delete it, and restore again")
	default:
		e.end(v1alpha1.ReasonCannotRun, "the environment's URLs did not close, and"+cause+": set spec.expose.enabled to false until the restore has finished")
	}
	return !e.seen.Closed, nil
}

// openEdge returns the environment's Edge if it routes requests to the pods, and otherwise nil.
func (e *external) openEdge(ctx context.Context) (*v1alpha1.Edge, error) {
	edge := &v1alpha1.Edge{}
	err := e.system.Get(ctx, client.ObjectKeyFromObject(e.task), edge)
	if o := edge.Status.AtProvider; err != nil || o.Closed || len(o.Hosts) == 0 {
		return nil, errors.Wrap(client.IgnoreNotFound(err), "cannot read the environment's Edge")
	}
	return edge, nil
}

// routes lists the Ingresses and HTTPRoutes in the environment's namespace. None of them leads through the gate.
func (e *external) routes(ctx context.Context) (all []client.Object, _ error) {
	ingresses, httpRoutes := &networkingv1.IngressList{}, &unstructured.UnstructuredList{}
	if err := e.list(ctx, ingresses); err != nil {
		return nil, err
	}
	httpRoutes.SetGroupVersionKind(clusterclient.HTTPRoute().GetObjectKind().GroupVersionKind().GroupVersion().WithKind("HTTPRouteList"))
	if err := e.list(ctx, httpRoutes); err != nil && !apimeta.IsNoMatchError(err) && !kerrors.IsNotFound(err) {
		return nil, err
	}
	for i := range ingresses.Items {
		all = append(all, &ingresses.Items[i])
	}
	for i := range httpRoutes.Items {
		all = append(all, &httpRoutes.Items[i])
	}
	return all, nil
}

// closed selects an Edge whose URLs have closed.
func closed() predicate.Predicate {
	return framework.Changed(func(before, now *v1alpha1.Edge) bool {
		return now.Status.AtProvider.Closed && !before.Status.AtProvider.Closed
	})
}
