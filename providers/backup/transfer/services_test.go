package transfer

import (
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/internal/datastores"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

// runServices gives the environment these services, and adds their volumes and stores to the inventory.
func (w *world) runServices(text string) {
	w.Helper()
	var services []steading.Service
	w.must(yaml.UnmarshalStrict([]byte("["+text+"]"), &services))
	change(w, w.claim, func(e *steading.Environment) { e.Spec.Services = services })
	change(w, w.release, func(r *runtimev1.Release) {
		r.Spec.ForProvider.Workspace = &runtimev1.Workspace{Stack: &runtimev1.Stack{Services: services}}
	})
	w.runtime.further = nil
	for _, s := range services {
		workload := "Deployment/" + s.Name
		for _, name := range s.MountedVolumes() {
			volume := runtimev1.FoundStore{
				StoreReference: runtimev1.StoreReference{Component: names.RuntimeContainer, Name: names.PodVolume(name), Kind: datastores.Volume},
				Declaration:    steading.Store{Name: datastores.Volume, Recipe: datastores.Volume}, VolumeClaim: name, Capacity: 1 << 20, Users: []string{workload},
			}
			if len(s.Stores) > 0 {
				volume.Covered = true
				volume.CoveredBy = workload
			}
			w.runtime.further = append(w.runtime.further, volume)
		}
		for _, store := range s.Stores {
			w.runtime.further = append(w.runtime.further, runtimev1.FoundStore{
				StoreReference: runtimev1.StoreReference{Component: names.RuntimeContainer, Name: s.Name, Kind: store.Recipe},
				Declaration:    store, Host: s.Name, Workload: workload, Capacity: 1 << 20,
			})
		}
	}
}

// server returns a service with a volume at /data, and a store with the recipe of its image's name.
func server(name, image, volume string) string {
	recipe, _, _ := strings.Cut(image, ":")
	return `{name: ` + name + `, image: "` + image + `", mounts: [{volume: ` + volume + `, path: /data}], stores: [{name: ` + name + `, recipe: ` + recipe + `}]},`
}

// cloneWith backs up the first services, and clones that backup into an environment with the second services.
func cloneWith(t *testing.T, before, now string, fails map[string]mover.Report) (*world, *v1alpha1.Origin) {
	t.Helper()
	w := newWorld(t, &lostwrites.Line{})
	w.runServices(before)
	w.exportLater("first")
	w.runServices(now)
	w.runtime.fails = fails
	w.runtime.ran = nil
	origin := w.newOrigin()
	w.finish(origin, &origin.Status.AtProvider.Phase)
	return w, origin
}

func TestADumpFollowsItsVolume(t *testing.T) {
	db, cache := server("db", "postgres", "data"), server("cache", "redis", "keys")
	for name, tc := range map[string]struct{ before, now, loaded, omitted string }{
		"Renamed":       {before: db, now: server("pg", "postgres", "data"), loaded: "postgres devops/pg"},
		"RedisToValkey": {before: cache, now: server("cache", "valkey", "keys"), loaded: "valkey devops/cache"},
		"NewVolume":     {before: db, now: server("db", "postgres", "other"), loaded: "postgres devops/db"},
		"Removed":       {before: db + cache, now: cache, loaded: "redis devops/cache", omitted: "postgres devops/db"},
		"OtherProduct":  {before: db, now: server("db", "mysql", "data"), omitted: "postgres devops/db"},
		"TwoCandidates": {before: db, now: server("a", "postgres", "data") + server("b", "postgres", "data"), omitted: "postgres devops/db"},
		"NameTakenOver": {
			before: db + server("old", "postgres", "other"), now: server("old", "postgres", "data"), loaded: "postgres devops/old", omitted: "postgres devops/old",
		},
	} {
		t.Run(name, func(t *testing.T) {
			w, origin := cloneWith(t, tc.before, tc.now, nil)
			if tc.omitted == "" {
				w.want(origin.Status.AtProvider, v1alpha1.Complete, "Restored: restored")
			} else {
				w.want(origin.Status.AtProvider, v1alpha1.Complete, tc.omitted+" is not restored")
			}
			if len(origin.Status.AtProvider.NotIncluded) > 0 != (tc.omitted != "") || tc.loaded != "" && !slices.Contains(w.runtime.ran, "Restore "+tc.loaded) {
				t.Errorf("%q ran, with the result %q", w.runtime.ran, origin.Status.AtProvider.Message)
			}
		})
	}
}

func TestARenamedServiceIsRestoredUnderEitherName(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.runServices(server("db", "postgres", "data"))
	w.exportLater("first")
	w.runServices(server("pg", "postgres", "data"))
	for _, service := range []string{"", "db", "pg"} {
		w.runtime.ran = nil
		restore := w.newRefresh("refresh-"+service, func(s *v1alpha1.TenantRestoreSpec) {
			s.From = steading.BackupSource{Export: "first"}
			s.Service = service
		})
		w.finish(restore, &restore.Status.Phase)
		if restore.Status.Reason != steading.ReasonRestored || !slices.Contains(w.runtime.ran, "Restore postgres devops/pg") {
			t.Errorf("with the service %q, %q ran: %s", service, w.runtime.ran, restore.Status.Message)
		}
	}
}

func TestACopyStartsWithoutADumpOfAnotherProductThatDoesNotFit(t *testing.T) {
	unfit := mover.Report{Reason: mover.DoesNotFit, Message: "the dump is incompatible"}
	fails := map[string]mover.Report{"Restore valkey devops/cache": unfit, "Restore redis devops/cache": unfit}
	w, origin := cloneWith(t, server("cache", "redis", "keys"), server("cache", "valkey", "keys"), fails)
	w.want(origin.Status.AtProvider, v1alpha1.Complete, "PartiallyRestored", "cannot read the format of the redis dump")
	w, origin = cloneWith(t, server("cache", "redis", "keys"), server("cache", "redis", "keys"), fails)
	w.want(origin.Status.AtProvider, v1alpha1.Failed, "the dump is incompatible")
}

func TestACopyNamesASnapshotThatItsServerIgnores(t *testing.T) {
	const snapshots = `{name: cache, image: redis, mounts: [{volume: keys, path: /data}]}`
	appends := strings.Replace(snapshots, "mounts:", `args: [--appendonly, "yes"], mounts:`, 1)
	dumped := strings.Replace(server("cache", "redis", "keys"), "mounts:", `args: [--appendonly, "yes"], mounts:`, 1)
	w, origin := cloneWith(t, snapshots, appends, nil)
	w.want(origin.Status.AtProvider, v1alpha1.Complete, "PartiallyRestored", "the data of cache in /data is not restored", "Turn off appendonly")
	for _, pair := range [][2]string{{snapshots, snapshots}, {appends, appends}, {server("cache", "redis", "keys"), dumped}} {
		_, origin = cloneWith(t, pair[0], pair[1], nil)
		if p := origin.Status.AtProvider; p.Reason != steading.ReasonRestored {
			t.Errorf("from %s into %s, got %s: %s", pair[0], pair[1], p.Reason, p.Message)
		}
	}
}

func TestALaterRestoreResolvesTheGapsOfAClone(t *testing.T) {
	db := server("db", "postgres", "data")
	w, origin := cloneWith(t, db, server("db", "mysql", "data"), nil)
	w.runServices(db)
	change(w, w.claim, func(e *steading.Environment) { e.Spec.From = nil })
	w.reconcile(origin)
	w.want(origin.Status.AtProvider, v1alpha1.Complete, "PartiallyRestored")
	w.want(w.restore("again", "first").Progress, v1alpha1.Complete)
	w.reconcile(origin)
	if p := origin.Status.AtProvider; p.Reason != steading.ReasonRestored || strings.Contains(p.Message, "not restored") {
		t.Errorf("the Origin still has %s: %s", p.Reason, p.Message)
	}
}

func TestAWrongPasswordIsReportedUntilTheServiceGetsAnother(t *testing.T) {
	const files = `{name: db, image: postgres, mounts: [{volume: data, path: /data}]}`
	withVariable := func(name, value string) string {
		return strings.Replace(server("db", "postgres", "data"), "mounts:", "env: [{name: "+name+", value: "+value+"}], mounts:", 1)
	}
	wrong := map[string]mover.Report{"Check postgres devops/db": {Reason: mover.LoginFailed, Message: "the password does not match"}}
	w, origin := cloneWith(t, files, server("db", "postgres", "data"), wrong)
	for _, service := range []string{server("db", "postgres", "data"), withVariable("TZ", "UTC")} {
		w.runServices(service)
		w.reconcile(origin)
		w.want(origin.Status.AtProvider, v1alpha1.Complete, "DataCheckFailed", "the password does not match")
	}
	w.runServices(withVariable("POSTGRES_PASSWORD", "right"))
	w.reconcile(origin)
	if p := origin.Status.AtProvider; p.Reason != steading.ReasonRestored || strings.Contains(p.Message, "password") {
		t.Errorf("the Origin still has %s: %s", p.Reason, p.Message)
	}
}

func TestAPreviewDoesNotMissTheSyncedDirectory(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.runServices(`{name: web, mounts: [{volume: project, path: /app}]}`)
	change(w, w.claim, func(e *steading.Environment) { e.Spec.Volumes = []steading.Volume{{Name: "project", Synced: true}} })
	w.exportLater("first")
	w.runServices(`{name: web}`)
	change(w, w.claim, func(e *steading.Environment) { e.Spec.Volumes = nil })
	origin := w.newOrigin()
	w.finish(origin, &origin.Status.AtProvider.Phase)
	if p := origin.Status.AtProvider; p.Reason != steading.ReasonRestored {
		t.Errorf("got %s: %s", p.Reason, p.Message)
	}
}

func TestASyncedCopyDoesNotMissTheVolumeOfTheBindMounts(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.runServices(`{name: web, mounts: [{volume: steading-mounts, path: /app}]}`)
	w.exportLater("first")
	w.runServices(`{name: web, mounts: [{volume: project, path: /app}]}`)
	change(w, w.claim, func(e *steading.Environment) { e.Spec.Volumes = []steading.Volume{{Name: "project", Synced: true}} })
	origin := w.newOrigin()
	w.finish(origin, &origin.Status.AtProvider.Phase)
	if p := origin.Status.AtProvider; p.Reason != steading.ReasonRestored {
		t.Errorf("got %s: %s", p.Reason, p.Message)
	}
}

func TestABackupStopsOrSparesTheInMemoryServersWithoutADump(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.runServices(server("dumped", "redis", "a") + `{name: saving, image: redis, mounts: [{volume: b, path: /data}]}, {name: volatile, image: redis}`)
	export := w.newExport("first")
	w.until(export, func() bool { return w.task() != nil && w.task().Spec.ForProvider.Hold != nil })
	if hold := w.task().Spec.ForProvider.Hold; !slices.Equal(hold.Stop, []string{"saving"}) || !slices.Equal(hold.Spare, []string{"volatile"}) {
		t.Errorf("the hold is %+v", hold)
	}
	w.finish(export, &export.Status.Phase)
	if e := export.Status.Environments[0]; !e.Good() || len(e.NotIncluded) != 1 || e.NotIncluded[0].Name != "recent keys of volatile" {
		t.Errorf("the backup is %+v", e)
	}
	w.want(w.restore("undo", "first").Progress, v1alpha1.Complete, "the recent keys of volatile may be missing")
}

func TestFilesOfAnEarlierMajorVersionAreRestoredOnlyIntoTheirOwnEnvironment(t *testing.T) {
	const db = `{name: NAME, image: "postgres:VERSION", mounts: [{volume: data, path: /var/lib/postgresql/data}]}`
	old, upgraded := strings.NewReplacer("NAME", "db", "VERSION", "15").Replace(db), strings.NewReplacer("NAME", "pg", "VERSION", "18").Replace(db)
	w := exported(t, &lostwrites.Line{}, seedExport(t, func(w *world, seed *steading.Environment) {
		w.runServices(old)
		seed.Spec = *w.claim.Spec.DeepCopy()
	}))
	w.runServices(old)
	w.exportLater("own")
	w.runServices(upgraded)
	const difference = "pg runs postgres 18, but the backup has the files of version 15"
	w.want(w.refresh("refresh").Progress, v1alpha1.Failed, difference, "use a backup with a dump", "no data was changed")
	w.want(w.refresh("forced", func(s *v1alpha1.TenantRestoreSpec) { s.From.SkipVersionCheck = true }).Progress, v1alpha1.Complete)

	undo := w.newRestore("undo", "own")
	w.until(undo, func() bool { return undo.Status.Bundle != "" })
	if reason, message := undo.Status.DescribeDifferences(); reason != steading.ReasonOtherMajorVersion || !strings.Contains(message, difference) {
		t.Errorf("before any data changes, the restore reports %s: %s", reason, message)
	}
	w.finish(undo, &undo.Status.Phase)
	w.want(undo.Status.Progress, v1alpha1.Complete)
}

func TestABackupDoesNotStopARedisWhoseVolumeIsFull(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.runServices(`{name: full, image: redis, mounts: [{volume: a, path: /data}]}, {name: saving, image: redis, mounts: [{volume: b, path: /data}]}`)
	full := runtimev1.RecordedVolume{Name: names.VolumeClaim("acme", "a"), Fault: &runtimev1.VolumeFault{Reason: string(steading.ReasonVolumeFull)}}
	change(w, w.release, func(r *runtimev1.Release) {
		r.Status.AtProvider.Volumes = &runtimev1.VolumeRecord{Claims: []runtimev1.RecordedVolume{full}}
	})
	w.until(w.newExport("first"), func() bool { return w.task() != nil && w.task().Spec.ForProvider.Hold != nil })
	if hold := w.task().Spec.ForProvider.Hold; !slices.Equal(hold.Stop, []string{"saving"}) || !slices.Equal(hold.Spare, []string{"full"}) {
		t.Errorf("the hold is %+v", hold)
	}
}
