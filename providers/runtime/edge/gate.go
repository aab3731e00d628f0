package edge

import (
	"context"
	stderrors "errors"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/gateconfig"
)

// gateStart is how long a new gate may take to get ready, including the pull of its image.
const gateStart = 2 * time.Minute

var gateStarting = &problem{steading.ReasonExposing, "the auth proxy (gate) is starting"}

// A gateUsage describes how an Edge uses its cluster's gate.
type gateUsage struct {
	// wanted is true if the Environment's settings or a restore of a backup need the gate.
	wanted bool
	// installed is true if the gate runs on the cluster, or is about to.
	installed bool
	// pods is the number of the gate's available pods.
	pods int32
	// problem is the reason why the gate cannot serve requests, or nil.
	problem  *problem
	loginURL string
	task     v1alpha1.Task
}

// routesThroughGate reports whether the routes point to the gate. Routes that do not require sign-in bypass a gate that is down.
func (g *gateUsage) routesThroughGate(p v1alpha1.EdgeParameters) bool {
	return g.installed && (g.problem == nil || p.Gate.NeedsLogin())
}

// observeGate determines whether the Edge needs a gate, and plans its installation.
func (e *external) observeGate(ctx context.Context, mg *v1alpha1.Edge, pl *targetNamespace, in *namespaceState) (*gateUsage, error) {
	p, g := mg.Spec.ForProvider, &gateUsage{}
	if err := e.cache.Get(ctx, client.ObjectKeyFromObject(mg), &g.task); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	if g.task.Spec.ForProvider.Identity != p.Identity {
		g.task = v1alpha1.Task{}
	}
	if p.Gate == nil && gateconfig.Restore(&g.task) == "" {
		return g, nil
	}
	config, err := framework.ConfigOf[v1alpha1.ProviderConfigSpec](ctx, e.control, mg)
	if client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	if g.wanted = p.Gate != nil || config.Gate != nil; config.Gate == nil {
		kind, key := framework.ConfigRef(mg)
		g.problem = problemf(steading.ReasonGateMissing,
			"the auth proxy (gate) is disabled, so a URL cannot require sign-in or wake the environment: ask the operator to set spec.gate of %s %s%s",
			kind, key.Name, publicRemedy(p))
		return g, nil
	}
	image, err := gateconfig.ImageFor(ctx, e.system, config, p.Context)
	if err != nil {
		return nil, err
	}
	gate, err := gateconfig.Inspect(ctx, pl.provider, image, e.o.APIServerPorts)
	if err == nil && !gate.Ready && len(gate.Changes) > 0 {
		// Try the first change as a dry run, so that a missing permission is reported in the status.
		if tried := installing(client.NewDryRunClient(pl.provider), gate.Changes[0]).apply(ctx); kerrors.IsForbidden(tried) {
			err = tried
		}
	}
	if kerrors.IsForbidden(err) || stderrors.As(err, new(*framework.NotOursError)) {
		g.problem = problemf(steading.ReasonGateMissing, "cannot install the auth proxy (gate) on the cluster of context %s: %s. Fix that cause%s", p.Context, err, publicRemedy(p))
		return g, nil
	}
	if err != nil {
		return nil, err
	}
	for _, c := range gate.Changes {
		in.todo = append(in.todo, installing(pl.provider, c))
	}
	g.installed, g.loginURL = gate.Created != nil, config.Gate.LoginURL
	g.pods = gate.Pods
	if g.installed {
		pl.watchGate()
	}
	switch {
	case gate.Ready:
	case !g.installed || e.before(gate.Created.Add(gateStart)):
		g.problem = gateStarting
	default:
		g.problem = problemf(steading.ReasonGateDown, "no pod of the auth proxy (gate) is ready: check Deployment %s in namespace %s on the cluster of context %s",
			names.Gate, names.GateNamespace, p.Context)
	}
	return g, nil
}

// publicRemedy returns the second remedy for a URL that is not published because its cluster has no gate, or "".
func publicRemedy(p v1alpha1.EdgeParameters) string {
	if !p.Gate.NeedsLogin() {
		return ""
	}
	return ", or publish the URL without sign-in by setting spec.expose.access to Public (--access Public)"
}

func installing(as client.Client, c ensure.Change) change {
	return change{as: as, want: c.Want, have: c.Have, shared: true}
}

