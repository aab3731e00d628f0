package transfer

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/internal/stores"
	"github.com/steading-dev/steading/test/bundles"
)

// liveExport is the first attempt of an export of a running environment.
func liveExport(recipes ...string) (*run, *v1alpha1.EnvironmentExport) {
	r, e := runWith(recipes...), &v1alpha1.EnvironmentExport{Name: "dev", Progress: v1alpha1.Progress{Attempts: 1}}
	r.kind, r.Progress, r.uncached, r.catalog.Tenant.Tenant = v1alpha1.TenantExportKind, &e.Progress, r.client, "acme"
	home := &r.task.Status.AtProvider.Inventory.Stores[0]
	home.VolumeClaim, home.Shared = names.HomeClaim("acme"), true
	r.planDump(e, "first", false)
	return r, e
}

func TestWhichStoresStartBesideTheHome(t *testing.T) {
	for recipes, want := range map[string]string{
		"":                             "[]",
		"postgres":                     "[postgres]",
		"postgres mariadb mysql redis": "[postgres mariadb mysql]",
		"command postgres":             "[postgres]",
		"postgres keycloak":            "[]",
		"postgres openfga":             "[]",
	} {
		r, e := liveExport(strings.Fields(recipes)...)
		var beside []string
		for _, s := range r.besideHome(slices.DeleteFunc(e.Stores, r.isHome)) {
			beside = append(beside, s.Component)
		}
		if have := fmt.Sprint(beside); have != want {
			t.Errorf("of %q: %s, want %s", recipes, have, want)
		}
	}
}

func TestThePauseHoldsNoStartOfAPod(t *testing.T) {
	d := bundles.New(t)
	r, e := liveExport(stores.Postgres, stores.MariaDB)
	r.catalog.Bucket, r.catalog.Keys, r.task.Name, r.task.Namespace = d.Bucket, d.Keys, "acme-dev", names.SystemNamespace
	want, seen := &r.task.Spec.ForProvider, &r.task.Status.AtProvider
	if err := r.copyAll(t.Context(), e); err != nil || len(want.Beside) != 2 {
		t.Fatalf("beside the home: %+v, %v", want.Beside, err)
	}
	seen.Step = &runtimev1.StepObservation{ID: want.Step.ID}
	seen.Beside = &runtimev1.BesideObservation{Steps: []runtimev1.StepObservation{{ID: want.Beside[0].ID}, {ID: want.Beside[1].ID}}}
	for _, then := range []struct {
		// stages of the home, PostgreSQL and MariaDB.
		stages [3]mover.Stage
		frozen bool
		held   bool
		signal string
	}{
		{stages: [3]mover.Stage{mover.Waiting, mover.Waiting, ""}},
		{stages: [3]mover.Stage{mover.Waiting, mover.Waiting, mover.Waiting}, held: true},
		{stages: [3]mover.Stage{mover.Waiting, mover.Waiting, mover.Waiting}, frozen: true, held: true, signal: mover.Frozen},
		{stages: [3]mover.Stage{mover.Fixed, mover.Waiting, mover.Waiting}, frozen: true, held: true, signal: mover.Others},
		{stages: [3]mover.Stage{mover.Fixed, "", mover.Fixed}, frozen: true, held: true, signal: mover.Others},
		{stages: [3]mover.Stage{mover.Fixed, mover.Fixed, mover.Fixed}, frozen: true, signal: mover.Others},
	} {
		for i, unit := range seen.Steps() {
			unit.Report = fmt.Sprintf(`{"stage":%q}`, then.stages[i])
		}
		if then.frozen {
			seen.Still, seen.Freeze = runtimev1.RuntimeFrozen, &runtimev1.FreezeObservation{Pod: "devops"}
		}
		err := r.copyAll(t.Context(), e)
		var signal []byte
		if file, missing := d.Bucket.Get(t.Context(), bundle.Key(e.Bundle, bundle.SignalFile)); missing == nil {
			signal, _ = io.ReadAll(file)
			_ = file.Close()
		}
		if err != nil || (want.Hold != nil) != then.held || string(signal) != then.signal || len(want.Beside) != 2 {
			t.Fatalf("%+v: the hold is %+v and the signal %q: %v", then, want.Hold, signal, err)
		}
	}
}

func TestADumpThatFailsBesideTheHomeIsLeftOutOfTheNextAttempt(t *testing.T) {
	r, e := liveExport(stores.Postgres)
	dump := step{store: r.found(e.Stores[1].StoreReference), doing: exporting(e.Stores[1])}
	r.task.Spec.ForProvider.Beside = []runtimev1.Step{{ID: r.idOf(dump)}}
	r.task.Status.AtProvider.Beside = &runtimev1.BesideObservation{Steps: []runtimev1.StepObservation{
		{ID: r.idOf(dump), Exited: true, Report: `{"reason":"CommandFailed","message":"no such file"}`},
	}}
	_, err := r.take(t.Context(), dump)
	if err = r.withoutFailedDump(err); reasonOf(err) != runtimev1.ReasonInterrupted || !notDumped(e.NotIncluded, *dump.store) {
		t.Errorf("%v, without %+v", err, e.NotIncluded)
	}
}
