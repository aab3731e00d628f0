// Package environment composes an XEnvironment. A Placement requests a context and a size from admission, a Boundary creates the
// namespace, Releases deploy the runtime and each component, and an Edge exposes them. On a machine, one Workload replaces all but the
// Placement.
//
// A stage is emitted once its prerequisites are met, or if it already exists. An environment thus never loses a resource because
// another is unready, unreadable or refused. Releases are emitted together with the Boundary that they wait for, which saves a
// reconcile.
package environment

import (
	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// Crossplane identifies children by these names. Renaming one deletes and recreates the resource.
const (
	placement = "placement"
	boundary  = "boundary"
	release   = "release"
	edge      = "edge"
	workload  = "workload"
)

// Compose emits every stage of an environment whose prerequisites are met.
func Compose(in compose.Input) (compose.Output, error) {
	s, err := observe(in)
	if err != nil {
		return compose.Output{}, err
	}
	if err := s.takeUpdates(); err != nil {
		return compose.Output{}, err
	}
	out, err := s.compose()
	if err == nil {
		err = s.emitUpdater(&out)
	}
	if err != nil {
		return compose.Output{}, err
	}
	observed, err := s.observedCondition(out)
	out.Conditions = append(out.Conditions, observed...)
	return out, err
}

func (s *stages) compose() (compose.Output, error) {
	out := compose.Output{}
	if err := s.emitOrigin(&out); err != nil {
		return compose.Output{}, err
	}
	if s.awaitsBundle() {
		return s.withoutBundle(out)
	}
	if err := s.emitFinalExport(&out); err != nil {
		return compose.Output{}, err
	}
	if err := s.emitPlacement(&out); err != nil {
		return compose.Output{}, err
	}
	if s.schedule().Is(steading.ScheduleExpired) && s.saving == nil {
		return s.expired(out), nil
	}
	if s.onMachine() {
		return s.composeOnMachine(out)
	}
	if err := s.emitBoundary(&out); err != nil {
		return compose.Output{}, err
	}
	if err := s.emitRelease(&out); err != nil {
		return compose.Output{}, err
	}
	if err := s.emitComponents(&out); err != nil {
		return compose.Output{}, err
	}
	if err := s.emitEdge(&out); err != nil {
		return compose.Output{}, err
	}
	out.Ready = !s.awaitsData() && (s.complete(out) || s.staysReady(out))
	out.Conditions = s.conditions(out)
	status := s.status(out)
	out.Status = &status
	out.Events = s.events(status, out.Conditions)
	return out, nil
}

// stages holds an observed environment and its children.
type stages struct {
	in    compose.Input
	id    runtimev1.Identity
	claim runtimev1.ClaimReference
	env   *steading.Environment

	origin    *backupv1.Origin
	placement *runtimev1.Placement
	boundary  *runtimev1.Boundary
	release   *runtimev1.Release
	edge      *runtimev1.Edge
	workload  *enginev1.Workload
	// components by name.
	components map[string]*runtimev1.Release

	final *backupv1.FinalExport
	// saving is what waits for that export, or nil. Saved is true in the run that lets it be deleted.
	saving *backupv1.FinalExportParameters
	saved  bool

	updates updates
}

func observe(in compose.Input) (*stages, error) {
	m, tenant, err := compose.TenantOf(in.Composite, "environment")
	if err != nil {
		return nil, err
	}
	s := &stages{
		in:    in,
		id:    runtimev1.Identity{Tenant: tenant, Environment: m.Name, UID: m.UID},
		claim: runtimev1.ClaimReference{Namespace: m.Namespace, Name: m.Name},
	}
	if s.env, err = compose.DecodeComposite[steading.Environment](in); err != nil {
		return nil, err
	}
	if s.origin, err = compose.DecodeChild[backupv1.Origin](in, origin); err != nil {
		return nil, err
	}
	if s.placement, err = compose.DecodeChild[runtimev1.Placement](in, placement); err != nil {
		return nil, err
	}
	if s.boundary, err = compose.DecodeChild[runtimev1.Boundary](in, boundary); err != nil {
		return nil, err
	}
	if s.release, err = compose.DecodeChild[runtimev1.Release](in, release); err != nil {
		return nil, err
	}
	if s.edge, err = compose.DecodeChild[runtimev1.Edge](in, edge); err != nil {
		return nil, err
	}
	if s.workload, err = compose.DecodeChild[enginev1.Workload](in, workload); err != nil {
		return nil, err
	}
	s.components, err = observeComponents(in)
	return s, err
}

// grant returns admission's grant, or nil.
func (s *stages) grant() *runtimev1.Grant {
	if s.placement == nil {
		return nil
	}
	return s.placement.Status.AtProvider.Grant
}

// hasPlace reports whether a context was granted.
func (s *stages) hasPlace() bool {
	g := s.grant()
	return g != nil && g.Context != ""
}

// refusal returns why admission refused the request, or nil.
func (s *stages) refusal() *runtimev1.Refusal {
	if s.placement == nil {
		return nil
	}
	return s.placement.Status.AtProvider.Refusal
}

// deploys reports whether the environment is deployed or only recorded.
func (s *stages) deploys() bool {
	if s.env.Spec.Type != steading.TypeRuntime {
		return false
	}
	g := s.grant()
	return s.version() != "" || (g != nil && g.Version != "")
}

// complete reports whether all required stages are ready. The Edge is not required: an unexposed environment still runs, and its
// conditions report the problem.
func (s *stages) complete(out compose.Output) bool {
	want := []string{placement}
	if s.deploys() && s.env.Spec.State != steading.StatePlanned {
		want = append(want, boundary, release)
		for _, c := range s.env.Spec.Components {
			want = append(want, childOf(c.Name))
		}
	}
	for _, name := range want {
		if !out.Children[name].Ready {
			return false
		}
	}
	return true
}
