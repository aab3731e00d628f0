package admission

import (
	"cmp"
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/chartfeatures"
)

func configured(version string, supports ...v1alpha1.ChartFeature) func(*State) {
	return func(s *State) {
		s.Chart, s.ChartFeatures = &v1alpha1.Chart{Repository: pin.Repository, Version: version, Digest: "sha256:" + version}, supports
		s.AllowedImages, s.Docker = []string{"docker.io/library"}, steading.DockerAllowed
	}
}

var (
	oldChart = configured("0.2.0", v1alpha1.FeatureWorkspace)
	newChart = configured("0.3.0", v1alpha1.FeatureWorkspace, v1alpha1.FeatureDockerLike)
)

// grantedWith returns the applicant with the grant that it gets from a State that the given function has modified.
func (a Applicant) grantedWith(chart func(*State)) Applicant {
	a.Granted = Decide(tenant(chart, with(a)))[0].Granted
	return a
}

func (a Applicant) down() Applicant { a.Down = true; return a }

func checked(r *v1alpha1.Request) {
	r.Workspace = &v1alpha1.WorkspaceRequest{Digest: "checked", Image: "node", Feature: v1alpha1.FeatureDockerLike}
}

func TestWhichChartAnEnvironmentHas(t *testing.T) {
	own := func(edit ...func(*v1alpha1.Request)) Applicant {
		return asks("dev", noSize, runs("node", "")).now(edit...).grantedWith(oldChart)
	}
	idle, db := own().down(), componentAsked("db")
	idle.Schedule = &steading.ScheduleStatus{State: steading.ScheduleIdle}
	largerSidecar := func(s *State) {
		newChart(s)
		s.Floor = func(docker bool) steading.Resources {
			return map[bool]steading.Resources{true: *sizeOf("13", "32Gi", "52Gi"), false: *small()}[docker]
		}
	}
	for name, tc := range map[string]struct {
		dev           Applicant
		config        func(*State)
		want, refusal string
	}{
		"Running":            {dev: own(), config: newChart, want: "0.2.0"},
		"Stopping":           {dev: own().now(stopped), config: newChart, want: "0.2.0"},
		"Stopped":            {dev: own().now(stopped).down(), config: newChart, want: "0.3.0"},
		"Idle":               {dev: idle, config: newChart, want: "0.3.0"},
		"Starting":           {dev: own().down(), config: newChart, want: "0.2.0"},
		"RegistryDown":       {dev: own().now(stopped).down(), config: noChart, want: "0.2.0"},
		"RegistrySlow":       {dev: own().now(stopped).down(), config: asking, want: "0.2.0"},
		"NoWorkspace":        {dev: asks("dev").grantedWith(oldChart).now(stopped).down(), config: newChart, want: "0.2.0"},
		"OlderChart":         {dev: asks("dev", runs("node", "")).grantedWith(newChart).now(stopped).down(), config: oldChart, want: "0.3.0"},
		"SidecarFits":        {dev: own(docker).now(stopped).down(), config: newChart, want: "0.3.0"},
		"SidecarTooLarge":    {dev: own(docker).now(stopped).down(), config: largerSidecar, want: "0.2.0"},
		"OtherRuntime":       {dev: own().now(runs("perl", "")), config: newChart, want: "0.3.0"},
		"OtherComponents":    {dev: own().now(components(db)).finds(needing(db, "1", "0")), config: newChart, want: "0.2.0"},
		"NeedsTheFeature":    {dev: own().now(checked), config: newChart, want: "0.3.0"},
		"NoChartHasIt":       {dev: own().now(checked), config: oldChart, want: "0.2.0", refusal: "ClusterProviderConfig to 0.3.0 or later"},
		"OnlyThePinnedHasIt": {dev: asks("dev", noSize, checked).grantedWith(newChart).now(components(db)).finds(needing(db, "1", "0")), config: oldChart, want: "0.3.0"},
	} {
		s := tenant(tc.config, with(tc.dev))
		s.StopAndStart()
		d := Decide(s)[0]
		refusal := cmp.Or(d.Refusal, &v1alpha1.Refusal{}).Message
		if have := d.Granted.Grant.Chart.Version; have != tc.want || d.Undecided || !strings.Contains(refusal, tc.refusal) || (refusal == "") != (tc.refusal == "") {
			t.Errorf("%s: chart %s, undecided %t, refusal %q; want %s and %q", name, have, d.Undecided, refusal, tc.want, tc.refusal)
		}
	}
}

