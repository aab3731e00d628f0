package environment

import (
	"cmp"
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/boundary"
	"github.com/steading-dev/steading/functions/environment/edge"
	"github.com/steading-dev/steading/functions/environment/egress"
	"github.com/steading-dev/steading/functions/environment/finalexport"
	"github.com/steading-dev/steading/functions/environment/machine"
	"github.com/steading-dev/steading/functions/environment/observed"
	"github.com/steading-dev/steading/functions/environment/origin"
	"github.com/steading-dev/steading/functions/environment/placement"
	"github.com/steading-dev/steading/functions/environment/power"
	"github.com/steading-dev/steading/functions/environment/release"
	"github.com/steading-dev/steading/functions/environment/schedule"
	"github.com/steading-dev/steading/functions/environment/unfinishedrestore"
	"github.com/steading-dev/steading/functions/environment/update"
	"github.com/steading-dev/steading/functions/environment/volumeloss"
	"github.com/steading-dev/steading/functions/environment/workspace"
)

// Compose emits every child of an environment whose prerequisites are met.
func Compose(in compose.Input) (compose.Output, error) {
	e, err := observed.Read(in)
	if err != nil {
		return compose.Output{}, err
	}
	updates, err := update.Apply(e)
	if err != nil {
		return compose.Output{}, err
	}
	c := &composition{env: e, workspace: workspace.Of(e, updates.Unpinned), power: power.Wanted(e), egress: egress.Of(e)}
	inherited := origin.InheritedAccess(e)
	c.exposure = edge.ExposureOf(e, c.workspace, inherited)
	// An allowlist's proxy does not run while the environment is stopped.
	c.startsEarly = c.power == steading.PowerRunning && origin.AllowsEarlyStart(e) && c.egress.Network().GetEgress() == nil && !c.egress.Stops()
	if origin.AwaitsData(e) || updates.IsRollingBack() || c.egress.Stops() || unfinishedrestore.Stops(e) {
		c.power = steading.PowerStopped
	}
	if err := c.compose(); err != nil {
		return compose.Output{}, err
	}
	if err := updates.Emit(c.workspace, volumeloss.Power(e, e.Release, c.power), &c.out, &c.status); err != nil {
		return compose.Output{}, err
	}
	power.RecordRestart(e, &c.out)
	if err := origin.Revise(e, c.out, decidingChildren(e)); err != nil {
		return compose.Output{}, err
	}
	current, err := observedCondition(e, c.out)
	if err != nil {
		return compose.Output{}, err
	}
	c.out.Conditions = append(c.out.Conditions, current...)
	c.status.InheritedAccess = inherited
	c.out.Status = &c.status
	decided, err := e.HaveReported(c.out, observed.ChildPlacement)
	if err != nil {
		return compose.Output{}, err
	}
	c.out.AwaitsAdmission = !decided
	c.out.InProgress, err = c.inProgress()
	return c.out, err
}

// A composition is one run of the composer. It contains the state that all children share, and the result so far.
type composition struct {
	env       *observed.Environment
	workspace workspace.Workspace
	exposure  edge.Exposure
	egress    *egress.Restriction
	power     steading.Power
	export    finalexport.Export
	// startsEarly is true if the services' pods may wait for the restore of spec.from.
	startsEarly bool

	out    compose.Output
	status steading.EnvironmentStatus
}

func (c *composition) compose() (err error) {
	e := c.env
	if err := origin.Emit(e, &c.out); err != nil {
		return err
	}
	if origin.AwaitsBundle(e) {
		return c.withoutBundle()
	}
	c.export, err = finalexport.Emit(e, &c.out)
	if err != nil {
		return err
	}
	request := placement.Parts{
		Version:     c.workspace.Version(),
		Power:       power.Claimed(e),
		Workspace:   c.workspace.Request(),
		Components:  release.RequestComponents(e),
		Schedule:    schedule.Request(e),
		ClusterOnly: machine.ClusterOnly(e),
	}
	if err := placement.Emit(e, request, &c.out); err != nil {
		return err
	}
	switch {
	case e.Schedule().Is(steading.ScheduleExpired) && !c.export.BlocksDeletion():
		c.expired()
		return nil
	case e.OnMachine():
		return c.onMachine()
	default:
		return c.onCluster()
	}
}

// withoutBundle completes the output while the backup bundle to restore has not been accepted yet. It keeps the Placement from an earlier
// dry run (spec.state Planned), if there is one.
func (c *composition) withoutBundle() error {
	err := c.env.Keep(&c.out, observed.ChildPlacement, c.env.Placement)
	c.out.Conditions = origin.Conditions(c.env)
	c.status.Phase = steading.EnvironmentPending
	c.status.Message = cmp.Or(firstProblem(c.out.Conditions), c.out.Waiting())
	return err
}

