package admission

import (
	"cmp"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// CompleteBuilder adds the operator's build settings to the request of a builder. The same admission rules as for other environments then
// apply to the request.
func (s *State) CompleteBuilder(a *Applicant) {
	if !a.Request.Builder {
		return
	}
	builds := cmp.Or(s.Builds, &steading.Builds{})
	size := builds.SizeWithin(*s.Quota.PerEnvironment).Max(steading.Resources{Storage: capsOf(*a).Storage})
	workspace, schedule := a.requestedWorkspace(), *cmp.Or(a.Request.Schedule, &v1alpha1.ScheduleRequest{})
	workspace.Home = &size.Storage
	schedule.StopAfterIdle = builds.IdlePeriod()
	a.Request.Size = &size
	a.Request.Class = builds.Class
	a.Request.Workspace = &workspace
	a.Request.Schedule = &schedule
	a.builder = &s.Builder
}

// PolicyFor returns the tenant's policy for a request. A builder has no scheduled hours, and counts towards the quota only while it runs.
func (s *State) PolicyFor(r v1alpha1.Request) steading.EnvironmentPolicy {
	if r.Builder {
		return steading.EnvironmentPolicy{WhileStopped: steading.StoppedGiveBack}
	}
	return s.Policy
}

// builderPending reports whether the operator's builder settings differ from the granted ones.
func (a Applicant) builderPending() bool {
	return !equality.Semantic.DeepEqual(a.builder, a.Granted.Grant.Builder)
}

// allowBuilder rejects a builder unless the operator allows builds.
func (d *decider) allowBuilder(a Applicant, v *evaluation) *v1alpha1.Refusal {
	if !a.Request.Builder {
		return nil
	}
	if d.Builds == nil {
		return refuse(steading.ReasonBuildsDenied,
			"tenant %s may not build in the cluster: build with kubectl steading up --builder docker, or ask the operator to set the Tenant's spec.builds", d.Tenant)
	}
	v.grant.Builder = new(*a.builder)
	v.step("run BuildKit from image %s", a.builder.Image)
	return nil
}

// builderFields rewrites field names in a builder's refusal message, because a builder's size and class come from the Tenant and not from
// its claim.
var builderFields = strings.NewReplacer("spec.size.", "the Tenant's spec.builds.size.", "spec.class ", "the Tenant's spec.builds.class ")

// counted returns a pointer to the count of builders or of environments, depending on the applicant's type. Builders and environments have
// the same limits, but are counted separately.
func (d *decider) counted(a Applicant) *int {
	if a.Request.Builder {
		return &d.builders
	}
	return &d.environments
}

// kindName returns "builders" or "environments", for a message.
func (a Applicant) kindName() string {
	if a.Request.Builder {
		return "builders"
	}
	return "environments"
}
