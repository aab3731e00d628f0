package admission

import (
	"cmp"
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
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
