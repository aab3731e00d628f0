package refresh

import (
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

const stack = `
volumes: [{name: project, synced: true}, {name: data}, {name: files}]
services:
- {name: fixtures, image: app, restart: OnFailure, dependsOn: [{service: migrate}]}
- {name: migrate, image: "postgres:17", once: true, dependsOn: [{service: db}], mounts: [{volume: project, path: /app}]}
- {name: db, image: "postgres:17", stores: [{name: rows, recipe: postgres}], mounts: [{volume: data, path: /data}]}
- {name: thumbnails, image: app, once: true, mounts: [{volume: files, path: /files}]}
- {name: install, image: app, once: true, mounts: [{volume: project, path: /app}]}
- {name: web, image: app, dependsOn: [{service: migrate}]}
- {name: onhome, image: "mirror.test/library/mysql:8"}
- {name: insync, image: app, stores: [{name: rows, recipe: postgres}], mounts: [{volume: project, path: /data}]}
`

func TestRestoredStoresDetermineTheOneOffsAndTheKeptDatabases(t *testing.T) {
	var spec steading.EnvironmentSpec
	if err := yaml.UnmarshalStrict([]byte(stack), &spec); err != nil {
		t.Fatal(err)
	}
	dump := func(service string) runtimev1.StoreReference {
		return runtimev1.StoreReference{Component: names.RuntimeContainer, Name: names.ServiceStore(service, "rows"), Kind: datastores.Postgres}
	}
	for name, tc := range map[string]struct {
		restored    runtimev1.StoreReference
		again, kept string
	}{
		"Dump":              {dump("db"), "fixtures migrate", "insync"},
		"Files":             {volume(names.PodVolume("data")), "fixtures migrate", "insync"},
		"MountedVolume":     {volume(names.PodVolume("files")), "thumbnails", "insync"},
		"DumpWithoutVolume": {dump("insync"), "", ""},
		"Component":         {runtimev1.StoreReference{Component: "chart", Name: "data", Kind: datastores.Volume}, "fixtures migrate thumbnails install", "insync"},
	} {
		restored := []v1alpha1.StoreProgress{{StoreReference: tc.restored}}
		if got := strings.Join(OneOffs(spec.Containers(), restored, nil), " "); got != tc.again {
			t.Errorf("%s: %q run again, want %q", name, got, tc.again)
		}
		var kept []string
		for _, v := range KeptData(spec, nil, restored) {
			kept = append(kept, v.Service)
		}
		if got := strings.Join(kept, " "); got != tc.kept {
			t.Errorf("%s: the databases %q are kept, want %q", name, got, tc.kept)
		}
	}
}

func TestARefreshKeepsOnlyTheDatabasesInTheSyncedDirectory(t *testing.T) {
	for service, tc := range map[string]struct{ onHome, want string }{
		`image: rabbitmq`: {"/var/lib/rabbitmq", ""},
		`image: rabbitmq, mounts: [{volume: project, path: /var/lib/rabbitmq/mnesia}]`:                             {"/var/lib/rabbitmq", "/var/lib/rabbitmq/mnesia"},
		`image: mongo, mounts: [{volume: project, path: /data}]`:                                                   {"/data/configdb /data/db", ""},
		`image: mongo, mounts: [{volume: project, path: /data/db}]`:                                                {"/data/configdb", "/data/db"},
		`image: mongo, mounts: [{volume: data, path: /data/db}]`:                                                   {"/data/configdb", ""},
		`image: postgres, mounts: [{volume: project, path: /var/lib/postgresql}]`:                                  {"/var/lib/postgresql/data", ""},
		`image: postgres, mounts: [{source: db, path: /var/lib/postgresql/data}]`:                                  {"", "/var/lib/postgresql/data"},
		`image: postgres, command: [sleep, infinity], mounts: [{volume: project, path: /var/lib/postgresql/data}]`: {},
		`image: redis, mounts: [{temporary: true, path: /data}]`:                                                   {},
		`image: redis`: {},
		`image: wiki, mounts: [{volume: data, path: /config}]`: {"/pages /uploads", ""},
	} {
		var spec steading.EnvironmentSpec
		if err := yaml.UnmarshalStrict([]byte("volumes: [{name: project, synced: true}]\nservices: [{name: a, "+service+"}]"), &spec); err != nil {
			t.Fatal(err)
		}
		onHome := []runtimev1.ImageVolume{{Service: "other", Path: "/other"}}
		for dir := range strings.FieldsSeq(tc.onHome) {
			onHome = append(onHome, runtimev1.ImageVolume{Service: "a", Path: dir})
		}
		var kept []string
		for _, v := range KeptData(spec, onHome, []v1alpha1.StoreProgress{{StoreReference: volume(names.PodVolume("data"))}}) {
			kept = append(kept, v.Path)
		}
		if got := strings.Join(kept, " "); got != tc.want {
			t.Errorf("%s: %q is kept, want %q", service, got, tc.want)
		}
	}
}
