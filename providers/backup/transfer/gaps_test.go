package transfer

import (
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/datagaps"
	"github.com/steading-dev/steading/providers/backup/transfer/refresh"
	"github.com/steading-dev/steading/providers/internal/datastores"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

func (w *world) wantGaps(p v1alpha1.Progress, want bool) {
	w.Helper()
	if w.want(p, v1alpha1.Complete); datagaps.Has(p) != want || (p.Reason == steading.ReasonRestored) == want {
		w.Errorf("want gaps: %t; got %s: %s", want, p.Reason, p.Message)
	}
}

// withSeedServices returns a world with the services now, and the backup of a seed with the services before.
func withSeedServices(t *testing.T, before, now string) *world {
	t.Helper()
	w := exported(t, &lostwrites.Line{}, seedExport(t, func(w *world, seed *steading.Environment) {
		w.runServices(before)
		seed.Spec = *w.claim.Spec.DeepCopy()
	}))
	w.runServices(now)
	return w
}

func TestOnlyDataThatAServiceShouldHaveGotIsAGap(t *testing.T) {
	const (
		web   = `{name: web, image: app, mounts: [{volume: uploads, path: /uploads}]},`
		mongo = `{name: db, image: mongo, mounts: [{volume: data, path: /data/db}]},`
	)
	db := server("db", "postgres", "data")
	for name, tc := range map[string]struct {
		before, now string
		gap         bool
	}{
		"DatabaseRemoved":       {before: db + web, now: web},
		"ServiceRemoved":        {before: db + web, now: db},
		"MountRemoved":          {before: web, now: `{name: web, image: app}`},
		"VolumeAdded":           {before: `{name: web, image: app}`, now: web},
		"NameTakenOver":         {before: db + server("old", "postgres", "other"), now: server("old", "postgres", "data")},
		"DatabaseInMemoryNow":   {before: mongo, now: `{name: db, image: mongo, mounts: [{temporary: true, path: /data/db}]}`},
		"OtherProduct":          {before: db, now: server("db", "mysql", "data"), gap: true},
		"RecipeRemoved":         {before: db, now: `{name: db, image: postgres, mounts: [{volume: data, path: /data}]}`, gap: true},
		"RenamedWithoutRecipe":  {before: db, now: `{name: pg, image: postgres, mounts: [{volume: data, path: /data}]}`, gap: true},
		"VolumeRenamed":         {before: web, now: strings.Replace(web, "volume: uploads", "volume: files", 1), gap: true},
		"DatabaseLostItsVolume": {before: mongo, now: `{name: db, image: mongo}`, gap: true},
		"DatabaseGotAVolume":    {before: `{name: db, image: mongo}`, now: mongo, gap: true},
	} {
		t.Run(name, func(t *testing.T) {
			w, origin := cloneWith(t, tc.before, tc.now, nil)
			w.wantGaps(origin.Status.AtProvider, tc.gap)

			refreshed := withSeedServices(t, tc.before, tc.now).refresh("refresh")
			if failed := refreshed.Phase == v1alpha1.Failed || datagaps.Has(refreshed.Progress); failed != tc.gap {
				t.Errorf("the refresh is %s: %s", refreshed.Phase, refreshed.Message)
			}
		})
	}
}

func TestACopyWithoutSyncGetsTheDataDirectoriesOfASyncedSeed(t *testing.T) {
	const copied = `{name: web, image: app, files: [{path: /.steading-mounts/conf/site, content: x}], mounts: [
		{volume: steading-mounts, path: /app, subPath: project, followsImage: true}, {volume: steading-mounts, path: /conf, subPath: project/conf},
		{volume: steading-mounts, path: /uploads, subPath: project/uploads}]}`
	for name, tc := range map[string]struct {
		mounts string
		loaded []string
		gap    bool
	}{
		"Uploads":    {mounts: `{volume: steading-project, path: /uploads, subPath: project/uploads}`, loaded: []string{"project/uploads to project/uploads"}},
		"OnlySource": {},
		"ReadOnly":   {mounts: `{volume: steading-project, path: /uploads, subPath: project/uploads, readOnly: true}`},
		"OtherPath":  {mounts: `{volume: steading-project, path: /srv, subPath: project/uploads}`, loaded: []string{"project/uploads to project/uploads"}},
		"OtherDirectory": {
			mounts: `{volume: steading-project, path: /uploads, subPath: project/deploy/uploads}`, loaded: []string{"project/deploy/uploads to project/uploads"},
		},
		"DirectoryWasSplit": {mounts: `{volume: steading-project, path: /uploads, subPath: project/conf}`, gap: true},
	} {
		t.Run(name, func(t *testing.T) {
			db := server("db", "postgres", "data")
			deploySeed := func(w *world) {
				w.runServices(db + `{name: web, image: app, mounts: [{volume: steading-project, path: /app, subPath: project},
					{volume: steading-project, path: /conf, subPath: project/conf}, ` + tc.mounts + `]}`)
				change(w, w.claim, func(e *steading.Environment) {
					e.Spec.Volumes = []steading.Volume{{Name: names.ProjectVolume, Synced: true}}
				})
			}
			check := func(w *world, p v1alpha1.Progress) {
				t.Helper()
				if w.wantGaps(p, tc.gap); !slices.Equal(w.runtime.replaced, append([]string{"project to project", "project/conf to project/conf"}, tc.loaded...)) {
					t.Errorf("%q were loaded by %q", w.runtime.replaced, w.runtime.ran)
				}
			}

			w := newWorld(t, &lostwrites.Line{})
			deploySeed(w)
			w.exportLater("first")
			w.runServices(db + copied)
			change(w, w.claim, func(e *steading.Environment) { e.Spec.Volumes = []steading.Volume{{Name: names.MountsVolume}} })
			origin := w.newOrigin()
			w.finish(origin, &origin.Status.AtProvider.Phase)
			check(w, origin.Status.AtProvider)

			w = exported(t, &lostwrites.Line{}, seedExport(t, func(w *world, seed *steading.Environment) {
				deploySeed(w)
				seed.Spec = *w.claim.Spec.DeepCopy()
			}))
			w.runServices(db + copied)
			check(w, w.refresh("refresh").Progress)
		})
	}
}

func TestRemovingAServiceResolvesItsGap(t *testing.T) {
	w, origin := cloneWith(t, server("sql", "postgres", "data"), server("sql", "mysql", "data"), nil)
	w.wantGaps(origin.Status.AtProvider, true)
	w.runServices("")
	w.reconcile(origin)
	w.wantGaps(origin.Status.AtProvider, false)
}

func TestARetainedVolumeIsNoGap(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.runServices(`{name: web, image: app, mounts: [{volume: old, path: /old}]}`)
	change(w, w.claim, func(e *steading.Environment) { e.Status.KeptVolumes = []steading.KeptVolume{{Name: "old"}} })
	w.exportLater("first")
	w.runtime.further = nil
	w.wantGaps(w.restore("undo", "first").Progress, false)
}

func TestAStoreWithoutAVolumeIsNoGap(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.runtime.further = []runtimev1.FoundStore{{
		StoreReference: runtimev1.StoreReference{Component: "cache", Name: "keys", Kind: datastores.Redis},
		Declaration:    steading.Store{Name: "keys", Recipe: datastores.Redis}, Host: "cache", Workload: "Deployment/cache",
	}}
	w.runtime.data["cache"] = "one"
	w.exportLater("first")
	origin := w.newOrigin()
	w.finish(origin, &origin.Status.AtProvider.Phase)
	w.want(origin.Status.AtProvider, v1alpha1.Complete, "redis cache/keys has no volume")
	w.wantGaps(origin.Status.AtProvider, false)

	origin.Status.AtProvider.Reason = steading.ReasonPartiallyRestored // As v0.10.0 has stored it.
	w.must(w.api.Status().Update(t.Context(), origin))
	w.reconcile(origin)
	w.wantGaps(origin.Status.AtProvider, false)
}

func TestACopyOfAnIncompleteBackupHasAGap(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.runServices(`{name: web, image: app, mounts: [{volume: uploads, path: /uploads}]}`)
	w.runtime.omitted = []runtimev1.Omission{{Name: "volume uploads", Reason: string(steading.ReasonVolumeLost)}}
	w.export("first")
	w.runtime.omitted = nil
	origin := w.newOrigin()
	w.finish(origin, &origin.Status.AtProvider.Phase)
	w.want(origin.Status.AtProvider, v1alpha1.Complete, "PartiallyRestored", "uploads is not restored: the backup is incomplete")
}

func TestAVolumeThatIsBoundToItsNamespaceIsAGapInAnotherEnvironment(t *testing.T) {
	queue := []runtimev1.FoundStore{{
		StoreReference: runtimev1.StoreReference{Component: "queue", Name: "data", Kind: datastores.Volume},
		Declaration:    steading.Store{Name: datastores.Volume, Recipe: datastores.Volume}, VolumeClaim: "queue", Capacity: 1 << 20, BoundToNamespace: true,
	}}
	w := exported(t, &lostwrites.Line{}, seedExport(t, func(w *world, _ *steading.Environment) {
		w.runtime.further = queue
		w.runtime.data["queue"] = "one"
	}))
	w.runtime.further = queue
	w.runtime.data["queue"] = "two"
	w.want(w.refresh("refresh").Progress, v1alpha1.Complete, "PartiallyRestored", "volume queue/data is not restored", "hostname that it has in main")
	if slices.Contains(w.runtime.ran, "Restore volume queue/data") {
		t.Error("the refresh has replaced the working data")
	}

	w.exportLater("first")
	w.runtime.mark = ""
	own := w.newOrigin()
	w.until(own, func() bool { return own.Status.AtProvider.Phase.Final() })
	w.wantGaps(own.Status.AtProvider, false)
	w.finish(own, &own.Status.AtProvider.Phase)

	w.runtime.mark = ""
	w.addCopy("twin")
	twin := w.newOrigin()
	change(w, twin, func(o *v1alpha1.Origin) { o.Spec.ForProvider.From.Environment = "dev" })
	w.until(twin, func() bool { return twin.Status.AtProvider.Phase.Final() })
	w.wantGaps(twin.Status.AtProvider, true)
}

func TestARefreshReplacesTheImageVolumesThatTheSeedHas(t *testing.T) {
	const seed = `{name: queue, image: rabbitmq}, {name: wiki, image: wiki}, {name: setup, image: app, once: true, dependsOn: [{service: queue}]},`
	db := server("db", "postgres", "data")
	queue, wiki := service.KeptFolder("queue", "/data"), service.KeptFolder("wiki", "/data")
	for name, tc := range map[string]struct {
		service  string
		replaced []string
		resets   int
	}{
		"Everything":       {replaced: []string{queue, wiki}, resets: 1},
		"OneService":       {service: "wiki", replaced: []string{wiki}},
		"ServiceWithADump": {service: "db"},
	} {
		t.Run(name, func(t *testing.T) {
			w := withSeedServices(t, seed+db, seed+db+`{name: added, image: wiki}`)
			for _, name := range []string{"queue", "wiki", "db", "added"} {
				w.runtime.imageVolumes = append(w.runtime.imageVolumes, runtimev1.ImageVolume{Service: name, Workload: "Deployment/" + name, Path: "/data"})
			}
			status := w.refresh("refresh", func(s *v1alpha1.TenantRestoreSpec) { s.Service = tc.service })
			w.wantGaps(status.Progress, false)
			if !slices.Equal(w.runtime.replaced, tc.replaced) || len(w.runtime.emptied) != tc.resets {
				t.Errorf("%q were replaced, and %q were emptied", w.runtime.replaced, w.runtime.emptied)
			}
			if got := slices.Contains(w.runtime.ran, "Restore volume "+names.RuntimeContainer+"/home"); got != (len(tc.replaced) > 0) {
				t.Errorf("%q ran", w.runtime.ran)
			}
			if len(tc.replaced) == 0 {
				return
			}
			w.runtime.replaced = nil
			w.wantGaps(w.refresh("undo", func(s *v1alpha1.TenantRestoreSpec) {
				s.From = steading.BackupSource{Export: status.SafetyExport}
				s.Service = tc.service
			}).Progress, false)
			if !slices.Contains(w.runtime.replaced, wiki) {
				t.Errorf("the undo has replaced %q", w.runtime.replaced)
			}
		})
	}
}

func TestARefreshOfImageVolumesDoesNotCountAsARestoreOfTheHome(t *testing.T) {
	const queue = `{name: queue, image: rabbitmq}`
	w := withSeedServices(t, queue, queue)
	w.runtime.imageVolumes = []runtimev1.ImageVolume{{Service: "queue", Workload: "Deployment/queue", Path: "/data"}}
	w.until(w.newRefresh("refresh"), func() bool { return len(w.runtime.replaced) > 0 })
	want := w.task().Spec.ForProvider
	recorded := runtimev1.StoreReference{Component: names.RuntimeContainer, Name: "queue", Kind: datastores.ImageVolumes}
	if slices.Contains(slices.Concat(want.Expected, want.Overwrites.Stores), refresh.Home) || !slices.Contains(want.Overwrites.Stores, recorded) {
		t.Errorf("the Task expects %v, and records %v", want.Expected, want.Overwrites.Stores)
	}
}
