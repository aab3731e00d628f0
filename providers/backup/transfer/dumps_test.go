package transfer

import (
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/internal/datastores"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

const dumpFile, dumpStep = "/postgres/db_rows.tar.zst.age", "Dump postgres db/rows"

func storesOf(e v1alpha1.EnvironmentExport) string {
	var all []string
	for _, s := range e.Stores {
		all = append(all, s.Describe())
	}
	return strings.Join(all, ", ")
}

func TestDumpIsADeltaUntilDamageIsFound(t *testing.T) {
	for _, damaged := range []string{"first", "second"} {
		t.Run(damaged, func(t *testing.T) {
			w := newWorld(t, &lostwrites.Line{})
			w.runtime.deltas = true
			bundles := map[string]string{"first": w.exportLater("first").Bundle}
			second := w.exportLater("second")
			bundles["second"] = second.Bundle
			if dump := second.Stores[1]; dump.Base != bundles["first"] || dump.PatchedSHA256 == "" || second.Attempts != 1 {
				t.Fatalf("the second backup is %+v", second)
			}
			w.runtime.write("three")
			w.want(w.restore("intact", "second").Progress, v1alpha1.Complete)
			w.wantData("second")

			w.spoil(bundles[damaged]+dumpFile, truncate)
			w.want(w.restore("damaged", "second").Progress, v1alpha1.Failed, "BundleDamaged", "no data was changed")
			w.want(w.reviewed("second").Progress, v1alpha1.Failed, "BundleDamaged")
			if third := w.exportLater("third"); !third.Good() || third.Attempts != 1 || third.Stores[0].Base != "" || third.Stores[1].Base != "" {
				t.Errorf("the next backup is %+v", third)
			}
		})
	}
}

func TestLostIndexCausesAFullCopy(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.runtime.deltas = true
	// A store without a volume is dumped first, so no other pod starts together with the home's pod.
	w.runtime.further = []runtimev1.FoundStore{{
		StoreReference: runtimev1.StoreReference{Component: "cache", Name: "keys", Kind: datastores.Postgres},
		Declaration:    steading.Store{Name: "keys", Recipe: datastores.Postgres}, Host: "cache", Workload: "StatefulSet/cache",
	}}
	w.runtime.data["cache"] = "one"
	first := w.exportLater("first").Bundle
	for _, file := range []string{dumpFile, "/volumes/devops_home.tar.zst.age"} {
		w.spoil(first+bundle.IndexPath(file), func([]byte) []byte { return []byte("not an age file") })
	}
	second := w.exportLater("second")
	based := slices.DeleteFunc(slices.Clone(second.Stores), func(s v1alpha1.StoreProgress) bool { return s.Base == "" })
	if !second.Good() || second.Attempts != 1 || len(based) != 1 || based[0].Component != "cache" {
		t.Errorf("the second backup is %+v", second)
	}
}

func TestDumpThatWaitsForALockEndsTheFreeze(t *testing.T) {
	for want, lasting := range map[string]bool{"volume devops/home, postgres db/rows": false, "volume devops/home, volume db/data": true} {
		w := newWorld(t, &lostwrites.Line{})
		w.runtime.fails[dumpStep] = mover.Report{Reason: mover.DatabaseLocked, Message: "a lock on prices"}
		export := w.newExport("first")
		w.until(export, func() bool {
			return len(export.Status.Environments) > 0 && export.Status.Environments[0].LockTimeouts == 1
		})
		if !lasting {
			delete(w.runtime.fails, dumpStep)
		}
		w.finish(export, &export.Status.Phase)
		e := export.Status.Environments[0]
		named := slices.ContainsFunc(e.NotIncluded, func(o runtimev1.Omission) bool { return strings.Contains(o.Message, "prices") })
		if !e.Good() || storesOf(e) != want || named != lasting || e.Attempts != 1 || e.Restarted != "" {
			t.Errorf("want %s without a restart, have %+v", want, e)
		}
	}
}

func TestADatabaseWithoutAnExactDumpIsCopiedAsFiles(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.runtime.fails["Ask postgres db/rows"] = mover.Report{Reason: mover.DumpInexact, Message: "it would round prices"}
	e := w.export("first")
	if !e.Good() || storesOf(e) != "volume devops/home, volume db/data" || len(e.NotIncluded) != 1 || !strings.Contains(e.NotIncluded[0].Message, "prices") {
		t.Errorf("the backup is %+v", e)
	}
}

func TestABucketThatPodsCannotUseFailsABackupWithoutAPause(t *testing.T) {
	for _, reason := range []string{mover.StoreUnreachable, mover.StoreRefused} {
		for _, stopped := range []bool{false, true} {
			w := newWorld(t, &lostwrites.Line{})
			if stopped {
				w.stop()
			}
			w.runtime.fails["Reach"] = mover.Report{Reason: reason, Message: "no route"}
			e := w.export("first")
			w.want(e.Progress, v1alpha1.Failed, "no route")
			if string(e.Reason) != reason || e.Attempts != 1 || w.runtime.pauses > 0 || len(w.bucket.Uploads()) > 0 {
				t.Errorf("stopped=%t: %s after %d attempts and %d pauses, with the uploads %q", stopped, e.Reason, e.Attempts, w.runtime.pauses, w.bucket.Uploads())
			}
		}
	}
}

func TestBackupAsFilesDumpsOnlyServersThatNeedIt(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.runtime.further = []runtimev1.FoundStore{{
		StoreReference: runtimev1.StoreReference{Component: "cache", Name: "keys", Kind: datastores.Redis},
		Declaration:    steading.Store{Name: "keys", Recipe: datastores.Redis}, Host: "cache", Workload: "StatefulSet/cache", Capacity: 1 << 20,
	}}
	export := &v1alpha1.TenantExport{ObjectMeta: inTenant("first"), Spec: v1alpha1.TenantExportSpec{Files: true}}
	w.must(w.api.Create(t.Context(), export))
	w.finish(export, &export.Status.Phase)
	if e := export.Status.Environments[0]; !e.Good() || storesOf(e) != "volume devops/home, volume db/data, redis cache/keys" || len(e.NotIncluded) > 0 {
		t.Errorf("got %+v", e)
	}
	if slices.Contains(w.runtime.ran, "Ask postgres db/rows") || slices.Contains(w.runtime.ran, "Reach") || len(w.bucket.Uploads()) > 0 {
		t.Errorf("the steps are %q, and left the uploads %q", w.runtime.ran, w.bucket.Uploads())
	}
}

func TestFailedStatementsAreReportedAfterAllStoresAreLoaded(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.runtime.further = []runtimev1.FoundStore{{
		StoreReference: runtimev1.StoreReference{Component: "shop", Name: "orders", Kind: datastores.MariaDB},
		Declaration:    steading.Store{Name: "orders", Recipe: datastores.MariaDB}, Host: "shop", Workload: "StatefulSet/shop", Capacity: 1 << 20,
	}}
	w.runtime.data["shop"] = "one"
	w.exportLater("first")
	w.runtime.data["shop"] = "two"
	w.runtime.fails["Restore postgres db/rows"] = mover.Report{Reason: mover.CommandFailed, Changed: true, Incomplete: true, Message: "CREATE INDEX plain"}
	w.want(w.restore("undo", "first").Progress, v1alpha1.Failed, "CREATE INDEX plain", "db/rows is restored except", "shop/orders is restored")
	if w.runtime.data["shop"] != "one" {
		t.Error("the next database was not restored")
	}
}

func TestRestoreDoesNotSplitAnApplication(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.runtime.further = []runtimev1.FoundStore{{
		StoreReference: runtimev1.StoreReference{Component: names.RuntimeContainer, Name: "uploads", Kind: datastores.Volume},
		Declaration:    steading.Store{Name: datastores.Volume, Recipe: datastores.Volume}, VolumeClaim: "uploads", Capacity: 1 << 20,
	}}
	w.exportLater("first")
	w.runtime.further = nil
	w.runtime.write("two")
	w.want(w.restore("all", "first").Progress, v1alpha1.Failed, "volume devops/uploads", "--component devops", "no data was changed")
	w.wantData("two")

	selected := &v1alpha1.TenantRestore{ObjectMeta: inTenant("selected"), Spec: v1alpha1.TenantRestoreSpec{Environment: "dev", EnvironmentUID: w.claim.UID}}
	selected.Spec.Component = names.RuntimeContainer
	w.must(w.api.Create(t.Context(), selected))
	w.finish(selected, &selected.Status.Phase)
	w.want(selected.Status.Progress, v1alpha1.Complete, "PartiallyRestored")
}

func TestCloneFindsDamageWhileItLoads(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.spoil(w.exportLater("first").Bundle+dumpFile, truncate)
	origin := w.newOrigin()
	w.finish(origin, &origin.Status.AtProvider.Phase)
	w.want(origin.Status.AtProvider, v1alpha1.Failed, "BundleDamaged", "restoring postgres db/rows")
	w.want(w.reviewed("first").Progress, v1alpha1.Failed, "BundleDamaged")
}

// Releases before v0.11.0 stored the files under other names.
func TestAnExportThatAnEarlierReleaseBeganStartsAgain(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	export := w.newExport("first")
	w.until(export, func() bool {
		return len(export.Status.Environments) > 0 && slices.ContainsFunc(export.Status.Environments[0].Stores, func(s v1alpha1.StoreProgress) bool {
			return s.State == v1alpha1.StoreCopied
		})
	})
	for key, content := range w.bucket.Objects() {
		if stem, found := strings.CutSuffix(key, ".zst.age"); found {
			w.bucket.Remove(func(stored string) bool { return stored == key })
			w.bucket.Put(map[string][]byte{stem + ".gz.age": content})
		}
	}
	w.finish(export, &export.Status.Phase)
	if e := export.Status.Environments[0]; !e.Good() || e.Attempts != 2 {
		t.Fatalf("the backup is %+v", e)
	}
	w.runtime.write("two")
	w.want(w.restore("undo", "first").Progress, v1alpha1.Complete)
	w.wantData("one")
}
