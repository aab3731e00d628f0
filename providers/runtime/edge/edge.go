package edge

import (
	"context"
	stderrors "errors"
	"time"

	crossplane "github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

// recheckDelay is the delay between a write and the reconcile that checks it.
const recheckDelay = time.Second

// An installer reports whether the control plane serves a kind of cert-manager or external-dns.
type installer interface {
	Installed(ctx context.Context, kind schema.GroupVersionKind) (bool, error)
}

// external holds the state of one reconcile of an Edge.
type external struct {
	framework.Requeue
	o       framework.Options
	control client.Client
	system  client.Reader // uncached
	cache   client.Reader
	addons  installer
	reach   namespaceLookup

	// todo holds the changes that Observe planned for Apply.
	todo []change
}

// Observe checks the control plane and the environment's cluster, and sets the results in the status. It returns Differs, not Missing, if
// objects are missing.
func (e *external) Observe(ctx context.Context, mg *v1alpha1.Edge) (framework.State, error) {
	if crossplane.WasDeleted(mg) {
		return e.observeDeletion(ctx, mg)
	}
	p := mg.Spec.ForProvider
	pl, err := e.reach(ctx, clusterOf(mg), p.Namespace)
	if stderrors.Is(err, clusterclient.ErrNotYet) {
		return framework.Unknown, nil
	}
	unreached, err := asProblem(err)
	if err != nil {
		return framework.Unknown, err
	}
	if unreached != nil {
		pl = nil
	}
	rivals, err := e.rivals(ctx, mg)
	if err != nil {
		return framework.Unknown, err
	}
	taken := refuseDomain(mg, rivals)
	services, refused, err := e.admit(ctx, mg, pl, rivals)
	if err != nil {
		return framework.Unknown, err
	}
	records, unnamed, err := e.observeRecords(ctx, mg, services)
	if err != nil {
		return framework.Unknown, err
	}
	is, err := e.observeCertificate(ctx, mg, services, taken)
	if err != nil {
		return framework.Unknown, err
	}
	in := unchanged(mg, services)
	in.problem = unreached
	if pl != nil {
		if in, err = e.observeInside(ctx, mg, pl, services, is.source); err != nil {
			return framework.Unknown, err
		}
	}
	certified := is.problem
	if certified == nil && !in.copied && !p.Exposure.Flat() {
		certified = first(in.uncopied, in.problem, issuing)
	}
	if certified == nil && p.Exposure.Ingress.GatewayRef != nil && pl != nil {
		if certified, err = observeGateway(ctx, p, pl); err != nil {
			return framework.Unknown, err
		}
	}
	e.report(ctx, mg, v1alpha1.EdgeObservation{
		Hosts:       in.hosts,
		Exposed:     first(refused, in.missing, in.problem, unnamed, in.awaited).verdict(steading.ReasonExposed),
		Certificate: certified.verdict(steading.ReasonIssued),
		URL:         link(p, in.hosts, certified == nil || in.copied && p.Exposure.Ingress.GatewayRef == nil),
		Gate:        in.gate,
		Closed:      in.closed,
		LastVisit:   in.visit,
	}, is.asked)
	e.todo = append(append(records, is.todo...), in.todo...)
	return framework.CurrentIf(len(e.todo) == 0), nil
}

// ours returns an error unless the object belongs to the environment.
func (e *external) ours(ctx context.Context, obj client.Object, p v1alpha1.EdgeParameters) error {
	return e.o.Claims.Ours(ctx, obj, p.Identity, framework.EnvironmentClaim(p.Claim))
}

// Apply writes the changes that Observe planned.
func (e *external) Apply(ctx context.Context, _ *v1alpha1.Edge) error {
	for _, c := range e.todo {
		if err := c.apply(ctx); err != nil {
			return err
		}
	}
	e.RequeueAfter(recheckDelay)
	return nil
}
