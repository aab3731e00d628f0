package admission

import (
	utilversion "k8s.io/apimachinery/pkg/util/version"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/runtimechart"
	"github.com/steading-dev/steading/providers/internal/class"
)

// keepsChart reports whether the new grant g leaves the runtime unchanged. In that case the pinned chart is retained, because a different
// chart could restart the runtime.
func (a Applicant) keepsChart(g v1alpha1.Grant) bool {
	return a.Placed() && a.Granted.Grant.Chart != nil && a.sameRuntime(g)
}

// chart pins the runtime's version and chart in the grant.
func (d *decider) chart(a Applicant, v *evaluation) *v1alpha1.Refusal {
	chart := d.Chart
	switch {
	case chart == nil && d.ChartProblem == "":
		v.undecided = true
		return nil
	case chart == nil:
		return refuse(steading.ReasonChartNotResolved, "%s", d.ChartProblem)
	case a.keepsChart(v.grant):
		chart = a.Granted.Grant.Chart
	}
	v.grant.Version, v.grant.Chart = a.Request.Version, chart.DeepCopy()
	v.step("deploy %s at version %s from chart %s %s", names.Release(d.Tenant), a.Request.Version, chart.Repository, chart.Version)
	return nil
}

// mustLeaveChart reports whether an environment must move to the configured chart at once, because its pinned chart cannot be deployed.
// Until it has moved, the environment cannot even be stopped. The version does not identify an outdated chart of the operator's own, so a
// refused stop moves the environment too.
func (s *State) mustLeaveChart(a Applicant) bool {
	if s.Chart == nil || !a.Placed() || a.Paused || a.Granted.Grant.Chart == nil {
		return false
	}
	return runtimechart.Outdated(a.Granted.Grant.Chart.Version) && !runtimechart.Outdated(s.Chart.Version) || a.StopRefused
}

// takesNewerChart reports whether a stopped environment should be upgraded to the configured chart. The upgrade must happen while the
// environment is stopped: a start does not wait for admission, so it would use the old chart.
//
// While the registry is down, State.Chart is either nil or a chart in the provider's cache. If it is nil, the pinned chart is retained.
func (s *State) takesNewerChart(a Applicant) bool {
	g := a.Granted.Grant
	if s.Chart == nil || g.Chart == nil || g.Workspace == nil || a.workspacePending() {
		return false
	}
	// The upgrade does not change the runtime's share of the granted size, so the new chart's docker sidecar must fit into the remainder.
	needed := g.Workspace.Share.Add(subtract(s.Floor(g.Docker), s.Floor(false))).Add(class.Overhead(g.Class))
	return newer(s.Chart.Version, g.Chart.Version) && g.Caps.Max(needed).Equal(*g.Caps)
}

func newer(version, than string) bool {
	a, errA := utilversion.ParseSemantic(version)
	b, errB := utilversion.ParseSemantic(than)
	return errA == nil && errB == nil && b.LessThan(a)
}
