package task

import (
	"fmt"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

func TestAServerThatSavesOnShutdownIsStoppedInsteadOfFrozen(t *testing.T) {
	e, all := stackOf(t, "web", "redis")
	if have := fates(t, e, all, v1alpha1.Hold{Freeze: v1alpha1.FreezeAll, Stop: []string{"redis"}}); have != "web:frozen redis:stopped" {
		t.Error(have)
	}
}

func TestASparedServiceIsNeverScaledToZero(t *testing.T) {
	for _, freeze := range []v1alpha1.Freeze{"", v1alpha1.FreezeAll} {
		w := newWorld(t, &lostwrites.Line{})
		// The service has no agent, so it cannot be frozen.
		cache := parse[*appsv1.Deployment](t, `{metadata: {namespace: acme-dev, name: cache, labels: {steading.dev/service: cache}}, spec: {replicas: 1}}`)
		w.must(w.api.Create(t.Context(), cache))
		cache.Status = appsv1.DeploymentStatus{ObservedGeneration: cache.Generation, Replicas: 1, AvailableReplicas: 1}
		w.must(w.api.Status().Update(t.Context(), cache))
		w.until("listed", func() bool { return w.seen().Inventory != nil })
		under := hold("StatefulSet/acme-db")
		under.Freeze = freeze
		under.Spare = []string{"cache"}
		w.start("0123456789ab", rowsStore, under)
		if replicas := *get(w, cache).Spec.Replicas; replicas != 1 {
			t.Errorf("with the freeze %q, the service has %d replicas", freeze, replicas)
		}
	}
}

func TestAFinishedRestoreIsRecordedAlthoughItsServerDoesNotStart(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	// The node never starts this Deployment's pod.
	w.must(w.api.Create(t.Context(), parse[*appsv1.Deployment](t, `{metadata: {namespace: acme-dev, name: broken}, spec: {replicas: 0}}`)))
	w.until("listed", func() bool { return w.seen().Inventory != nil })
	w.ask(func(p *v1alpha1.TaskParameters) { p.Hold = hold("Deployment/broken") })
	w.until("waiting", func() bool {
		return w.task.GetCondition("Ready").Message == "waiting for Deployment/broken to be ready"
	})
	w.ask(func(p *v1alpha1.TaskParameters) { p.RestoredFrom = "acme/first/dev.1" })
	w.until("recorded", func() bool { return w.seen().RestoredFrom == "acme/first/dev.1" })
}

func TestTheInventoryListsTheImageVolumesOnTheHome(t *testing.T) {
	d := parse[*appsv1.Deployment](t, fmt.Sprintf(`
metadata: {name: queue, labels: {steading.dev/service: queue}}
spec:
  template:
    spec:
      containers:
      - name: service
        volumeMounts:
        - {name: home, mountPath: /var/lib/queue, subPath: %q}
        - {name: home, mountPath: %q, subPath: %q}
        - {name: home, mountPath: /source, subPath: clone}
        - {name: data, mountPath: /data, subPath: data}
      volumes: [{name: home, persistentVolumeClaim: {claimName: %s}}, {name: data, persistentVolumeClaim: {claimName: data}}]`,
		service.KeptFolder("queue", "/var/lib/queue"), service.OnceFolder, service.KeptFolder("queue", service.OnceFolder), names.HomeClaim("acme")))
	in := contents{tenant: "acme", restores: true, workloads: workloads{{Object: d, kind: "Deployment", template: d.Spec.Template}}}
	if have := in.inventory().ImageVolumes; !slices.Equal(have, []v1alpha1.ImageVolume{{Service: "queue", Workload: "Deployment/queue", Path: "/var/lib/queue"}}) {
		t.Errorf("got %+v", have)
	}
}
