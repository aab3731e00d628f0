package environment

import (
	"cmp"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/boundary"
	"github.com/steading-dev/steading/functions/environment/edge"
	"github.com/steading-dev/steading/functions/environment/observed"
	"github.com/steading-dev/steading/functions/environment/origin"
	"github.com/steading-dev/steading/functions/environment/placement"
	"github.com/steading-dev/steading/functions/environment/power"
	"github.com/steading-dev/steading/functions/environment/release"
	"github.com/steading-dev/steading/functions/environment/schedule"
	"github.com/steading-dev/steading/functions/environment/unfinishedrestore"
	"github.com/steading-dev/steading/functions/environment/volumeloss"
	"github.com/steading-dev/steading/internal/claimstatus"
)

// buildStatus assembles the status. The output's children, readiness and conditions must already be set.
func (c *composition) buildStatus() {
	e, st := c.env, &c.status
	st.Phase = c.phase()
	st.Message = c.message()
	st.Stale = st.Message != "" && st.Message == release.StaleMessage(e)
	st.Schedule = e.Schedule()
	st.Restart = power.LastRestart(e)
	st.Stages = stagesOf(e)
	placement.SetStatus(e, st)
	boundary.SetStatus(e, c.out, st)
	c.egress.SetStatus(st)
	release.SetStatus(e, c.out, st)
	edge.SetStatus(e, st)
	edge.SetPlanStatus(e, c.exposure, st)
	c.workspace.SetStatus(st)
	c.export.SetStatus(st)
	st.DefaultBackupsSkipped = e.Tenant().DefaultBackupsSkipped
}

func (c *composition) phase() steading.EnvironmentPhase {
	switch e := c.env; {
	case e.Release == nil && e.Planned():
		return steading.EnvironmentRegistered
	case e.Grant() == nil:
		return steading.EnvironmentPending
	case !c.workspace.Deploys():
		return steading.EnvironmentRegistered
	case !e.IsPlaced():
		return steading.EnvironmentPending
	case origin.AwaitsData(e):
		return origin.Phase(e)
	case c.releases().Blocked():
		return volumeloss.Phase(e)
	default:
		return unfinishedrestore.Phase(e, c.releases().Phase(c.out), c.power)
	}
}

// message returns the status message with the highest priority.
func (c *composition) message() string {
	pause, scheduled := release.Pause(c.env), schedule.Message(c.env)
	_, loss := volumeloss.Problem(c.env)
	switch {
	case pause == "" && c.export.Message() != "":
		return c.export.Message()
	case pause == "" && loss != "":
		return loss
	case c.out.Ready && scheduled != "":
		return scheduled
	default:
		return cmp.Or(pause, unfinishedrestore.Message(c.env), firstProblem(c.out.Conditions), scheduled, release.StaleMessage(c.env), c.egress.Waiting(c.out), c.out.Waiting(), c.workspace.Message())
	}
}

// firstProblem returns the first message of a False condition whose reason is not classified as a note.
func firstProblem(cs []xpv2.Condition) string {
	for _, c := range cs {
		if c.Status == "False" && c.Message != "" && claimstatus.Of(c.Reason).Function != claimstatus.Note {
			return c.Message
		}
	}
	return ""
}

// withdrawn returns False conditions that replace the children's conditions once the environment has expired or is only a record. They have
// to be overwritten, because Crossplane never removes a condition.
func withdrawn(e *observed.Environment, reason xpv2.ConditionReason) []xpv2.Condition {
	var cs []xpv2.Condition
	for _, t := range []xpv2.ConditionType{
		steading.ConditionPlaced, steading.ConditionBoundaryReady, steading.ConditionDeployed, steading.ConditionComponentsDeployed,
		steading.ConditionExposed, steading.ConditionCertificateReady, steading.ConditionEgressReady,
	} {
		if e.Had(t) {
			cs = append(cs, compose.False(t, reason, ""))
		}
	}
	return cs
}
