package environment_test

import (
	"testing"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// beginClone returns a clone of a stack whose Release has just been composed.
func beginClone(t *testing.T, change func(*steading.EnvironmentSpec, *backupv1.StoreProgress)) *life {
	t.Helper()
	spec := steading.EnvironmentSpec{Type: steading.TypeRuntime, From: &steading.BackupSource{}, Services: []steading.Service{{Name: "web", Image: "nginx"}}}
	store := backupv1.StoreProgress{StoreReference: runtimev1.StoreReference{Kind: "volume"}, WholeDataSize: 1 << 20}
	change(&spec, &store)
	l := begin(t, spec)
	edit(t, l.in, origin, func(o *backupv1.Origin) {
		o.Status.AtProvider = backupv1.Progress{Phase: backupv1.Running, Bundle: "id", Stores: []backupv1.StoreProgress{store}}
	})
	l.run()
	edit(t, l.in, placement, func(p *runtimev1.Placement) {
		grant(p)
		p.Status.AtProvider.Grant.Workspace = &runtimev1.GrantedWorkspace{Digest: p.Spec.ForProvider.Request.Workspace.Digest}
	})
	return l.run()
}

func TestOnlyASmallRestoreOfVolumesStartsEarly(t *testing.T) {
	for name, change := range map[string]func(*steading.EnvironmentSpec, *backupv1.StoreProgress){
		"":          func(*steading.EnvironmentSpec, *backupv1.StoreProgress) {},
		"a dump":    func(_ *steading.EnvironmentSpec, s *backupv1.StoreProgress) { s.Kind = "postgres" },
		"much data": func(_ *steading.EnvironmentSpec, s *backupv1.StoreProgress) { s.WholeDataSize = 2 << 30 },
		"a hook":    func(e *steading.EnvironmentSpec, _ *backupv1.StoreProgress) { e.Services[0].Hooks = &steading.Hooks{} },
		"a stop":    func(e *steading.EnvironmentSpec, _ *backupv1.StoreProgress) { e.State = steading.StateStopped },
		"a sync": func(e *steading.EnvironmentSpec, _ *backupv1.StoreProgress) {
			e.Volumes = []steading.Volume{{Name: "files", Synced: true}}
		},
	} {
		if p := beginClone(t, change).parameters(); p.StartsEarly != (name == "") || p.Power != steading.PowerStopped {
			t.Errorf("with %q, the Release is %s, and starts early: %t", name, p.Power, p.StartsEarly)
		}
	}
}

func TestAnEarlyStartEndsWithTheRestore(t *testing.T) {
	for phase, power := range map[backupv1.Phase]steading.Power{backupv1.Complete: steading.PowerRunning, backupv1.Failed: steading.PowerStopped} {
		l := beginClone(t, func(*steading.EnvironmentSpec, *backupv1.StoreProgress) {})
		edit(t, l.in, origin, func(o *backupv1.Origin) { o.Status.AtProvider.Phase = phase })
		if p := l.run().parameters(); p.StartsEarly || p.Power != power {
			t.Errorf("after %s, the Release is %s, and starts early: %t", phase, p.Power, p.StartsEarly)
		}
		edit(t, l.in, origin, func(o *backupv1.Origin) { o.Status.AtProvider.Phase = backupv1.Running })
		if l.run().parameters().StartsEarly {
			t.Error("a second attempt starts early")
		}
	}
}
