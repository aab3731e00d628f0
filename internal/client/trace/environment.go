package trace

import (
	"cmp"
	"context"
	"slices"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

// environment adds the information specific to an environment: its context, components, pods, quota and stages.
func (r *chainBuilder) environment(ctx context.Context, e *steading.Environment) {
	r.place(ctx, e)
	r.environmentFacts(e, r.limitFor(ctx, e.Status.Egress))
	r.services(e)
	r.data(ctx, e)
	r.Stages = stagesOf(e, time.Now())
	r.components(e)
	switch {
	case !ownsNamespace(e):
	case e.Status.Context.Name != steading.PlatformContext:
		r.Notes = append(r.Notes, "The environment's pods are on another cluster. To list them: kubectl steading connect "+r.Tenant+"/"+r.Name+" -- kubectl get pods")
	default:
		r.events(ctx, eventsIn(e))
		r.pods(ctx, e)
		if r.depth == progressOnly {
			return
		}
		for _, q := range list[corev1.ResourceQuota](ctx, r, quotaIn(e)) {
			r.Quota = namespaceQuota(q.Status)
		}
	}
}

// components adds each component below the condition that reports on all of them, if the chain has that condition.
func (c *Chain) components(e *steading.Environment) {
	p := c.Root.find(KindCondition, string(steading.ConditionComponentsDeployed))
	if p == nil {
		return
	}
	for _, one := range e.Status.Components {
		state := cmp.Or(componentStates[one.State], Waiting)
		p.Parts = append(p.Parts, Part{Kind: KindComponent, Name: one.Name, State: state, Reason: string(one.State), Message: one.Message})
	}
}

// place adds the Context that the environment runs on or requests, because a failure there is often the cause.
func (r *chainBuilder) place(ctx context.Context, e *steading.Environment) {
	var name string
	switch {
	case e.Status.Context != nil:
		name = e.Status.Context.Name
	case e.Spec.ContextRef != nil:
		name = e.Spec.ContextRef.Name
	default:
		return
	}
	if name == steading.PlatformContext {
		r.fact("Context", name)
		return
	}
	parent := cmp.Or(r.Root.find("Placement", names.Environment(r.Tenant, r.Name)), r.Root.find(KindCondition, string(steading.ConditionPlaced)), &r.Root)
	for _, c := range list[steading.Context](ctx, r, client.Ref{Resource: client.Contexts, Namespace: e.Namespace, Fields: "metadata.name=" + name}) {
		s := Summarize(&c)
		p := Part{Kind: s.Kind, Namespace: c.Namespace, Name: c.Name, State: s.State, Reason: s.Phase, Message: s.Message}
		if reachable := c.Status.GetCondition(steading.ConditionReachable); StateOf(reachable) == Broken {
			p.Reason = string(reachable.Reason)
		}
		parent.Parts = append(parent.Parts, p)
		name = c.Name + ", " + Target(&c)
	}
	r.fact("Context", name)
}

// Refused reports whether the chain's cause is a rejection of the environment's spec by admission.
func (c *Chain) Refused() bool {
	e, ok := c.Claim.(*steading.Environment)
	return ok && c.Cause != nil && slices.ContainsFunc(e.Status.Conditions, func(one xpv2.Condition) bool {
		return (one.Type == steading.ConditionAdmitted || one.Type == steading.ConditionPlaced) && Fails(one) && string(one.Reason) == c.Cause.Reason
	})
}

// externalRejections lists the rejection reasons whose message comes from a registry, a chart or another object. For all other reasons,
// admission writes the message itself and includes a remedy.
var externalRejections = []xpv2.ConditionReason{
	steading.ReasonTenantNotReady, steading.ReasonChartNotResolved, steading.ReasonComponentRefused, steading.ReasonServicesInvalid,
}

// NamesRemedy reports whether the cause is a rejection whose message includes the remedy, which the general advice would only repeat.
func (c *Chain) NamesRemedy() bool {
	return c.Refused() && !slices.Contains(externalRejections, xpv2.ConditionReason(c.Cause.Reason))
}

// VolumeLost reports whether the cause is a deleted or partially restored volume, which no change to the claim can fix.
func (c *Chain) VolumeLost() bool {
	return c.Cause != nil && slices.Contains(losses, xpv2.ConditionReason(c.Cause.Reason))
}

// Failed reports whether an environment was rejected or could not be deployed. It ignores other failures, because they are often transient.
func (c *Chain) Failed() bool {
	e, ok := c.Claim.(*steading.Environment)
	if !ok || c.State != Broken || isBeingRepaired(e) {
		return false
	}
	// Require a failed condition as well as the phase. Crossplane writes the conditions after the phase, and the failure report needs both.
	broken := func(t xpv2.ConditionType) bool { return Fails(e.Status.GetCondition(t)) }
	if broken(steading.ConditionEgressReady) {
		return true
	}
	switch e.Status.Phase {
	case steading.EnvironmentPending:
		return broken(steading.ConditionAdmitted) || broken(steading.ConditionPlaced)
	case steading.EnvironmentFailed:
		return broken(steading.ConditionDeployed) || broken(steading.ConditionRestored) || checkIsOverdue(e)
	default:
		return e.Status.GetCondition(steading.ConditionDeployed).Reason == steading.ReasonRolledBack ||
			e.Status.GetCondition(steading.ConditionBoundaryReady).Reason == steading.ReasonForeignNamespace ||
			slices.ContainsFunc(e.Status.Components, func(c steading.ComponentStatus) bool { return c.State == steading.ComponentFailed })
	}
}

// isBeingRepaired reports whether an environment has partially restored data, and is paused for a restore that may complete it.
func isBeingRepaired(e *steading.Environment) bool {
	by := e.Status.PausedBy
	return by != nil && by.Kind == backupv1.TenantRestoreKind && e.Status.GetCondition(steading.ConditionDeployed).Reason == steading.ReasonRestoreUnfinished
}

// BundleRefused reports whether the platform rejects the backup that an environment should start from.
func (c *Chain) BundleRefused() bool {
	e, ok := c.Claim.(*steading.Environment)
	return ok && e.Status.GetCondition(steading.ConditionRestored).Reason == steading.ReasonBundleRefused
}

// RestoreFailed reports whether an environment stays stopped, because the restore of its spec.from has failed.
func (c *Chain) RestoreFailed() bool {
	e, ok := c.Claim.(*steading.Environment)
	return ok && c.Failed() && e.Status.GetCondition(steading.ConditionRestored).Reason == steading.ReasonRestoreFailed
}

// checkIsOverdue reports whether a ready check has timed out. The reason CheckFailing alone is not enough, because a check that may still
// pass has it too.
func checkIsOverdue(claim client.Claim) bool {
	e, ok := claim.(*steading.Environment)
	return ok && e.Status.Phase == steading.EnvironmentFailed && e.Status.GetCondition(steading.ConditionDeployed).Reason == steading.ReasonCheckFailing
}

// NotKept returns a message about the environment's files that do not survive a stop, or "". The message is informational and not a
// failure.
func (c *Chain) NotKept() string {
	if e, ok := c.Claim.(*steading.Environment); ok && e.Status.GetCondition(steading.ConditionDataKept).Status == corev1.ConditionFalse {
		return e.Status.GetCondition(steading.ConditionDataKept).Message
	}
	return ""
}

// stagesOf returns the completed stages from status.stages, followed by the stage that is in progress, if any.
func stagesOf(e *steading.Environment, now time.Time) []Stage {
	var stages []Stage
	since := e.CreationTimestamp.Time
	for i, s := range e.Status.Stages {
		if i == 0 && since.Before(s.StartedAt.Time) {
			// Start the first stage at the claim's creation. The composition function sees only the composite's creation time.
			s.StartedAt.Time = since
		}
		stages = append(stages, Stage{Name: s.Name, Seconds: int64(s.EndedAt.Sub(s.StartedAt.Time).Seconds()), Done: true})
		since = s.EndedAt.Time
	}
	soFar := max(0, int64(now.Sub(since).Seconds()))
	switch {
	case e.DeletionTimestamp != nil:
	case e.Status.Phase == steading.EnvironmentPending:
		stages = append(stages, Stage{Name: "admission", Seconds: soFar})
	case len(stages) == 1 && e.Status.DeployedVersion == "":
		stages = append(stages, Stage{Name: "deployment", Seconds: soFar})
	}
	return stages
}
