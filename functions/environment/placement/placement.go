// Package placement composes the Placement, which passes a claim's request to admission, and reports admission's decision.
package placement

import (
	"fmt"
	"strconv"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/observed"
)

// Parts are the parts of the admission request that other packages compute.
type Parts struct {
	Version     string
	Power       steading.Power
	Workspace   *runtimev1.WorkspaceRequest
	Components  []runtimev1.ComponentRequest
	Schedule    *runtimev1.ScheduleRequest
	ClusterOnly []string
}

// Emit adds the Placement.
func Emit(e *observed.Environment, parts Parts, out *compose.Output) error {
	request := runtimev1.Request{
		Type:        e.Spec.Type,
		Version:     parts.Version,
		Stopped:     parts.Power == steading.PowerStopped,
		Size:        e.Spec.Size,
		Class:       e.Spec.Class,
		Docker:      e.Spec.Docker.Enabled,
		Builder:     e.Spec.Builder != nil,
		Components:  parts.Components,
		Workspace:   parts.Workspace,
		Schedule:    parts.Schedule,
		ClusterOnly: parts.ClusterOnly,
		DryRun:      e.Planned(),
		Person:      e.Spec.Person,
	}
	if request.DryRun {
		request.PlanFor = fmt.Sprintf("%.42s", e.Annotations[names.AnnotationPlanFor])
		request.PlanMove = e.Annotations[names.AnnotationPlanMove] == "true"
		request.RetainedVolumes = retainedSizes(e.Annotations[names.AnnotationPlanRetained])
	}
	if e.Spec.ContextRef != nil {
		request.Context = e.Spec.ContextRef.Name
	}
	desired := &runtimev1.Placement{
		TypeMeta:   observed.TypeMeta(runtimev1.GroupVersion, runtimev1.PlacementKind),
		ObjectMeta: e.ChildMeta(),
		Spec:       runtimev1.PlacementSpec{ForProvider: runtimev1.PlacementParameters{Identity: e.ID, Claim: e.Claim, Request: request}},
	}
	setStart(e, &desired.Spec.ForProvider)
	keepFeature(e, request.Workspace)
	return e.Add(out, observed.ChildPlacement, desired, e.Placement, e.Refusal() == nil)
}

// setStart records which data a new environment starts with. The values do not change after the placement, because any change of the
// Placement starts an idle environment.
func setStart(e *observed.Environment, p *runtimev1.PlacementParameters) {
	if e.IsPlaced() {
		p.FromBackup = e.Placement.Spec.ForProvider.FromBackup
		p.StartEmpty = e.Placement.Spec.ForProvider.StartEmpty
		return
	}
	p.FromBackup = e.Spec.From != nil
	p.StartEmpty = fmt.Sprintf("%.100s", e.Annotations[names.AnnotationStartEmpty])
}

// keepFeature copies the ignored field "feature", which releases up to v0.10.0 have set, from the observed Placement. Removing the field
// would change the Placement, and so start an idle environment.
func keepFeature(e *observed.Environment, request *runtimev1.WorkspaceRequest) {
	if request == nil || e.Placement == nil {
		return
	}
	if stored := e.Placement.Spec.ForProvider.Request.Workspace; stored != nil && stored.Digest == request.Digest {
		request.Feature = stored.Feature
	}
}

// retainedSizes parses the annotation [names.AnnotationPlanRetained]. It skips invalid sizes.
func retainedSizes(annotation string) (all []int64) {
	for text := range strings.SplitSeq(annotation, ",") {
		if size, err := strconv.ParseInt(text, 10, 64); err == nil && size > 0 {
			all = append(all, size)
		}
	}
	return all
}

// Admitted returns the condition Admitted.
func Admitted(e *observed.Environment) xpv2.Condition {
	const t = steading.ConditionAdmitted
	r, g := e.Refusal(), e.Grant()
	switch {
	case r != nil && !r.Placing:
		return compose.False(t, xpv2.ConditionReason(r.Reason), r.Message)
	case e.Planned() && g == nil:
		return compose.False(t, steading.ReasonPlanned, "state is Planned: nothing is admitted, see status.plan")
	case r != nil:
		// Leave the message empty, because the condition Placed already carries it.
		return compose.False(t, steading.ReasonWaitingForPlacement, "")
	case g == nil, e.Admission().DecidedGeneration < e.Placement.Generation:
		return compose.False(t, steading.ReasonPendingDecision, "admission has not decided yet")
	default:
		return compose.True(t, steading.ReasonGranted, "")
	}
}

// Placed returns the condition Placed.
func Placed(e *observed.Environment) xpv2.Condition {
	const t = steading.ConditionPlaced
	r, g := e.Refusal(), e.Grant()
	switch {
	case r != nil && r.Placing:
		return compose.False(t, xpv2.ConditionReason(r.Reason), r.Message)
	case e.IsPlaced():
		return compose.True(t, xpv2.ConditionReason(g.Reason), "on context "+g.Context)
	case r != nil:
		return compose.False(t, steading.ReasonNotAdmitted, "")
	case e.Planned():
		return compose.False(t, steading.ReasonPlanned, "")
	default:
		return compose.False(t, steading.ReasonPendingDecision, "")
	}
}

// SetStatus adds the plan, whether a refusal is temporary, and the granted context and size, to the status.
func SetStatus(e *observed.Environment, st *steading.EnvironmentStatus) {
	st.Plan = e.Admission().Plan
	st.PlanVerdict = e.Admission().PlanVerdict
	// Crossplane copies a claim's fields before its conditions. If the field were cleared, an ending refusal would briefly appear to last.
	st.LastRefusalTemporary = e.Status.LastRefusalTemporary
	if r := e.Refusal(); r != nil {
		st.LastRefusalTemporary = r.Temporary
	}
	if !e.IsPlaced() {
		return
	}
	g := e.Grant()
	st.Context = &steading.PlacedContext{Name: g.Context, Reason: g.Reason, Outage: e.Admission().Outage}
	st.Caps = g.Caps
	st.MCPURL = e.Admission().MCPURL
	st.Class = g.Class.GetName()
	st.ExtendedResources = g.Class.GetExtendedResources()
}

// Events returns events for a placement or a refusal that the previous status did not have.
func Events(e *observed.Environment) (events []compose.Event) {
	before, g := e.Status, e.Grant()
	if e.IsPlaced() && (before.Context == nil || before.Context.Name != g.Context) {
		events = append(events, compose.Event{
			Reason:  string(g.Reason),
			Message: fmt.Sprintf("placed on context %s with %s CPU, %s memory, %s storage", g.Context, &g.Caps.CPU, &g.Caps.Memory, &g.Caps.Storage),
		})
	}
	if r := e.Refusal(); r != nil && before.Message != r.Message {
		events = append(events, compose.Event{Warning: true, Reason: r.Reason, Message: r.Message})
	}
	return events
}
