// Package node reconciles EngineNodes, and maintains the connections to them.
package node

import (
	"cmp"
	"context"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/client-go/metadata"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/ledger"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
)

// Setup adds the controller to the manager. It returns the engines of its nodes.
func Setup(mgr manager.Manager, o framework.Options) (*Engines, error) {
	engines := &Engines{client: mgr.GetClient(), controlPlane: mgr.GetConfig().Host, open: map[string]*connection{}}
	engines.Ledger = ledger.New(engines.recountLater)
	if err := metrics.Registry.Register(&usageCollector{engines: engines}); err != nil {
		return nil, errors.Wrap(err, "cannot register the metrics")
	}
	m, err := metadata.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return nil, errors.Wrap(err, "cannot create a metadata client")
	}
	secrets := tenantrefs.NewWatches(m, engines.nodes.Enqueue)
	if err := mgr.Add(secrets); err != nil {
		return nil, errors.Wrap(err, "cannot watch Secrets")
	}
	// Close the connection when the EngineNode is removed, instead of in Delete, which management policies may skip.
	forget := func(ctx context.Context, n client.Object) []reconcile.Request {
		engines.forget(n.GetName())
		engines.pulled.forget(n.GetName())
		secrets.Of(ctx, n.GetName())
		return framework.Requests(n.GetName())
	}
	ofContexts := newCredentials(mgr, o.Claims, secrets)
	return engines, framework.Managed[*v1alpha1.EngineNode]{
		Claim: claimOf,
		Share: tenantOf,
		Connect: func(ctx context.Context, n *v1alpha1.EngineNode) (framework.External[*v1alpha1.EngineNode], error) {
			e := &external{engines: engines, uncached: mgr.GetAPIReader()}
			if n.Spec.ForProvider.Context != nil {
				return &tenantNode{external: e, credentials: ofContexts}, engines.Ledger.Load(ctx, engines.client)
			}
			var watched []tenantrefs.Subject
			if key := secretOf(n); key.Name != "" {
				watched = append(watched, tenantrefs.Subject{Resource: tenantrefs.Secrets, Key: key})
			}
			secrets.Of(ctx, n.Name, watched...)
			return e, engines.Ledger.Load(ctx, engines.client)
		},
		Watches: []source.Source{
			&engines.nodes,
			framework.Watch(mgr, &v1alpha1.EngineNode{}, forget, framework.Gone()),
			framework.Watch(mgr, &v1alpha1.Workload{}, framework.Matching(mgr.GetClient(), waitsFor), framework.Gone()),
		},
	}.Setup(mgr, o)
}

func waitsFor(n *v1alpha1.EngineNode, gone client.Object) bool {
	w, ok := gone.(*v1alpha1.Workload)
	return ok && meta.WasDeleted(n) && NameOf(w) == n.Name
}

type external struct {
	framework.Requeue
	engines  *Engines
	uncached client.Reader

	workloads framework.Standing // the Workloads that block the deletion
}

func (e *external) Observe(ctx context.Context, n *v1alpha1.EngineNode) (_ framework.State, err error) {
	if meta.WasDeleted(n) {
		if e.workloads, err = workloadsOn(ctx, e.uncached, n.Name); len(e.workloads) == 0 {
			return framework.Missing, err
		}
	}
	n.Status.AtProvider.Endpoint = cmp.Or(n.Status.AtProvider.Endpoint, n.Spec.ForProvider.Endpoint)
	n.Status.AtProvider.Usage = e.engines.Ledger.Usage(n.Name)
	if n.Spec.ForProvider.Availability == v1alpha1.NodeGone {
		e.engines.forget(n.Name)
		report(n, errGone)
		return framework.Current, nil
	}
	c, err := e.engines.refresh(ctx, n)
	switch {
	case err == nil:
		err = e.describe(ctx, c, n)
		if err != nil {
			e.RequeueAfter(pingInterval)
		}
	case errors.Is(err, errCredential), errors.Is(err, engine.ErrHostKey), errors.Is(err, engine.ErrUnsupported):
		e.engines.forget(n.Name) // The open connection uses a credential or a host key that the spec no longer has.
	default:
		return framework.Unknown, err
	}
	report(n, err)
	return framework.Current, nil
}

// Apply is never called: a node is only observed.
func (e *external) Apply(context.Context, *v1alpha1.EngineNode) error { return nil }

func (e *external) Delete(_ context.Context, n *v1alpha1.EngineNode) error {
	framework.MarkDeletionBlocked(n, steading.ReasonWaitingForDependents, "drain the node, and delete the Workloads that cannot move: "+e.workloads.String())
	return nil
}

func (e *external) describe(ctx context.Context, c *connection, n *v1alpha1.EngineNode) error {
	on, err := c.get()
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, responseTimeout)
	defer cancel()
	seen, err := on.Node(ctx)
	if err != nil {
		return err
	}
	if err := acceptEndpoint(n, seen, len(e.engines.Ledger.On(n.Name))); err != nil {
		return err
	}
	if seen.Rootless && n.Spec.ForProvider.Firewalled {
		return fmt.Errorf("%w: docker runs rootless, so the firewall does not apply to its containers: run docker as root, or remove spec.forProvider.firewalled",
			engine.ErrUnsupported)
	}
	o := &n.Status.AtProvider
	o.Type, o.Version, o.CPUs, o.Resources = fmt.Sprintf("%.32s", seen.Type), fmt.Sprintf("%.128s", seen.Version), seen.CPUs, seen.Resources
	o.Architecture = fmt.Sprintf("%.32s", seen.Architecture)
	if n.Spec.ForProvider.Context != nil { // Drop the resources: data from a tenant's machine is untrusted.
		o.Resources = nil
	}
	o.Memory, o.Storage = resource.NewQuantity(seen.Memory, resource.BinarySI), nil
	if n.Spec.ForProvider.Context != nil { // Round down to whole Mi, because users read the amount in the Context and in refusals.
		o.Memory = resource.NewQuantity(seen.Memory>>20<<20, resource.BinarySI)
	}
	if seen.Storage > 0 {
		o.Storage = resource.NewQuantity(seen.Storage, resource.BinarySI)
	}
	return nil
}
