package task

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

func parse[T any](t *testing.T, text string) (v T) {
	t.Helper()
	if err := yaml.UnmarshalStrict([]byte(text), &v); err != nil {
		t.Fatal(err)
	}
	return v
}

// environment returns the contents of a namespace with a home volume, a docker volume, and a database with two volumes.
func environment(t *testing.T, declared string) contents {
	t.Helper()
	s := parse[appsv1.StatefulSet](t, `
metadata: {name: acme-db, labels: {steading.dev/component: db}}
spec:
  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
  volumeClaimTemplates: [{metadata: {name: data}}]
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: db, image: "db:1", volumeMounts: [{name: data, mountPath: /data}, {name: login, mountPath: /login}]}]
      volumes: [{name: files, persistentVolumeClaim: {claimName: acme-db}}, {name: login, secret: {secretName: login}}]`)
	in := contents{
		tenant: "acme", components: []component{{name: "db", release: "acme-db", declared: parse[[]datastores.Store](t, declared)}},
		workloads: workloads{{Object: &s, kind: "StatefulSet", replicas: 1, template: s.Spec.Template, templates: s.Spec.VolumeClaimTemplates}},
		services:  parse[[]corev1.Service](t, `[{metadata: {name: other}, spec: {selector: {app: other}}}, {metadata: {name: sql}, spec: {selector: {app: db}}}]`),
	}
	for _, name := range []string{"acme-db", "acme-devops-docker", "acme-devops-home", "data-acme-db-0"} {
		in.claims = append(in.claims, corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Name: name}})
	}
	return in
}

// TestEveryVolumeIsCopiedCoveredOrNamed checks what the export of a running environment includes, and the reasons for the omissions.
func TestEveryVolumeIsCopiedCoveredOrNamed(t *testing.T) {
	const volumes = "db/db devops/home db/data-0 DockerVolume"
	for declared, want := range map[string]string{
		"":                            volumes,
		"{name: a, recipe: volume}":   volumes,
		"{name: a, recipe: postgres}": "devops/home db/a@sql DockerVolume",
		"{name: a, recipe: postgres, volumes: [data], workload: '{release}', service: '{release}-rw'}": "db/db devops/home db/a@acme-db-rw DockerVolume",
		"{name: a, dump: [x], restore: [x], down: true}":                                               "db/db devops/home db/a DockerVolume",
		"{name: a, recipe: keycloak, options: {realm: r}}":                                             "db/db devops/home db/data-0 db/a@sql DockerVolume",
		"{name: a, recipe: volume, check: [x]}":                                                        "db/db devops/home db/data-0 db/a DockerVolume",
		"{name: a, recipe: postgress}":                                                                 volumes + " StoreInvalid",
		"{name: a, recipe: postgres, workload: typo}":                                                  volumes + " StoreInvalid",
		"{name: a, recipe: postgres, container: typo}":                                                 volumes + " StoreInvalid",
	} {
		var have []string
		found := environment(t, "["+declared+"]").inventory()
		for _, s := range found.Stores {
			if !s.Covered {
				have = append(have, strings.TrimSuffix(s.Component+"/"+s.Name+"@"+s.Host, "@"))
			}
		}
		for _, o := range found.NotIncluded {
			have = append(have, o.Reason)
		}
		if strings.Join(have, " ") != want {
			t.Errorf("%s: %q, want %s", declared, have, want)
		}
	}
}

func TestAFurtherReplicaIsCopiedOrNamed(t *testing.T) {
	for declared, copied := range map[string]bool{"[{name: a, dump: [x], restore: [x], down: true}]": true, "[{name: a, recipe: postgres}]": false} {
		in := environment(t, declared)
		in.claims = parse[[]corev1.PersistentVolumeClaim](t, "[{metadata: {name: data-acme-db-0}}, {metadata: {name: data-acme-db-10}}]")
		found := in.inventory()
		named := len(found.NotIncluded) == 1 && found.NotIncluded[0].Name == "volume data-acme-db-10"
		if !found.Stores[0].Covered || found.Stores[1].Covered == copied || named == copied {
			t.Errorf("%s: %+v", declared, found)
		}
	}
}

func TestAServersVolumesAreMountedOnlyWhileItIsDown(t *testing.T) {
	for down, want := range map[bool]string{false: "/login", true: "/login /data"} {
		pod := stepPod(corev1.PodSpec{}, "unit", "order")
		err := runLike(&pod, environment(t, "[]").workloads[0], datastores.Store{Down: down})
		var have []string
		for _, m := range pod.Containers[0].VolumeMounts[2:] {
			have = append(have, m.MountPath)
		}
		if err != nil || strings.Join(have, " ") != want {
			t.Errorf("down %t: mounts %q, %v; want %s", down, have, err, want)
		}
	}
}

func TestAHoldDeletesNoVolume(t *testing.T) {
	e := &external{task: &v1alpha1.Task{}, want: v1alpha1.TaskParameters{Hold: &v1alpha1.Hold{}}, seen: &v1alpha1.TaskObservation{}}
	if _, err := e.pause(t.Context(), environment(t, "[]").workloads); err != nil || e.seen.Ended == nil || e.seen.PausedAt != nil {
		t.Errorf("the hold was not refused: %+v, %v", e.seen, err)
	}
}
