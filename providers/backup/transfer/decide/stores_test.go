package decide

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/transfer/decide/decidetest"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

func inventoryOf(recipes string) Inventory {
	return Inventory{Inventory: decidetest.Inventory(strings.Fields(recipes)...)}
}

func nameOf(s v1alpha1.StoreProgress) string { return s.Component + "/" + s.Name }

// walk copies each store in turn, and lists it with the servers that run during its copy.
func walk(all []v1alpha1.StoreProgress, servers func(v1alpha1.StoreProgress) []string) string {
	var steps []string
	for i, s := range all {
		steps = append(steps, fmt.Sprint(nameOf(s), slices.Compact(slices.Sorted(slices.Values(servers(s))))))
		all[i].State = v1alpha1.StoreCopied
	}
	return strings.Join(steps, " ")
}

func walkDump(in Inventory, d Dump) string {
	return walk(d.Stores, func(v1alpha1.StoreProgress) []string {
		return ServersForDump(in, v1alpha1.Progress{Stores: d.Stores, NotIncluded: d.NotIncluded})
	})
}

func walkLoad(in Inventory, saved, restored []v1alpha1.StoreProgress) string {
	return walk(restored, func(s v1alpha1.StoreProgress) []string {
		return ServersForLoad(in, *in.Find(s.StoreReference), saved, restored)
	})
}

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
		in := inventoryOf(recipes)
		exported := ExportDump(in, nil, false)
		restored, _ := LoadOrder(in, exported.Stores)
		saved := SafetyDump(in, restored)
		have := want
		have.export = walkDump(in, exported)
		have.safety = walkDump(in, saved)
		have.restore = walkLoad(in, saved.Stores, restored)
		if have != want {
			t.Errorf("have %+v\nwant %+v", have, want)
		}
	}
}

func TestADatabaseRestoredFromFilesIsStartedForItsClient(t *testing.T) {
	in := inventoryOf("postgres openfga")
	restored := SafetyDump(in, nil).Stores // A safety copy begins with the client's dump.
	if up := ServersForLoad(in, *in.Find(restored[0].StoreReference), nil, restored); !slices.Contains(up, datastores.Postgres) {
		t.Errorf("only %v run while %s is restored", up, restored[0].Describe())
	}
}

func TestAFailingServerIsSavedAsFilesIfPossible(t *testing.T) {
	for recipe, want := range map[string]string{
		datastores.Postgres: "devops/files[] postgres/files[]",
		datastores.OpenBao:  "devops/files[openbao]",
		datastores.OpenFGA:  "devops/files[openfga]",
	} {
		in, p := inventoryOf(recipe), &v1alpha1.Progress{}
		LeaveOut(p, in.Stores[len(in.Stores)-1], "it fails")
		d := ExportDump(in, p.NotIncluded, false)
		if have := walkDump(in, d); have != want || len(d.NotIncluded) != 1 {
			t.Errorf("%s: %s without %v; want %s", recipe, have, d.NotIncluded, want)
		}
	}
}

func TestAnOmittedDumpRecordsWhetherItsDataIsMissing(t *testing.T) {
	for recipe, want := range map[string]bool{datastores.Postgres: false, datastores.OpenBao: true} {
		in, p := inventoryOf(recipe), &v1alpha1.Progress{}
		LeaveOut(p, in.Stores[len(in.Stores)-1], "it fails")
		// Releases up to v0.9.0 read only the text.
		if o := p.NotIncluded[0]; o.DataMissing != want || strings.HasSuffix(o.Message, "the bundle lacks its data") != want {
			t.Errorf("%s: got %+v, want missing data: %t", recipe, o, want)
		}
	}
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
		in := inventoryOf(recipes)
		further := slices.DeleteFunc(ExportDump(in, nil, false).Stores, func(s v1alpha1.StoreProgress) bool { return s.Component == names.RuntimeContainer })
		var beside []string
		for _, s := range BesideHome(in, further) {
			beside = append(beside, s.Component)
		}
		if have := fmt.Sprint(beside); have != want {
			t.Errorf("of %q: %s, want %s", recipes, have, want)
		}
	}
}

func TestABucketOutsideStartsBesideTheHome(t *testing.T) {
	in := inventoryOf("")
	bucket := runtimev1.FoundStore{StoreReference: runtimev1.StoreReference{Kind: datastores.S3, Component: "web", Name: "uploads"}, Capacity: 1 << 30}
	bucket.Declaration.Options = map[string]string{"endpoint": "https://s3.example.org"}
	in.Stores = append(in.Stores, bucket)
	if beside := BesideHome(in, []v1alpha1.StoreProgress{{StoreReference: bucket.StoreReference}}); len(beside) != 1 {
		t.Errorf("the pause waits for the start of its pod: %v", beside)
	}
}