// needing returns the applicant with a workspace that needs the features, as the function requests it.
func (a Applicant) needing(features string) Applicant {
	a.Features = chartfeatures.Parse(features)
	a.Request.Workspace = &v1alpha1.WorkspaceRequest{Digest: features, Image: "node", Feature: a.Features[len(a.Features)-1]}
	return a
}

// withoutFeatureList returns the applicant as a function up to v0.8.0 requests it.
func (a Applicant) withoutFeatureList() Applicant {
	a.Features = nil
	return a
}

func TestEveryFeatureOfAClaimIsChecked(t *testing.T) {
	const both = "workspace,retries,ulimits"
	chart := func(version, features string) func(*State) {
		return configured(version, chartfeatures.Parse(features)...)
	}
	own, nextOwn, complete := chart("1.0.0", "workspace,ulimits"), chart("1.1.0", "workspace,ulimits"), chart("1.2.0", both)
	fresh := asks("dev", noSize).needing(both)
	// Each case needs its own allocation, because StopAndStart changes it.
	running := func() Applicant { return fresh.withoutFeatureList().grantedWith(own).needing(both) }
	newVersion := func(r *v1alpha1.Request) { r.Version = "9.9.9" }
	const withoutRetries = "does not support spec.services[].retries: ask the operator to use a chart whose annotation " +
		"steading.dev/supports includes retries, such as Steading's runtime chart "
	for name, tc := range map[string]struct {
		dev           Applicant
		config        func(*State)
		want, refusal string
	}{
		"AllSupported":        {dev: fresh, config: complete, want: "1.2.0"},
		"OlderFeatureMissing": {dev: fresh, config: own, refusal: withoutRetries + "0.7.0 or later"},
		"SeveralMissing": {
			dev: fresh, config: oldChart,
			refusal: "to 0.7.0 or later, or to use a chart whose annotation steading.dev/supports includes retries,ulimits",
		},
		"GeneratedSecrets":       {dev: fresh.needing("workspace,compose-like"), config: oldChart, refusal: "ClusterProviderConfig to 0.5.0 or later"},
		"FeatureOfANewerRelease": {dev: fresh.needing("workspace,future"), config: complete, refusal: "does not support the feature future"},
		"EarlierFunction":        {dev: fresh.withoutFeatureList(), config: oldChart, refusal: "ClusterProviderConfig to 0.7.0 or later"},

		"RunningClaimIsNotRefused":        {dev: running(), config: own, want: "1.0.0"},
		"RunningClaimChangesItsVersion":   {dev: running().now(newVersion), config: own, want: "1.0.0"},
		"RunningClaimChangesItsWorkspace": {dev: running().needing("workspace,retries"), config: own, want: "1.0.0", refusal: withoutRetries},
		"RunningClaimWouldChangeItsChart": {dev: running().now(newVersion), config: nextOwn, want: "1.0.0", refusal: withoutRetries},
		"StoppedClaimKeepsItsChart":       {dev: running().now(stopped).down(), config: nextOwn, want: "1.0.0"},
		"StoppedClaimTakesACompleteChart": {dev: running().now(stopped).down(), config: complete, want: "1.2.0"},
	} {
		s := tenant(tc.config, with(tc.dev))
		s.StopAndStart()
		d := Decide(s)[0]
		granted, refusal := "", cmp.Or(d.Refusal, &v1alpha1.Refusal{}).Message
		if d.Granted != nil {
			granted = d.Granted.Grant.Chart.Version
		}
		if granted != tc.want || d.Undecided || !strings.Contains(refusal, tc.refusal) || (refusal == "") != (tc.refusal == "") {
			t.Errorf("%s: chart %q, undecided %t, refusal %q; want %q and %q", name, granted, d.Undecided, refusal, tc.want, tc.refusal)
		}
	}
}
