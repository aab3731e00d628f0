package transfer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/internal/stores"
)

// runWith has a home, and a component named after each recipe. All but openfga have a volume.
func runWith(recipes ...string) *run {
	volume := func(component string, covered bool) runtimev1.FoundStore {
		return runtimev1.FoundStore{
			StoreReference: runtimev1.StoreReference{Component: component, Name: "files", Kind: stores.Volume}, Covered: covered, Capacity: 1,
			Declaration: steading.Store{Name: stores.Volume, Recipe: stores.Volume},
		}
	}
	all := []runtimev1.FoundStore{volume(names.RuntimeContainer, false)}
	for _, recipe := range recipes {
		s := runtimev1.FoundStore{
			StoreReference: runtimev1.StoreReference{Component: recipe, Name: "dump", Kind: recipe},
			Declaration:    steading.Store{Name: "dump", Recipe: recipe}, Host: recipe, Workload: recipe,
		}
		if recipe != stores.OpenFGA {
			s.Capacity, all = 1, append(all, volume(recipe, recipe != stores.Keycloak))
			if v := &all[len(all)-1]; v.Covered {
				v.CoveredBy = recipe
			}
		}
		all = append(all, s)
	}
	return &run{
		transfers: &transfers{client: fake.NewClientBuilder().Build()}, Progress: &v1alpha1.Progress{Bundle: "acme/first/dev/1"},
		catalog: &catalog.Catalog{}, claim: &steading.Environment{}, runtime: &runtimev1.Release{},
		task: &runtimev1.Task{Status: runtimev1.TaskStatus{AtProvider: runtimev1.TaskObservation{Inventory: &runtimev1.Inventory{Stores: all}}}},
	}
}

func (r *run) planned(cold bool, running ...string) []v1alpha1.StoreProgress {
	e := &v1alpha1.EnvironmentExport{}
	r.planDump(e, "first", cold, running...)
	return e.Stores
}

// TestWhichServersRun lists each step with the servers that are up during it.
func TestWhichServersRun(t *testing.T) {
	for recipes, want := range map[string]struct{ export, safety, restore string }{
		"keycloak": {
			"keycloak/dump[keycloak] devops/files[] keycloak/files[]",
			"devops/files[] keycloak/files[]",
			"devops/files[] keycloak/files[] keycloak/dump[keycloak]",
		},
		"openbao": {
			"devops/files[openbao] openbao/dump[openbao]",
			"devops/files[openbao] openbao/dump[openbao]",
			"devops/files[openbao] openbao/dump[openbao]",
		},
		"postgres openfga": {
			"openfga/dump[openfga postgres] devops/files[openfga postgres] postgres/dump[openfga postgres]",
			"openfga/dump[openfga postgres] devops/files[openfga] postgres/files[openfga]",
			"devops/files[openfga] postgres/dump[openfga postgres] openfga/dump[openfga postgres]",
		},
	} {
		r := runWith(strings.Fields(recipes)...)
		walk := func(want string, all []v1alpha1.StoreProgress, served func(*runtimev1.FoundStore) []v1alpha1.StoreProgress) {
			var steps []string
			for i, s := range all {
				r.pause("1h", served(r.found(s.StoreReference)))
				up := slices.Compact(slices.Sorted(slices.Values(r.task.Spec.ForProvider.Hold.Up)))
				all[i].State, steps = v1alpha1.StoreCopied, append(steps, fmt.Sprintf("%s/%s%s", s.Component, s.Name, up))
			}
			if have := strings.Join(steps, " "); have != want {
				t.Errorf("have %s\nwant %s", have, want)
			}
		}
		r.Stores = r.planned(false)
		walk(want.export, r.Stores, func(*runtimev1.FoundStore) []v1alpha1.StoreProgress { return r.servedForDump(r.Stores) })
		if err := r.planLoad(); err != nil {
			t.Fatal(err)
		}
		saved := r.planned(true, r.keptRunning()...)
		walk(want.safety, saved, func(*runtimev1.FoundStore) []v1alpha1.StoreProgress { return r.servedForDump(saved) })
		walk(want.restore, r.Stores, func(next *runtimev1.FoundStore) []v1alpha1.StoreProgress { return r.servedForLoad(next, saved) })
	}
}

func TestADatabaseThatCameBackAsFilesRunsForItsClient(t *testing.T) {
	r := runWith(stores.Postgres, stores.OpenFGA)
	r.Stores = r.planned(true, r.keptRunning()...) // A safety export begins with the client's dump.
	r.pause("1h", r.servedForLoad(r.found(r.Stores[0].StoreReference), nil))
	if up := r.task.Spec.ForProvider.Hold.Up; !slices.Contains(up, stores.Postgres) {
		t.Errorf("only %v run while %s is restored", up, r.Stores[0].Describe())
	}
}

// answer ends the Task's step with a report.
func (r *run) answer(report string) {
	r.task.Status.AtProvider.Step = &runtimev1.StepObservation{ID: r.task.Spec.ForProvider.Step.ID, Exited: true, Report: report}
}