// stack returns an inventory with the services db and queue, which are dumped, and web with the volume pages.
func stack() Inventory {
	var in Inventory
	add := func(kind, name string, s runtimev1.FoundStore) {
		s.StoreReference = runtimev1.StoreReference{Component: names.RuntimeContainer, Name: name, Kind: kind}
		s.Shared = kind == datastores.Volume
		s.Capacity = 1
		in.Stores = append(in.Stores, s)
	}
	add(datastores.Volume, "home", runtimev1.FoundStore{Users: []string{"db", "queue", "web"}})
	add(datastores.Volume, "pages", runtimev1.FoundStore{Users: []string{"web"}})
	for _, name := range []string{"db", "queue"} {
		add(datastores.Volume, name+"-files", runtimev1.FoundStore{Users: []string{name}, Covered: true, CoveredBy: name})
		add(datastores.Postgres, name, runtimev1.FoundStore{Host: name, Workload: name})
	}
	return in
}

func TestTheVolumesOfServicesAreCopiedWithTheHome(t *testing.T) {
	in := stack()
	var have []string
	for _, s := range ChooseWithHome(in, ExportDump(in, nil, false).Stores) {
		have = append(have, fmt.Sprint(s.Name, ":", s.WithHome))
	}
	if want := []string{"pages:true", "home:false", "db:false", "queue:false"}; !slices.Equal(have, want) {
		t.Errorf("have %v, want %v", have, want)
	}
}

func TestABrokenServiceLosesOnlyItsOwnDump(t *testing.T) {
	in, p := stack(), &v1alpha1.Progress{}
	LeaveOut(p, in.Stores[3], "it fails")
	const want = "devops/home[queue] devops/pages[queue] devops/db-files[queue] devops/queue[queue]"
	if have := walkDump(in, ExportDump(in, p.NotIncluded, false)); have != want {
		t.Errorf("have %s\nwant %s", have, want)
	}
}

func TestAServiceWithoutAVolumeOutlivesTheRestoreOfAnother(t *testing.T) {
	in := stack()
	in.Stores = slices.Delete(in.Stores, 4, 5)
	in.Stores[4].Capacity = 0
	for volume, want := range []string{"devops/home[]", "devops/pages[queue]"} {
		restored := in.All()[volume : volume+1]
		if have := walkLoad(in, SafetyDump(in, restored).Stores, restored); have != want {
			t.Errorf("have %s, want %s", have, want)
		}
	}
}

func TestAVolumeThatIsBeingDeletedNeedsItsDump(t *testing.T) {
	for name, tc := range map[string]struct {
		deleting, missing bool
		// fails is the index of the data store whose dump fails. Index 2 is the server, and index 4 is another store of the same component.
		fails int
	}{
		"its dump fails":                {deleting: true, fails: 2, missing: true},
		"its component is copied cold":  {deleting: true, fails: 4, missing: true},
		"it is dumped":                  {deleting: true},
		"all volumes can still be read": {fails: 2},
	} {
		in, p := inventoryOf("postgres mariadb"), &v1alpha1.Progress{}
		in.Stores[4].Component = in.Stores[2].Component
		if tc.deleting { // The server has a second volume, which the Task has left out.
			in.Stores[2].Capacity++
		}
		if tc.fails > 0 {
			LeaveOut(p, in.Stores[tc.fails], "it fails")
		}
		omitted := ExportDump(in, p.NotIncluded, false).NotIncluded
		if slices.ContainsFunc(omitted, func(o runtimev1.Omission) bool { return o.Reason == "VolumeDeleting" }) != tc.missing {
			t.Errorf("%s: it omits %+v", name, omitted)
		}
	}
}

func TestASafetyCopyDumpsARedisServerWhoseVolumeIsFull(t *testing.T) {
	const cache = "Deployment/cache"
	server := runtimev1.FoundStore{
		StoreReference: runtimev1.StoreReference{Component: names.RuntimeContainer, Name: "cache", Kind: datastores.Redis},
		Workload:       cache, Host: "cache", Capacity: 1 << 30,
	}
	volume := runtimev1.FoundStore{
		StoreReference: runtimev1.StoreReference{Component: names.RuntimeContainer, Name: "keys", Kind: datastores.Volume},
		VolumeClaim:    "claim", Users: []string{cache}, Covered: true, CoveredBy: cache, Capacity: 1 << 30,
	}
	for failing, want := range map[string]string{"claim": "devops/cache[Deployment/cache]", "other": "devops/keys[]"} {
		in := Inventory{Inventory: runtimev1.Inventory{Stores: []runtimev1.FoundStore{server, volume}}, Failing: []string{failing}}
		if have := walkDump(in, SafetyDump(in, in.All())); have != want {
			t.Errorf("with the full volume %q, the safety copy has %s, want %s", failing, have, want)
		}
	}
}
