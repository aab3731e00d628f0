package environment

import (
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

func typeMeta(kind string) metav1.TypeMeta {
	return metav1.TypeMeta{APIVersion: runtimev1.GroupVersion.String(), Kind: kind}
}

func (s *stages) meta() metav1.ObjectMeta {
	return compose.ObjectMeta(names.Environment(s.id.Tenant, s.id.Environment), s.id)
}

// emitPlacement adds the Placement, which passes the claim's request to admission.
func (s *stages) emitPlacement(out *compose.Output) error {
	spec := s.env.Spec
	request := runtimev1.Request{
		Type:       spec.Type,
		Version:    s.version(),
		Stopped:    s.claimedPower() == steading.PowerStopped,
		Size:       spec.Size,
		Class:      spec.Class,
		Docker:     spec.Docker.Enabled,
		Components: requestComponents(spec.Components),
		Workspace:  s.requestWorkspace(),
		Schedule:   s.requestSchedule(),
		DryRun:     spec.State == steading.StatePlanned,
	}
	request.ClusterOnly = s.clusterOnly()
	if request.DryRun {
		request.PlanFor = fmt.Sprintf("%.42s", s.env.Annotations[names.AnnotationPlanFor])
	}
	if spec.ContextRef != nil {
		request.Context = spec.ContextRef.Name
	}
	desired := &runtimev1.Placement{
		TypeMeta:   typeMeta(runtimev1.PlacementKind),
		ObjectMeta: s.meta(),
		Spec:       runtimev1.PlacementSpec{ForProvider: runtimev1.PlacementParameters{Identity: s.id, Claim: s.claim, Request: request}},
	}
	return s.add(out, placement, desired, s.placement, s.refusal() == nil)
}

// emitBoundary adds the Boundary once a context is granted, and keeps an existing one.
func (s *stages) emitBoundary(out *compose.Output) error {
	g := s.grant()
	if g == nil || g.Context == "" || g.Caps == nil {
		return s.keep(out, boundary, s.boundary)
	}
	if s.boundary == nil && s.env.Spec.State == steading.StatePlanned {
		return nil
	}
	p := runtimev1.BoundaryParameters{
		Identity:  s.id,
		Claim:     s.claim,
		Context:   g.Context,
		Namespace: names.EnvironmentNamespace(s.id.Tenant, s.id.Environment),
		Caps:      *g.Caps,
		Docker:    g.Docker,
		Class:     g.Class,
		Network:   s.network(),
		Purge:     s.purge(),
	}
	p.BehindLogin = s.behindLogin()
	if t := s.placement.Status.AtProvider.Tenant; t != nil {
		p.Owners, p.AllowedImages = t.Owners, enforcedImages(t)
		// A tenant decides itself who uses the nodes of its own cluster.
		if g.Class == nil && g.Context == steading.PlatformContext {
			p.Reserved = t.Reserved
		}
		if t.Registry != nil {
			p.PullSecretRef = t.Registry.PullSecretRef
		}
	}
	desired := &runtimev1.Boundary{TypeMeta: typeMeta(runtimev1.BoundaryKind), ObjectMeta: s.meta(), Spec: runtimev1.BoundarySpec{ForProvider: p}}
	return s.add(out, boundary, desired, s.boundary, true)
}

// emitRelease adds the runtime's Release as granted, and keeps an existing one. The Release itself waits for the Boundary; waiting
// here would cost another reconcile.
func (s *stages) emitRelease(out *compose.Output) error {
	g := s.grant()
	if g == nil || g.Context == "" || g.Caps == nil || g.Version == "" || g.Chart == nil {
		return s.keepRelease(out, release, s.release)
	}
	if s.release == nil && out.Children[boundary].Object == nil {
		return nil
	}
	p := s.releaseOf(*g, names.Release(s.id.Tenant), *g.Chart)
	p.Version = g.Version
	if t := s.placement.Status.AtProvider.Tenant; t != nil {
		p.Registry, p.Operations = t.Registry, t.Operations
	}
	if !s.shape(&p) {
		return nil
	}
	desired := &runtimev1.Release{TypeMeta: typeMeta(runtimev1.ReleaseKind), ObjectMeta: s.meta(), Spec: runtimev1.ReleaseSpec{ForProvider: p}}
	return s.add(out, release, desired, s.release, s.serves(p))
}

// releaseOf returns the parameters that all of the environment's Releases share. The grant must have a context and caps.
func (s *stages) releaseOf(g runtimev1.Grant, name string, chart runtimev1.Chart) runtimev1.ReleaseParameters {
	return runtimev1.ReleaseParameters{
		Identity:    s.id,
		Claim:       s.claim,
		Context:     g.Context,
		Namespace:   names.EnvironmentNamespace(s.id.Tenant, s.id.Environment),
		ReleaseName: name,
		Chart:       chart,
		Power:       s.power(),
		BehindLogin: s.behindLogin(),
		Caps:        *g.Caps,
		Docker:      g.Docker,
		Class:       g.Class,
	}
}

// emitEdge adds the Edge together with the Release, if the context can expose services. The Edge is dropped when the claim exposes
// nothing, and unchanged while the state is Planned.
func (s *stages) emitEdge(out *compose.Output) error {
	if !s.exposes() {
		return nil
	}
	g := s.grant()
	if s.env.Spec.State == steading.StatePlanned || g == nil || g.Context == "" || s.placement.Status.AtProvider.Exposure == nil {
		return s.keepEdge(out) // The context's exposure may be missing for a moment only.
	}
	if s.edge == nil && out.Children[release].Object == nil {
		return nil
	}
	x := *s.placement.Status.AtProvider.Exposure
	p := runtimev1.EdgeParameters{
		Identity:          s.id,
		Claim:             s.claim,
		Context:           g.Context,
		Namespace:         names.EnvironmentNamespace(s.id.Tenant, s.id.Environment),
		Exposure:          x,
		CertificateSecret: names.TLSSecret(s.id.Tenant, s.id.Environment),
		Gate:              s.gate(),
	}
	for _, entry := range s.services() {
		service, port, _ := strings.Cut(entry, ":")
		p.Services = append(p.Services, runtimev1.ExposedService{
			Name:    service,
			Host:    names.Host(service, s.id.Tenant, s.id.Environment, x.Zone),
			Service: names.ServiceOf(s.id.Tenant, service),
			Port:    port,
		})
	}
	desired := &runtimev1.Edge{TypeMeta: typeMeta(runtimev1.EdgeKind), ObjectMeta: s.meta(), Spec: runtimev1.EdgeSpec{ForProvider: p}}
	return s.add(out, edge, desired, s.edge, true)
}

// exposes reports whether the claim exposes any service. State Planned keeps an existing Edge.
func (s *stages) exposes() bool {
	if s.env.Spec.State == steading.StatePlanned && s.edge != nil {
		return true
	}
	x := s.env.Spec.Expose
	return s.env.Spec.Type == steading.TypeRuntime && (x.Enabled == nil || *x.Enabled) && len(s.services()) > 0
}

// claimedPower returns the power state that the claim requests. State Planned keeps the current one.
func (s *stages) claimedPower() steading.Power {
	switch s.env.Spec.State {
	case steading.StateStopped:
		return steading.PowerStopped
	case steading.StatePlanned:
		if s.release != nil {
			return s.release.Spec.ForProvider.Power
		}
		if s.workload != nil {
			return s.workload.Spec.ForProvider.Power()
		}
	case steading.StateRunning:
	}
	return steading.PowerRunning
}

// serves reports whether the requested version, power state and size are deployed.
func (s *stages) serves(p runtimev1.ReleaseParameters) bool {
	if s.release == nil {
		return false
	}
	o := s.release.Status.AtProvider
	return o.State == runtimev1.ReleaseDeployed && o.Deployed != nil && o.Deployed.Version == p.Version && o.Deployed.Power == p.Power && o.Deployed.Caps.Equal(p.Caps)
}

// add emits a child. The child is ready if good is true and the observed object is ready with the desired spec. Observed is a typed
// nil if the child does not exist.
func (s *stages) add(out *compose.Output, name string, desired, observed compose.Conditioned, good bool) error {
	ready := false
	if _, exists := s.in.Children[name]; exists && good {
		var err error
		if ready, err = compose.Satisfied(s.in, name, observed, desired); err != nil {
			return err
		}
	}
	out.Add(name, compose.Child{Object: desired, Ready: ready})
	return nil
}

// keep emits an existing child unchanged. It is used when the desired state is unknown.
func (s *stages) keep(out *compose.Output, name string, observed compose.Conditioned) error {
	if _, exists := s.in.Children[name]; !exists {
		return nil
	}
	kept, err := compose.Keep(observed)
	if err != nil {
		return err
	}
	out.Add(name, compose.Child{Object: kept, Ready: compose.IsReady(observed)})
	return nil
}
