package task

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestTheInventoryMarksVolumesThatAreBoundToTheNamespace(t *testing.T) {
	const advertised = `{name: MONGODB_ADVERTISED_HOSTNAME, value: "$(POD).db.$(NAMESPACE).svc.cluster.local"}`
	const initiate = `readinessProbe: {exec: {command: [mongosh, --eval, "rs.initiate({_id: 'rs', members: [{_id: 0, host: 'HOST:27017'}]})"]}}`
	initiates := func(host string) string {
		return `image: mongo, args: [--replSet, rs], ` + strings.Replace(initiate, "HOST", host, 1)
	}
	for _, tc := range []struct {
		kind, container string
		want            bool
	}{
		{"StatefulSet", `image: bitnami/rabbitmq, env: [{name: RABBITMQ_USE_LONGNAME, value: "true"}]`, true},
		{"StatefulSet", `image: rabbitmq`, false},
		{"Deployment", `image: rabbitmq`, true},
		{"Deployment", `image: rabbitmq, env: [{name: RABBITMQ_NODENAME, value: rabbit@localhost}]`, false},
		{"Deployment", `image: rabbitmq, env: [{name: RABBITMQ_NODENAME, value: "rabbit@$(POD)"}]`, true},
		{"Deployment", `image: bitnami/rabbitmq`, false},
		{"StatefulSet", `image: bitnami/mongodb, env: [{name: MONGODB_REPLICA_SET_NAME, value: rs}, ` + advertised + `]`, true},
		{"StatefulSet", `image: bitnami/mongodb, env: [` + advertised + `]`, false},
		{"StatefulSet", `image: mongo, args: [--replSet, rs]`, false},
		{"StatefulSet", initiates("db-0.db.acme-dev.svc"), true},
		{"Deployment", `image: mongo, args: [--replSet, rs]`, true},
		{"Deployment", initiates("localhost"), false},
		{"Deployment", `image: mongo`, false},
	} {
		d := parse[*appsv1.Deployment](t, `{metadata: {name: db, labels: {steading.dev/component: db}}, spec: {template: {spec: {containers: [{name: db, `+tc.container+`}],
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}}}}`)
		in := contents{tenant: "acme", workloads: workloads{{Object: d, kind: tc.kind, template: d.Spec.Template}}}
		if got := in.volume(corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Name: "data"}}, nil).BoundToNamespace; got != tc.want {
			t.Errorf("%s with %s: got %t", tc.kind, tc.container, got)
		}
	}
}
