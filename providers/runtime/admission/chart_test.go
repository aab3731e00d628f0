package admission

import (
	"testing"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func configured(version string) func(*State) {
	return func(s *State) {
		s.Chart = &v1alpha1.Chart{Repository: pin.Repository, Version: version, Digest: "sha256:" + version}
		s.AllowedImages, s.Docker = []string{"docker.io/library"}, steading.DockerAllowed
	}
}

var (
	outdatedChart = configured("0.7.0")
	oldChart      = configured("0.8.0")
	newChart      = configured("0.11.0")
)

// grantedWith returns the applicant with the grant that it gets from a State that the given function has modified.
func (a Applicant) grantedWith(chart func(*State)) Applicant {
	a.Granted = Decide(tenant(chart, with(a)))[0].Granted
	return a
}

func (a Applicant) down() Applicant { a.Down = true; return a }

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
		dev    Applicant
		config func(*State)
		want   string
	}{
		"Running":         {dev: own(), config: newChart, want: "0.8.0"},
		"Stopping":        {dev: own().now(stopped), config: newChart, want: "0.8.0"},
		"Stopped":         {dev: own().now(stopped).down(), config: newChart, want: "0.11.0"},
		"Idle":            {dev: idle, config: newChart, want: "0.11.0"},
		"Starting":        {dev: own().down(), config: newChart, want: "0.8.0"},
		"RegistryDown":    {dev: own().now(stopped).down(), config: noChart, want: "0.8.0"},
		"RegistrySlow":    {dev: own().now(stopped).down(), config: asking, want: "0.8.0"},
		"NoWorkspace":     {dev: asks("dev").grantedWith(oldChart).now(stopped).down(), config: newChart, want: "0.8.0"},
		"OlderChart":      {dev: asks("dev", runs("node", "")).grantedWith(newChart).now(stopped).down(), config: oldChart, want: "0.11.0"},
		"SidecarFits":     {dev: own(docker).now(stopped).down(), config: newChart, want: "0.11.0"},
		"SidecarTooLarge": {dev: own(docker).now(stopped).down(), config: largerSidecar, want: "0.8.0"},
		"OtherRuntime":    {dev: own().now(runs("perl", "")), config: newChart, want: "0.11.0"},
		"OtherComponents": {dev: own().now(components(db)).finds(needing(db, "1", "0")), config: newChart, want: "0.8.0"},
	} {
		s := tenant(tc.config, with(tc.dev))
		s.StopAndStart()
		if d := Decide(s)[0]; d.Granted.Grant.Chart.Version != tc.want || d.Undecided || d.Refusal != nil {
			t.Errorf("%s: chart %s, undecided %t, refusal %v; want %s", name, d.Granted.Grant.Chart.Version, d.Undecided, d.Refusal, tc.want)
		}
	}
}

func TestAnEnvironmentLeavesAChartThatCannotBeDeployed(t *testing.T) {
	ownChart, nextOwnChart := configured("0.1.0"), configured("0.2.0")
	for name, tc := range map[string]struct {
		pinned, config func(*State)
		edit           func(*Applicant)
		want           string
	}{
		"Running":          {pinned: outdatedChart, config: newChart, want: "0.11.0"},
		"BeingDeleted":     {pinned: outdatedChart, config: newChart, edit: func(a *Applicant) { a.Leaving = true }, want: "0.11.0"},
		"ChangeIsRefused":  {pinned: outdatedChart, config: newChart, edit: func(a *Applicant) { runs("someone/node", "")(&a.Request) }, want: "0.11.0"},
		"Paused":           {pinned: outdatedChart, config: newChart, edit: func(a *Applicant) { a.Paused = true }, want: "0.7.0"},
		"NoUsableChart":    {pinned: outdatedChart, config: noChart, want: "0.7.0"},
		"OldestUsable":     {pinned: configured("0.8.0-rc.1"), config: newChart, want: "0.8.0-rc.1"},
		"OwnChart":         {pinned: ownChart, config: nextOwnChart, want: "0.1.0"},
		"OwnChartIsTooOld": {pinned: ownChart, config: nextOwnChart, edit: func(a *Applicant) { a.StopRefused = true }, want: "0.2.0"},
	} {
		dev := asks("dev").grantedWith(tc.pinned)
		if tc.edit != nil {
			tc.edit(&dev)
		}
		s := tenant(tc.config, with(dev))
		s.StopAndStart()
		if have := Decide(s)[0].Granted.Grant.Chart.Version; have != tc.want {
			t.Errorf("%s: chart %s, want %s", name, have, tc.want)
		}
	}
}