// atGate returns the Edge's parameters and clients adjusted for the gate's namespace, where the provider writes with its own
// ServiceAccount. Routes to the gate must be in that namespace, because an Ingress cannot reference a Service in another namespace. No
// chart can change them there, either.
func atGate(p v1alpha1.EdgeParameters, pl *targetNamespace) (v1alpha1.EdgeParameters, *targetNamespace) {
	there := *pl
	p.Namespace, there.deployer = names.GateNamespace, pl.provider
	return p, &there
}

// toGate returns the services with the gate as their backend.
func toGate(services []backend) []backend {
	out := make([]backend, len(services))
	for i, s := range services {
		out[i] = backend{ExposedService: s.ExposedService, number: gateconfig.PortHTTP}
		out[i].Service = names.Gate
		if a := s.port.AppProtocol; a != nil && *a == gateconfig.H2C {
			out[i].number = gateconfig.PortH2C
		}
	}
	return out
}

// observeRouting plans the routes, which point either to the gate or directly to the services. It plans no routes if sign-in is required
// but no gate is installed. A route that moves between namespaces is deleted first, because ingress-nginx rejects a second route for the
// same host.
func (e *external) observeRouting(ctx context.Context, mg *v1alpha1.Edge, pl *targetNamespace, services []backend, in *namespaceState) error {
	p := mg.Spec.ForProvider
	g, err := e.observeGate(ctx, mg, pl, in)
	if err != nil {
		return err
	}
	withdraw, err := e.needsWithdrawal(ctx, p, pl, g)
	if err != nil {
		return err
	}
	switch {
	case withdraw:
		err = withdrawRoutes(ctx, mg, pl, in)
	case g.routesThroughGate(p):
		err = e.throughGate(ctx, mg, pl, g, services, in)
	case p.Gate.NeedsLogin():
		err = stderrors.Join(dropRoutes(ctx, p, pl, in), leaveGate(ctx, mg, pl, in))
	default:
		err = stderrors.Join(leaveGate(ctx, mg, pl, in), e.observeRoutes(ctx, p, pl, services, in))
	}
	if err != nil || !g.wanted {
		return err
	}
	if p.Gate.NeedsLogin() {
		open, err := e.findLoginBypass(ctx, p, pl)
		if err != nil {
			return err
		}
		g.problem = first(open, g.problem)
		in.problem = first(g.problem, in.problem)
	}
	in.gate = new(g.problem.verdict(steading.ReasonGated))
	return nil
}

func (e *external) throughGate(ctx context.Context, mg *v1alpha1.Edge, pl *targetNamespace, g *gateUsage, services []backend, in *namespaceState) error {
	p := mg.Spec.ForProvider
	if err := e.observeTable(ctx, mg, pl, g, services, in); err != nil {
		return err
	}
	if err := dropRoutes(ctx, p, pl, in); err != nil {
		return err
	}
	there, gate := atGate(p, pl)
	if p.Exposure.Ingress.GatewayRef == nil {
		second := &namespaceState{}
		if err := e.observeCopy(ctx, there, gate, in.certificate, second); err != nil {
			return err
		}
		in.todo, in.problem = append(in.todo, second.todo...), first(in.problem, second.uncopied)
	}
	err := e.observeRoutes(ctx, there, gate, toGate(services), in)
	in.closed = in.closed && len(in.todo) == 0
	return err
}

// dropRoutes plans to delete the Edge's routes in the environment's namespace.
func dropRoutes(ctx context.Context, p v1alpha1.EdgeParameters, pl *targetNamespace, in *namespaceState) error {
	standing, err := routesOf(ctx, pl, p)
	for i := range standing.items {
		in.todo = append(in.todo, change{as: pl.deployer, have: &standing.items[i]})
	}
	return err
}

// leaveGate plans to delete the Edge's objects in the gate's namespace. status.atProvider.gate stays set until all of these objects are
// gone.
func leaveGate(ctx context.Context, mg *v1alpha1.Edge, pl *targetNamespace, in *namespaceState) error {
	if mg.Status.AtProvider.Gate == nil {
		return nil
	}
	l := &leftovers{}
	err := findAtGate(ctx, remainderOf(mg), pl, l)
	if in.todo = append(in.todo, l.deletable...); len(l.words) == 0 {
		in.gate = nil
	}
	return err
}
