package admission

import (
	"cmp"
	"slices"

	utilversion "k8s.io/apimachinery/pkg/util/version"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/class"
)

// features maps each chart feature to the Environment settings that require the feature, and to the runtime chart version that introduced
// it. Refusal messages use both values.
var features = map[v1alpha1.ChartFeature]struct{ settings, since string }{
	v1alpha1.FeatureWorkspace:  {"spec.runtime, spec.repository and stopAfterIdle", "0.2.0"},
	v1alpha1.FeatureServices:   {"spec.services and spec.volumes", "0.3.0"},
	v1alpha1.FeatureDockerLike: {"the fields setup, ready, init, stopTimeoutSeconds and shmSize of spec.runtime, or a repository over SSH", "0.3.0"},
	v1alpha1.FeatureWorkloads: {
		"the fields hostname, extraHosts, spec.runtime.user, spec.runtime.files, spec.runtime.env[].from, spec.services[].setup and spec.services[].extendedResources", "0.4.0",
	},
	v1alpha1.FeatureLifecycleHooks: {"postStart and preStop", "0.6.0"},
	v1alpha1.FeatureRetries:        {"spec.services[].retries", "0.6.0"},
	v1alpha1.FeatureUnsetEnv:       {"spec.services[].unsetEnv", "0.6.0"},
	v1alpha1.FeatureUlimits:        {"ulimits", "0.7.0"},
	v1alpha1.FeatureDockerResolver: {"dockerResolver", "0.7.0"},
}

// missingFeature returns a feature that the applicant needs and the configured chart does not support, or "".
func (s *State) missingFeature(a Applicant) v1alpha1.ChartFeature {
	if f := cmp.Or(a.requestedWorkspace().Feature, v1alpha1.FeatureWorkspace); a.needsWorkspace() && !slices.Contains(s.ChartFeatures, f) {
		return f
	}
	return ""
}

// keepsChart reports whether the new grant g leaves the runtime unchanged. In that case the pinned chart is retained, because a different
// chart could restart the runtime.
func (a Applicant) keepsChart(g v1alpha1.Grant) bool {
	return a.Placed() && a.Granted.Grant.Chart != nil && a.sameRuntime(g)
}

// chartFeatures rejects settings that the configured chart does not support.
func (d *decider) chartFeatures(a Applicant, v *evaluation) *v1alpha1.Refusal {
	missing, sized := d.missingFeature(a), v.grant
	sized.Caps = new(d.size(a))
	if missing == "" || d.Chart == nil || a.keepsChart(sized) {
		return nil
	}
	f, known := features[missing]
	if !known {
		f.settings, f.since = "the feature "+string(missing), "the version of this release"
	}
	return refuse(steading.ReasonChartNotResolved,
		"runtime chart %s does not support %s: ask the operator to set runtimeChart.version of the ClusterProviderConfig to %s or later",
		d.Chart.Version, f.settings, f.since)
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
	if s.Chart == nil || g.Chart == nil || g.Workspace == nil || a.workspacePending() || s.missingFeature(a) != "" {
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
