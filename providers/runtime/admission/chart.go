package admission

import (
	"cmp"
	"fmt"
	"slices"

	utilversion "k8s.io/apimachinery/pkg/util/version"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/chartfeatures"
	"github.com/steading-dev/steading/providers/internal/class"
)

// neededFeatures returns a new list of the chart features that the applicant needs, oldest first.
func (a Applicant) neededFeatures() []v1alpha1.ChartFeature {
	switch {
	case !a.needsWorkspace():
		return nil
	case len(a.Features) == 0:
		return []v1alpha1.ChartFeature{cmp.Or(a.requestedWorkspace().Feature, v1alpha1.FeatureWorkspace)}
	default:
		return slices.Clone(a.Features)
	}
}

// missingFeatures returns the features that the applicant needs and the configured chart does not support, oldest first.
func (s *State) missingFeatures(a Applicant) []v1alpha1.ChartFeature {
	return slices.DeleteFunc(a.neededFeatures(), func(f v1alpha1.ChartFeature) bool { return slices.Contains(s.ChartFeatures, f) })
}

// keepsChart reports whether the new grant g leaves the runtime unchanged. In that case the pinned chart is retained, because a different
// chart could restart the runtime.
func (a Applicant) keepsChart(g v1alpha1.Grant) bool {
	return a.Placed() && a.Granted.Grant.Chart != nil && a.sameRuntime(g)
}

// alreadyRunsOn reports whether the requested workspace is already granted with the chart. Releases up to v0.8.0 checked only a claim's
// newest feature, so such a chart may not list the others. Refusing a new size or version would not add them.
func (a Applicant) alreadyRunsOn(chart v1alpha1.Chart) bool {
	return a.Placed() && a.Granted.Grant.Chart != nil && a.Granted.Grant.Chart.Digest == chart.Digest && !a.workspacePending()
}

// chartFeatures rejects settings that the configured chart does not support.
func (d *decider) chartFeatures(a Applicant, v *evaluation) *v1alpha1.Refusal {
	missing, sized := d.missingFeatures(a), v.grant
	sized.Caps = new(d.size(a))
	if len(missing) == 0 || d.Chart == nil || a.keepsChart(sized) || a.alreadyRunsOn(*d.Chart) {
		return nil
	}
	needed := a.neededFeatures()
	required := chartfeatures.Describe(needed[len(needed)-1]).Since // That version also has the older features.
	ownChart := fmt.Sprintf("use a chart whose annotation %s includes %s", v1alpha1.AnnotationSupports, chartfeatures.Format(missing))
	remedy := fmt.Sprintf("set runtimeChart.version of the ClusterProviderConfig to %s or later, or to %s", required, ownChart)
	if d.Chart.Version == required || newer(d.Chart.Version, required) { // The operator's own chart has its own versions.
		remedy = fmt.Sprintf("%s, such as Steading's runtime chart %s or later", ownChart, required)
	}
	return refuse(steading.ReasonChartNotResolved, "runtime chart %s does not support %s: ask the operator to %s",
		d.Chart.Version, chartfeatures.Describe(missing[len(missing)-1]).Settings, remedy)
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

// takesNewerChart reports whether a stopped environment should be upgraded to the configured chart. The upgrade must happen while the
// environment is stopped: a start does not wait for admission, so it would use the old chart.
//
// While the registry is down, State.Chart is either nil or a chart in the provider's cache. If it is nil, the pinned chart is retained.
func (s *State) takesNewerChart(a Applicant) bool {
	g := a.Granted.Grant
	if s.Chart == nil || g.Chart == nil || g.Workspace == nil || a.workspacePending() || len(s.missingFeatures(a)) > 0 {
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
