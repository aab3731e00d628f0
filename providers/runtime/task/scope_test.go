package task

import (
	"fmt"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/datastores"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

func stopping(workloads ...string) *v1alpha1.HoldScope {
	return &v1alpha1.HoldScope{Stoppable: workloads}
}

func TestABackupStopsOnlyTheUnfreezableWorkloadsInItsScope(t *testing.T) {
	for want, scope := range map[string]*v1alpha1.HoldScope{
		"db:frozen bare:frozen":  stopping("Deployment/db"),
		"db:frozen bare:stopped": stopping("Deployment/db", "Deployment/bare"),
	} {
		e, all := stackOf(t, "db", "bare")
		if have := fates(t, e, all, v1alpha1.Hold{Freeze: v1alpha1.FreezeAll, Scope: scope}); have != want {
			t.Errorf("with %v:\nhave %s\nwant %s", scope, have, want)
		}
		if f := e.freezeOf(all[1]); f.Spared && f.Refused != `nginx cannot be frozen (to freeze it, set "init: true")` {
			t.Errorf("the spared service has %+v", f)
		}
	}
}

func TestAComponentOutsideTheScopeKeepsRunning(t *testing.T) {
	for want, scope := range map[string]*v1alpha1.HoldScope{"db": stopping(), "": stopping("StatefulSet/acme-db")} {
		w := newWorld(t, &lostwrites.Line{})
		w.until("listed", func() bool { return w.seen().Inventory != nil })
		under := hold()
		under.Freeze = v1alpha1.FreezeAll
		under.Scope = scope
		w.start("0123456789ab", homeStore, under)
		if have := w.running(); have != want || w.node.pods[runtimePod] == nil || len(w.seen().Inventory.Workloads) != 2 {
			t.Errorf("with %v, %q runs in %+v", scope, have, w.seen().Inventory.Workloads)
		}
	}
}

func TestARestoreFreezesTheServicesOutsideItsScopeUntilItNeedsThem(t *testing.T) {
	e, all := stackOf(t, "db", "reader")
	under := v1alpha1.Hold{Closed: true, Freeze: v1alpha1.FreezePossible, Scope: stopping("Deployment/db")}
	for _, want := range []bool{true, false} {
		e.want.Hold = &under
		for range 2 {
			if _, err := e.freeze(t.Context(), all); err != nil {
				t.Fatal(err)
			}
		}
		if !e.scaled(all[0]) || e.freezeOf(all[0]) != nil || e.seen.Frozen() != want || want && e.scaled(all[1]) {
			t.Errorf("with %v up, the freezes are %+v", under.Up, e.seen.ServiceFreezes)
		}
		under.Up = []string{"Deployment/reader"}
	}
}

func TestOnlyAKnownDatabaseWithItsDataOnVolumesIsRestartable(t *testing.T) {
	const restartable, server, inMemory = v1alpha1.RoleRestartable, v1alpha1.RoleServer, v1alpha1.RoleInMemory
	mounts := func(volume, at string) string {
		return fmt.Sprintf(", volumeMounts: [{name: %s, mountPath: %s}]", volume, at)
	}
	for container, want := range map[string]v1alpha1.WorkloadRole{
		"image: shop" + mounts("claim", "/data"):                                                          "",
		"image: postgres" + mounts("claim", "/var/lib/postgresql/data"):                                   restartable,
		"image: postgres" + mounts("claim", "/var/lib/postgresql"):                                        restartable,
		"image: postgres" + mounts("claim", "/var/lib/postgresql/backups"):                                server,
		"image: postgres" + mounts("scratch", "/var/lib/postgresql/data"):                                 server,
		"image: postgres, env: [{name: PGDATA, value: /tmp/db}]" + mounts("claim", "/var/lib/postgresql"): server,
		"image: postgres, command: [pg_dump]" + mounts("claim", "/var/lib/postgresql"):                    "",
		"image: bitnami/mariadb" + mounts("claim", "/bitnami/mariadb"):                                    restartable,
		"image: mongo, args: [--dbpath, /db]" + mounts("claim", "/db"):                                    restartable,
		"image: mysql, args: [--datadir=/db]" + mounts("claim", "/var/lib/mysql"):                         server,
		"image: rabbitmq" + mounts("claim", "/var/lib/rabbitmq"):                                          server,
		"image: memcached": server,
		"image: redis":     inMemory,
		"image: redis" + mounts("claim", "/data"):                     restartable,
		`image: redis, args: [--save, ""]` + mounts("claim", "/data"): inMemory,
	} {
		d := parse[*appsv1.Deployment](t, `{metadata: {name: db, labels: {steading.dev/component: db}}, spec: {template: {spec: {containers: [{name: db, `+container+`}],
			volumes: [{name: claim, persistentVolumeClaim: {claimName: data}}, {name: scratch, emptyDir: {}}]}}}}`)
		w := workload{Object: d, kind: "Deployment", template: d.Spec.Template}
		if have := (contents{}).roleOf(w, nil); have != want {
			t.Errorf("%s: have %q, want %q", container, have, want)
		}
		down := contents{components: []component{{name: "db", declared: []datastores.Store{{Recipe: datastores.Volume, Down: true}}}}}
		if have := down.roleOf(w, nil); have != restartable {
			t.Errorf("%s with down: have %q", container, have)
		}
	}
}

func TestTheRoleOfAServiceComesFromItsDefinition(t *testing.T) {
	d := parse[*appsv1.Deployment](t, `{metadata: {name: db, labels: {steading.dev/service: db}, annotations: {steading.dev/needs: other}}, spec: {template: {spec: {
		containers: [{name: service, image: postgres, command: [/.steading/agent, init], volumeMounts: [{name: data, mountPath: /var/lib/postgresql}]}],
		volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}}}}`)
	in := contents{
		workloads:  workloads{{Object: d, kind: "Deployment", template: d.Spec.Template}},
		containers: []steading.Container{{Service: steading.Service{Name: "db", Image: "postgres"}}},
	}
	if have := in.foundWorkloads(nil)[0]; have.Role != v1alpha1.RoleRestartable || !slices.Equal(have.Needs, []string{"Deployment/other"}) {
		t.Errorf("got %+v", have)
	}
}

func TestADatabaseThatLosesItsVolumesAtZeroReplicasIsStoppedOnlyOnRequest(t *testing.T) {
	s := parse[*appsv1.StatefulSet](t, `{metadata: {name: db, labels: {steading.dev/component: db}}, spec: {
		persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}, volumeClaimTemplates: [{metadata: {name: data}}],
		template: {spec: {containers: [{name: db, image: postgres, volumeMounts: [{name: data, mountPath: /var/lib/postgresql}]}]}}}}`)
	w := workload{Object: s, kind: "StatefulSet", template: s.Spec.Template, templates: s.Spec.VolumeClaimTemplates}
	if have := (contents{}).roleOf(w, nil); have != v1alpha1.RoleServer {
		t.Errorf("got %q", have)
	}
	// The pause then refuses to run, instead of running the store's commands on the files of a running server.
	down := contents{components: []component{{name: "db", declared: []datastores.Store{{Down: true}}}}}
	if have := down.roleOf(w, nil); have != v1alpha1.RoleRestartable {
		t.Errorf("with down, got %q", have)
	}
}

func TestABackupStopsAServiceThatIsBetweenTwoPods(t *testing.T) {
	running := corev1.Pod{Status: corev1.PodStatus{Phase: corev1.PodRunning}}
	pending := corev1.Pod{Status: corev1.PodStatus{Phase: corev1.PodPending}}
	terminating := running
	terminating.DeletionTimestamp = new(metav1.Now())
	for name, tc := range map[string]struct {
		pods                    []corev1.Pod
		isTask, restores, stops bool
	}{
		"no pod":             {stops: true},
		"a replacement":      {pods: []corev1.Pod{terminating, pending}, stops: true},
		"a running new pod":  {pods: []corev1.Pod{terminating, running}},
		"a running task":     {pods: []corev1.Pod{pending}, isTask: true},
		"an unrelated start": {pods: []corev1.Pod{pending}, restores: true},
	} {
		e, all := stackOf(t, "web")
		w := all[0]
		if tc.isTask {
			w.template.Spec.InitContainers = w.template.Spec.Containers
		}
		e.want.Hold = &v1alpha1.Hold{Freeze: v1alpha1.FreezeAll, Scope: stopping(), Closed: tc.restores}
		e.seen.ServiceFreezes = &[]v1alpha1.FreezeObservation{e.planFreeze(w, tc.pods)}
		if e.scaled(w) != tc.stops {
			t.Errorf("%s: want stopped: %t, with the plan %+v", name, tc.stops, e.seen.ServiceFreezes)
		}
	}
}

func TestAComponentKeepsRunningWhileTheRuntimeIsBetweenTwoPods(t *testing.T) {
	e, _ := stackOf(t)
	e.want.Hold = &v1alpha1.Hold{Freeze: v1alpha1.FreezeAll, Scope: stopping()}
	e.seen.Freeze = &v1alpha1.FreezeObservation{Refused: betweenPods}
	d := parse[*appsv1.Deployment](t, `{metadata: {name: db, labels: {steading.dev/component: db}}}`)
	if e.scaled(workload{Object: d, kind: "Deployment", replicas: 1}) {
		t.Error("the component is scaled to zero")
	}
}