// expired completes the output of an expired environment. It omits the children that follow the Placement, so that Crossplane deletes them.
// The claim is reported as ready, because the expiry was intended.
func (c *composition) expired() {
	e := c.env
	e.Release = nil
	c.out.Ready = true
	c.out.Conditions = slices.Concat(
		[]xpv2.Condition{compose.False(steading.ConditionAdmitted, steading.ReasonExpired, "")},
		withdrawn(e, steading.ReasonExpired),
		schedule.Conditions(e, c.workspace.Observation()),
		c.workspace.Pending(),
		c.export.Conditions(),
	)
	c.out.Events = slices.Concat(schedule.Events(e), c.export.Events())
	c.status = steading.EnvironmentStatus{Phase: steading.EnvironmentExpired, Message: e.Schedule().Message, Schedule: e.Schedule()}
}

func (c *composition) onCluster() error {
	e, releases := c.env, c.releases()
	if err := boundary.Emit(e, c.boundary(), &c.out); err != nil {
		return err
	}
	if err := releases.Emit(&c.out); err != nil {
		return err
	}
	if err := edge.Emit(e, c.exposure, &c.out); err != nil {
		return err
	}
	confined := c.out.Children[observed.ChildBoundary].Ready && c.egress.Ready(c.out) || c.egress.FollowsPower(c.out)
	staysReady := schedule.StaysReady(e) && confined && release.IsHealthy(e)
	c.out.Ready = !origin.AwaitsData(e) && !releases.Blocked() && !unfinishedrestore.Exists(e) && (c.complete() || staysReady)
	c.out.Conditions = withoutRoutineDecision(e, volumeloss.Conditions(e, unfinishedrestore.Conditions(e, c.conditionsOnCluster())))
	c.buildStatus()
	c.out.Events = c.events()
	c.collapseInitialConditions()
	return nil
}

func (c *composition) boundary() boundary.Parts {
	return boundary.Parts{Power: c.power, BehindLogin: c.exposure.BehindLogin(), Network: c.egress.Network(), Proxy: c.egress.Proxy(c.power)}
}

func (c *composition) releases() release.Releases {
	return release.Releases{Env: c.env, Workspace: c.workspace, Exposure: c.exposure, Egress: c.egress, Power: c.power, StartsEarly: c.startsEarly}
}

// complete reports whether all required children are ready. The Edge is not required: an unexposed environment still runs, and its
// conditions report the problem.
func (c *composition) complete() bool {
	required := []string{observed.ChildPlacement}
	if c.workspace.Deploys() && !c.env.Planned() {
		required = append(required, observed.ChildBoundary, observed.ChildRelease)
		for _, component := range c.env.Spec.Components {
			required = append(required, observed.ChildOf(component.Name))
		}
	}
	return c.egress.Ready(c.out) && !slices.ContainsFunc(required, func(name string) bool { return !c.out.Children[name].Ready })
}

func (c *composition) conditionsOnCluster() []xpv2.Condition {
	e := c.env
	if !c.workspace.Deploys() {
		return append([]xpv2.Condition{placement.Admitted(e)}, withdrawn(e, steading.ReasonRecord)...)
	}
	return slices.Concat(
		[]xpv2.Condition{placement.Admitted(e), placement.Placed(e), boundary.Condition(e, c.out)},
		c.egress.Conditions(c.out),
		[]xpv2.Condition{c.releases().Deployed(c.out)},
		c.releases().ComponentsDeployed(c.out),
		origin.Conditions(e),
		release.Paused(e),
		c.export.Conditions(),
		schedule.Conditions(e, c.workspace.Observation()),
		c.workspace.Pending(),
		edge.Conditions(e, c.exposure),
		c.workspace.Findings(),
	)
}

func (c *composition) onMachine() error {
	e := c.env
	container := machine.Container{Env: e, Workspace: c.workspace, Exposure: c.exposure, Power: c.power}
	if err := container.Emit(&c.out); err != nil {
		return err
	}
	complete := c.out.Children[observed.ChildPlacement].Ready && c.out.Children[observed.ChildWorkload].Ready
	c.out.Ready = complete || machine.Resizes(e, c.out) || schedule.StaysReady(e) && machine.IsHealthy(e)
	c.out.Conditions = slices.Concat(
		[]xpv2.Condition{placement.Admitted(e), placement.Placed(e), container.Deployed(c.out), container.Exposed()},
		origin.Conditions(e),
		schedule.Conditions(e, c.workspace.Observation()),
		// Set the cluster-only conditions too: Crossplane would otherwise keep the values that they had before the environment was placed
		// on a machine.
		[]xpv2.Condition{compose.True(steading.ConditionBoundaryReady, steading.ReasonStands, "a machine needs no namespace"), edge.Certified(e)},
		c.releases().ComponentsDeployed(c.out),
		c.workspace.Findings(),
	)
	c.buildStatus()
	container.SetStatus(&c.status)
	c.out.Events = c.events()
	return nil
}
