package release

import (
	"fmt"
	"maps"
	"slices"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/observed"
)

// componentStatuses lists the components in spec order, followed by those being uninstalled.
func componentStatuses(e *observed.Environment, out compose.Output) (all []steading.ComponentStatus) {
	for _, c := range e.Spec.Components {
		all = append(all, componentStatus(e, out, c.Name))
	}
	for _, name := range slices.Sorted(maps.Keys(e.Components)) {
		if !e.ClaimsComponent(name) {
			all = append(all, componentStatus(e, out, name))
		}
	}
	return all
}

func componentStatus(e *observed.Environment, out compose.Output, name string) steading.ComponentStatus {
	st := steading.ComponentStatus{Name: name, State: steading.ComponentPending}
	r := e.Components[name]
	if r == nil {
		return st
	}
	o := r.Status.AtProvider
	st.Chart = r.Spec.ForProvider.Chart.Repository
	if o.Deployed != nil {
		st.Version = o.Deployed.Version
	}
	child, desired := out.Children[observed.ChildOf(name)]
	st.State = componentState(o, child.Ready)
	switch {
	case !desired:
		st.State = steading.ComponentDeleting
		fallthrough
	case !child.Ready:
		st.Message = notDeployed(steading.ConditionComponentsDeployed, r).Message
	default:
		st.Message = o.Message
	}
	return st
}

func componentState(o runtimev1.ReleaseObservation, ready bool) steading.ComponentState {
	switch {
	case ready && o.Deployed != nil && o.Deployed.Power == steading.PowerStopped:
		return steading.ComponentStopped
	case ready:
		return steading.ComponentRunning
	case o.State == runtimev1.ReleaseFailed:
		return steading.ComponentFailed
	case o.State == runtimev1.ReleaseRolledBack:
		return steading.ComponentRolledBack
	default:
		return steading.ComponentDeploying
	}
}

// ComponentEvents returns events for the components whose state has changed since the previous status.
func ComponentEvents(e *observed.Environment, now []steading.ComponentStatus) (events []compose.Event) {
	before := map[string]steading.ComponentState{}
	for _, c := range e.Status.Components {
		before[c.Name] = c.State
	}
	for _, c := range now {
		was := before[c.Name]
		delete(before, c.Name)
		if event, ok := componentEvent(c); ok && was != c.State {
			events = append(events, event)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(before)) {
		events = append(events, compose.Event{Reason: "ComponentRemoved", Message: fmt.Sprintf("component %s was removed", name)})
	}
	return events
}

func componentEvent(c steading.ComponentStatus) (compose.Event, bool) {
	event := compose.Event{Reason: "Component" + string(c.State)}
	switch c.State {
	case steading.ComponentRunning:
		event.Message = fmt.Sprintf("component %s is running, chart %s version %s", c.Name, c.Chart, c.Version)
	case steading.ComponentStopped:
		event.Message = fmt.Sprintf("component %s is scaled to zero", c.Name)
	case steading.ComponentDeleting:
		event.Message = fmt.Sprintf("component %s is being uninstalled", c.Name)
	case steading.ComponentFailed, steading.ComponentRolledBack:
		event.Warning = true
		event.Message = fmt.Sprintf("component %s: %s", c.Name, c.Message)
	case steading.ComponentPending, steading.ComponentDeploying:
		return compose.Event{}, false
	}
	return event, true
}
