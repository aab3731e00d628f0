package task

import (
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

func TestAServerThatWillNotStartIsNotWaitedFor(t *testing.T) {
	const owned = `metadata: {creationTimestamp: "2027-01-01T00:00:00Z", ownerReferences: [{kind: StatefulSet, name: acme-db, controller: true}]}, `
	const crash = `status: {containerStatuses: [{name: db, restartCount: %d, lastState: {terminated: {exitCode: 1, message: private}}}]}`
	for name, tc := range map[string]struct {
		pod     string
		age     time.Duration
		want    string
		damaged bool
	}{
		"it starts":       {pod: "status: {phase: Running}", age: time.Minute},
		"it crashed once": {pod: fmt.Sprintf(crash, 1)},
		"it crashes":      {pod: fmt.Sprintf(crash, 2), want: "keeps crashing: exit code 1", damaged: true},
		"it hangs":        {pod: "status: {phase: Running}", age: time.Hour, want: "not ready", damaged: true},
		"it has no node":  {pod: "status: {phase: Pending}", age: time.Hour, want: "not ready"},
		"it has no image": {pod: "status: {containerStatuses: [{state: {waiting: {reason: ErrImagePull}}}]}", want: "cannot pull"},
	} {
		store, pod := v1alpha1.FoundStore{Workload: "StatefulSet/acme-db", Capacity: 1}, parse[corev1.Pod](t, "{"+owned+tc.pod+"}")
		e := &external{
			now: pod.CreationTimestamp.Add(tc.age), want: v1alpha1.TaskParameters{Step: &v1alpha1.Step{Store: &store.StoreReference}},
			seen: &v1alpha1.TaskObservation{Inventory: &v1alpha1.Inventory{Stores: []v1alpha1.FoundStore{store}}},
		}
		u := e.unserved(environment(t, "[]").workloads[0], []corev1.Pod{pod})
		if (u == nil) != (tc.want == "") || u != nil && (!strings.Contains(u.Message, tc.want) || strings.Contains(u.Message, "private") || u.Damaged != tc.damaged) {
			t.Errorf("%s: %+v", name, u)
		}
	}
}

func TestTheServiceThatTargetsTheServerIsSelected(t *testing.T) {
	const metrics = `{metadata: {name: a-metrics}, spec: {selector: {app: db}, ports: [{port: 9000}]}}`
	c := parse[corev1.Container](t, "ports: [{name: http, containerPort: 8080}]")
	for service, want := range map[string]string{
		"ports: [{port: 80, targetPort: http}]":                  "login:80",
		"ports: [{port: 80, targetPort: 8080}]":                  "login:80",
		"ports: [{port: 8080}]":                                  "login",
		"clusterIP: None, ports: [{port: 80, targetPort: http}]": "login",
		"ports: [{port: 1}]":                                     "a-metrics",
	} {
		in := environment(t, "[]")
		in.services = parse[[]corev1.Service](t, "["+metrics+", {metadata: {name: login}, spec: {selector: {app: db}, "+service+"}}]")
		if have := in.hostOf(in.workloads[0], c, datastores.Store{Recipe: datastores.Keycloak}); have != want {
			t.Errorf("%s: %s, want %s", service, have, want)
		}
	}
}

func TestVolumesOfOneReplicaAreFirstMountedTogether(t *testing.T) {
	in := environment(t, "[]")
	w, pod := in.workloads[0], stepPod(corev1.PodSpec{}, "unit", "order")
	w.template.Spec.Affinity = &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{}, PodAntiAffinity: &corev1.PodAntiAffinity{}}
	placeLike(&pod, w, []string{"acme-db"}, in.inventory().Stores)
	if len(pod.Volumes) != 3 || pod.Volumes[2].PersistentVolumeClaim.ClaimName != "data-acme-db-0" || pod.Affinity.NodeAffinity == nil {
		t.Errorf("the pod has %v and %v", pod.Volumes, pod.Affinity)
	}
	if have := fmt.Sprint(w.claimsBeside("data-acme-db-2")); have != "[acme-db]" {
		t.Errorf("beside a further replica's volume: %s", have)
	}
}

func TestOnlyTheSecretsOfChartsAreSaved(t *testing.T) {
	ofCharts, others := sortSecrets("acme", parse[[]corev1.Secret](t, `
- metadata: {name: acme-db, uid: "1", labels: {steading.dev/component: db, steading.dev/composite-uid: "2"}}
- metadata: {name: by-a-job}
- metadata: {name: steading-pull}
- metadata: {name: acme-dev-wildcard-tls, labels: {steading.dev/environment: dev}}
- metadata: {name: acme-devops-step-0123}
- metadata: {name: tls, labels: {steading.dev/component: db}, annotations: {cert-manager.io/certificate-name: web}}`))
	if len(ofCharts) != 1 || ofCharts[0].UID != "" || len(ofCharts[0].Labels) != 1 || fmt.Sprint(others) != "[by-a-job]" {
		t.Errorf("saved %v, named %v", ofCharts, others)
	}
}
