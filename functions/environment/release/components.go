package release

import (
	"fmt"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/observed"
)

// RequestComponents returns the components' part of the admission request.
func RequestComponents(e *observed.Environment) (all []runtimev1.ComponentRequest) {
	for _, c := range e.Spec.Components {
		all = append(all, requestOf(c))
	}
	return all
}

func requestOf(c steading.Component) runtimev1.ComponentRequest {
	return runtimev1.ComponentRequest{Name: c.Name, Chart: c.Chart, Version: c.Version, Values: c.Values, MoreValues: len(c.ValuesFrom) > 0}
}

// emitComponents adds a Release for each granted component and keeps existing ones. A component that was removed from the claim is
// uninstalled, unless the state is Planned.
func (r Releases) emitComponents(out *compose.Output) error {
	if r.Env.Planned() {
		for name, existing := range r.Env.Components {
			if err := r.keep(out, observed.ChildOf(name), existing); err != nil {
				return err
			}
		}
		return nil
	}
	for _, c := range r.Env.Spec.Components {
		if err := r.emitComponent(out, c); err != nil {
			return err
		}
	}
	return nil
}

func (r Releases) emitComponent(out *compose.Output, c steading.Component) error {
	e, child := r.Env, observed.ChildOf(c.Name)
	existing, granted := e.Components[c.Name], e.Grant().Component(c.Name)
	if granted == nil || !requestOf(c).GrantedBy(*granted) || !e.IsPlaced() || e.Grant().Caps == nil || r.awaitsProxy(existing) {
		// Keep the existing Release: a change that was not admitted must not affect the running component.
		return r.keep(out, child, existing)
	}
	if existing == nil && out.Children[observed.ChildBoundary].Object == nil {
		return nil
	}
	p := r.shared(names.ComponentRelease(e.ID.Tenant, c.Name), granted.Chart)
	p.Component = &runtimev1.ReleaseComponent{Name: c.Name, ValuesFrom: c.ValuesFrom, DefaultMemory: granted.DefaultMemory, KeepVolumes: c.KeepVolumes}
	p.Values = c.Values
	r.withVolumes(&p, existing)
	r.Egress.ApplyTo(&p)
	meta := compose.ObjectMeta(names.Component(e.ID.Tenant, e.ID.Environment, c.Name), e.ID)
	return e.Add(out, child, object(meta, p), existing, serves(existing, p.Chart.Version, p.Power))
}

// ComponentsDeployed returns the condition ComponentsDeployed, which describes the first unready component. It returns no condition for a
// composite that never had components.
func (r Releases) ComponentsDeployed(out compose.Output) []xpv2.Condition {
	const t = steading.ConditionComponentsDeployed
	claimed := r.Env.Spec.Components
	for _, c := range claimed {
		if !out.Children[observed.ChildOf(c.Name)].Ready {
			return []xpv2.Condition{componentNotReady(r.Env, out, c)}
		}
	}
	switch {
	case len(claimed) == 0 && !r.Env.Had(t):
		return nil
	case len(claimed) == 0:
		return []xpv2.Condition{compose.True(t, steading.ReasonNoComponents, "")}
	case r.Power == steading.PowerStopped, r.Blocked():
		return []xpv2.Condition{compose.True(t, steading.ReasonStopped, "scaled to zero")}
	default:
		return []xpv2.Condition{compose.True(t, steading.ReasonDeployed, "")}
	}
}

func componentNotReady(e *observed.Environment, out compose.Output, c steading.Component) xpv2.Condition {
	const t = steading.ConditionComponentsDeployed
	r, installing := e.Components[c.Name], fmt.Sprintf("component %s: installing version %s", c.Name, c.Version)
	switch {
	case r != nil:
	case e.Grant().Component(c.Name) == nil:
		return compose.False(t, steading.ReasonNotAdmitted, "")
	case out.Children[observed.ChildBoundary].Object == nil:
		return compose.False(t, steading.ReasonWaitingForBoundary, "")
	default:
		// Report the status that the new Release will report first, so that the claim's status needs no extra update.
		return compose.False(t, steading.ReasonRollingOut, installing)
	}
	n := notDeployed(t, r)
	if n.Message != "" {
		n.Message = fmt.Sprintf("component %s: %s", c.Name, n.Message)
	} else if r.Status.AtProvider.State == "" {
		n.Message = installing
	}
	return n
}
