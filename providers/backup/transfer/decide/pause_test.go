package decide

import (
	"testing"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/mover"
)

// at returns movers whose pods run, at these stages.
func at(stages ...mover.Stage) (all []Mover) {
	for _, stage := range stages {
		seen := runtimev1.StepObservation{ID: "id", Report: "{}"}
		all = append(all, Mover{Ordered: true, StepObservation: seen, Stage: stage})
	}
	return all
}

var (
	holdAll      = &runtimev1.Hold{Freeze: runtimev1.FreezeAll}
	holdPossible = &runtimev1.Hold{Freeze: runtimev1.FreezePossible}
	frozen       = runtimev1.TaskObservation{Still: runtimev1.RuntimeFrozen, Freeze: &runtimev1.FreezeObservation{Pod: "devops"}}
	stopped      = runtimev1.TaskObservation{Still: runtimev1.RuntimeStopped}
)

// withService returns an observation with a frozen runtime and the service web.
func withService(f runtimev1.FreezeObservation) runtimev1.TaskObservation {
	seen := frozen
	f.Service = "web"
	seen.ServiceFreezes = &[]runtimev1.FreezeObservation{f}
	return seen
}

func TestRestartsListOnlyTheStoppedWorkloads(t *testing.T) {
	if have := Restarts(withService(runtimev1.FreezeObservation{Refused: "it is starting"}), true); have != "service web: it is starting" {
		t.Error(have)
	}
	if have := Restarts(withService(runtimev1.FreezeObservation{Refused: "it is starting", Spared: true}), true); have != "" {
		t.Error(have)
	}
}

func TestServicesWithOneCauseAreNamedTogether(t *testing.T) {
	const shell = `its first process, "sh", cannot be frozen`
	seen := frozen
	seen.ServiceFreezes = &[]runtimev1.FreezeObservation{
		{Service: "api", Refused: shell}, {Service: "db", Refused: "it is starting"}, {Service: "web", Refused: shell},
	}
	const want = "each of the services api, web: " + shell + "; service db: it is starting"
	if have := Restarts(seen, true); have != want {
		t.Error(have)
	}
}

func TestThePauseOfALiveExport(t *testing.T) {
	const waiting, fixed = mover.Waiting, mover.Fixed
	all := func(signal string) Pause { return Pause{Action: Hold, Freeze: runtimev1.FreezeAll, Signal: signal} }
	lastPass := func(signal string) Pause {
		return Pause{Action: Hold, Freeze: runtimev1.FreezeAll, AtRest: true, Signal: signal}
	}
	for name, tc := range map[string]struct {
		export LiveExport
		want   Pause
	}{
		"the home is being copied": {LiveExport{Home: at("")[0]}, Pause{}},
		"another pod starts":       {LiveExport{Home: at(waiting)[0], Others: at(waiting, "")}, Pause{}},
		"all wait":                 {LiveExport{Home: at(waiting)[0], Others: at(waiting, waiting)}, all("")},
		"the home alone waits":     {LiveExport{Home: at(waiting)[0]}, Pause{Action: Hold, Freeze: runtimev1.FreezePossible}},
		"it is frozen":             {LiveExport{Home: at(waiting)[0], Others: at(waiting), Hold: holdAll, Seen: frozen}, all(mover.Frozen)},
		"it was stopped instead":   {LiveExport{Home: at(waiting)[0], Others: at(waiting), Hold: holdAll, Seen: stopped}, all(mover.Stopped)},
		"the home has its moment":  {LiveExport{Home: at(fixed)[0], Others: at(waiting), Hold: holdAll, Seen: frozen}, all(mover.Others)},
		"a dump runs":              {LiveExport{Home: at(fixed)[0], Others: at("", fixed), Hold: holdAll, Seen: frozen}, all("")},
		"all have their moment":    {LiveExport{Home: at(fixed)[0], Others: at(fixed), Hold: holdAll, Seen: frozen}, Pause{Action: Lift}},
		"a volume is being copied": {LiveExport{Home: at(waiting)[0], WithHome: at("")}, Pause{}},
		"a volume needs the freeze longer than the home": {
			LiveExport{Home: at(fixed)[0], WithHome: at(waiting), Others: at(waiting), Hold: holdAll, Seen: frozen}, all(mover.Frozen),
		},
		"a volume keeps changing": {LiveExport{Home: at(fixed)[0], WithHome: at(mover.Restless), Hold: holdAll, Seen: frozen}, Pause{Action: Retry}},
		"a service's first process keeps changing the home": {
			LiveExport{Home: at(mover.Restless)[0], Hold: holdPossible, Seen: withService(runtimev1.FreezeObservation{Pod: "web", Running: "node"})},
			Pause{Action: Hold, Freeze: runtimev1.FreezeAll, AtRest: true, Postponed: true},
		},
		"that service has stopped": {
			LiveExport{Home: at(mover.Restless)[0], Hold: holdAll, Seen: withService(runtimev1.FreezeObservation{Running: "node", Refused: "node"})},
			Pause{Action: Hold, Freeze: runtimev1.FreezeAll, AtRest: true, Signal: mover.Stopped},
		},
		"a spared service keeps changing the home": {
			LiveExport{Home: at(mover.Restless)[0], Hold: holdPossible, Scoped: true, Seen: withService(runtimev1.FreezeObservation{Pod: "web", Running: "node", Spared: true})},
			lastPass(mover.Stopped),
		},
		"a volume keeps changing, and stops are limited": {
			LiveExport{Home: at(fixed)[0], WithHome: at(mover.Restless), Hold: holdAll, Seen: frozen, Scoped: true}, lastPass(mover.Stopped),
		},
		"changes cannot be tracked, and stops are limited": {LiveExport{Home: at(mover.Untracked)[0], Scoped: true}, lastPass("")},
		"there are no logs, and stops are limited": {
			LiveExport{Home: Mover{Ordered: true, StepObservation: runtimev1.StepObservation{ID: "id", Silent: true}}, Hold: holdAll, Seen: frozen, Scoped: true},
			lastPass(mover.Stopped),
		},
		"the home keeps changing": {
			LiveExport{Home: at(mover.Restless)[0], Hold: holdPossible, Seen: frozen},
			Pause{Action: Hold, Postponed: true, Restarted: "a process that cannot be frozen kept changing its files"},
		},
	} {
		if have := tc.export.Pause(); have != tc.want {
			t.Errorf("%s: have %+v, want %+v", name, have, tc.want)
		}
	}
}
