package clustersupport

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	nodev1 "k8s.io/api/node/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

func parse[T any](t *testing.T, text string) *T {
	t.Helper()
	v := new(T)
	if err := yaml.UnmarshalStrict([]byte(text), v); err != nil {
		t.Fatal(err)
	}
	return v
}

func TestMissingClusterFeaturesAreReported(t *testing.T) {
	cluster := fake.NewClientBuilder().WithObjects(
		parse[corev1.Node](t, `
metadata: {name: a, labels: {pool: gpu}}
spec: {taints: [{key: pool, value: gpu, effect: NoSchedule}, {key: node.kubernetes.io/unschedulable, effect: NoSchedule}]}
status: {allocatable: {nvidia.com/gpu: 2}, runtimeHandlers: [{name: "", features: {userNamespaces: true}}, {name: runsc}]}`),
		parse[nodev1.RuntimeClass](t, `
metadata: {name: gvisor}
handler: runsc
scheduling: {nodeSelector: {pool: gpu}, tolerations: [{key: pool, operator: Exists}]}`),
		&nodev1.RuntimeClass{ObjectMeta: metav1.ObjectMeta{Name: "kata"}, Handler: "kata"},
	).Build()
	const tolerant = "tolerations: [{key: pool, value: gpu}], "
	for class, want := range map[string]string{
		tolerant + "userNamespace: true, extendedResources: {nvidia.com/gpu: 2}": "<nil>",
		"runtimeClassName: gvisor":                            "<nil>",
		"scalesFromZero: true, nodeSelector: {pool: big}":     "<nil>",
		"scalesFromZero: true, runtimeClassName: wasm":        "the cluster has no RuntimeClass wasm",
		"storageClassName: ssd":                               "the cluster has no StorageClass ssd",
		"nodeSelector: {pool: big}":                           "the cluster has no node with the labels pool=big",
		"nodeSelector: {pool: gpu}":                           "has the taint pool=gpu:NoSchedule",
		tolerant + "extendedResources: {nvidia.com/gpu: 4}":   "has 2 of the required 4 nvidia.com/gpu",
		tolerant + "runtimeClassName: kata":                   "has no runtime handler kata",
		"runtimeClassName: gvisor, userNamespace: true":       "does not support user namespaces",
		"runtimeClassName: gvisor, nodeSelector: {pool: big}": "selects other nodes: pool=gpu",
	} {
		if _, err := Find(t.Context(), cluster, *parse[v1alpha1.Class](t, "{"+class+"}")); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want %s", class, err, want)
		}
	}
}