func TestAColdCopyWhosePasswordNoLongerFitsIsRestoredAndSaysSo(t *testing.T) {
	r := runWith(stores.MariaDB)
	r.Stores = r.planned(true)
	for _, want := range []bool{false, false, true} {
		if passed, err := r.check(t.Context()); passed != want || err != nil {
			t.Fatalf("passed: %t, %v", passed, err)
		}
		r.answer(`{"reason":"LoginFailed","message":"wrong password"}`)
	}
	if r.restored(""); r.Phase != v1alpha1.Complete || !strings.HasSuffix(r.Message, "checking mariadb mariadb/dump: wrong password") {
		t.Errorf("%s: %s", r.Phase, r.Message)
	}
}

func TestWhatIsSavedOfAServerThatFails(t *testing.T) {
	for recipe, want := range map[string]string{
		stores.Postgres: "devops/files postgres/files []",
		stores.OpenBao:  "devops/files [openbao]",
		stores.OpenFGA:  "devops/files [openfga]",
	} {
		r, e := runWith(recipe), &v1alpha1.EnvironmentExport{}
		r.Progress = &e.Progress
		r.leaveOut(*r.found(runtimev1.StoreReference{Component: recipe, Name: "dump", Kind: recipe}), "it fails")
		r.planDump(e, "first", false)
		r.pause("1h", r.servedForDump(e.Stores))
		var saved []string
		for _, s := range e.Stores {
			saved = append(saved, s.Component+"/"+s.Name)
		}
		if have := fmt.Sprint(strings.Join(saved, " "), " ", r.task.Spec.ForProvider.Hold.Up); have != want || len(e.NotIncluded) != 1 {
			t.Errorf("%s: %s without %v; want %s", recipe, have, e.NotIncluded, want)
		}
	}
}

func TestVolumesAreEmptiedOnceAndOnlyAfterTheirSafetyCopy(t *testing.T) {
	r := runWith(stores.Postgres)
	r.Stores = r.planned(false)
	db, saved := &r.Stores[1], r.planned(true)
	if r.condemn(db, nil, "it crashes") || r.condemn(db, saved[:1], "it crashes") || r.condemn(&r.Stores[0], saved, "it crashes") {
		t.Fatalf("a volume would be lost: %+v", r.Stores)
	}
	if !r.condemn(db, saved, "it crashes") || r.condemn(db, saved, "it crashes again") {
		t.Fatalf("want one fresh start: %+v", db)
	}
	for _, emptied := range []bool{false, true} {
		err := r.loadStore(t.Context(), db, saved)
		if want := r.task.Spec.ForProvider; err != nil || db.Emptied != emptied || *want.Step.Store != saved[1].StoreReference || len(want.Hold.Up) > 0 {
			t.Fatalf("%+v by %+v beside %v: %v", db, want.Step.Store, want.Hold.Up, err)
		}
		r.answer(`{"done":true}`)
	}
}

func TestARehearsalAsksTheServersOfAColdCopy(t *testing.T) {
	r := runWith(stores.Postgres, stores.MariaDB, stores.Command)
	r.Stores, r.claim.Labels = r.planned(true), map[string]string{names.LabelRehearsal: "dev"}
	for _, server := range []string{stores.Postgres, stores.MariaDB} {
		passed, err := r.check(t.Context())
		want := r.task.Spec.ForProvider
		if passed || err != nil || want.Step.Store.Kind != server || !slices.Contains(want.Hold.Up, server) {
			t.Fatalf("%s is not asked: %s, %v", server, r.Message, err)
		}
		r.answer(`{"done":true}`)
	}
	passed, err := r.check(t.Context())
	if r.restored(""); !passed || !strings.HasSuffix(r.Message, "no check: command") {
		t.Errorf("passed: %t, %s, %v", passed, r.Message, err)
	}
}

func TestHalfARestoreIsNotAdopted(t *testing.T) {
	for mark, want := range map[string]xpv2.ConditionReason{
		"":                  steading.ReasonDataKept,
		"acme/first/dev/1":  steading.ReasonDataKept,
		"unfinished:theirs": steading.ReasonRestoreFailed,
		"unfinished:ours":   "",
	} {
		r := runWith()
		r.claim.Annotations = map[string]string{names.AnnotationAdoptFrom: "lost"}
		seen := &r.task.Status.AtProvider
		seen.RestoredFrom, seen.Inventory.HomeCreated = mark, new(metav1.Unix(1, 0))
		goesOn, err := r.markHomeVolume(&v1alpha1.Origin{ObjectMeta: metav1.ObjectMeta{UID: "ours", CreationTimestamp: metav1.Unix(2, 0)}})
		if have := cmp.Or(reasonOf(err), r.Reason); have != want || goesOn != (want == "") {
			t.Errorf("%q: %q, goes on: %t; want %q", mark, have, goesOn, want)
		}
	}
}
