package helm

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/render"
)

var gpuClass = &v1alpha1.GrantedClass{
	Name: "gpu", RuntimeResources: map[string]int64{"nvidia.com/gpu": 1},
	ClassSettings: v1alpha1.ClassSettings{
		RuntimeClassName: "gvisor", UserNamespace: true, NodeSelector: map[string]v1alpha1.LabelValue{"pool": "gpu"},
		Tolerations: []v1alpha1.Toleration{{Key: "pool", Operator: "Exists"}}, StorageClassName: "fast",
		ExtendedResources: map[string]int64{"nvidia.com/gpu": 2},
	},
}

func statefulSetWith(t *testing.T, pod, claim string) *unstructured.Unstructured {
	t.Helper()
	objs, err := render.Objects([]byte("apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: db}\n" +
		"spec: {template: {spec: {" + pod + "}}, volumeClaimTemplates: [{spec: {" + claim + "}}]}"))
	must(t, err)
	return objs[0]
}

func TestAClassIsMergedWithAChartsSettings(t *testing.T) {
	got := statefulSetWith(t, `nodeSelector: {zone: a}, tolerations: null, hostUsers: true, containers: [{name: devops}],
  volumes: [{name: tmp, ephemeral: {volumeClaimTemplate: {spec: {}}}}]`, "")
	want := statefulSetWith(t, `nodeSelector: {zone: a, pool: gpu}, tolerations: [{key: pool, operator: Exists}], hostUsers: false,
  runtimeClassName: gvisor, containers: [{name: devops, resources: {limits: {nvidia.com/gpu: "1"}}}],
  volumes: [{name: tmp, ephemeral: {volumeClaimTemplate: {spec: {storageClassName: fast}}}}]`, "storageClassName: fast")
	for range 2 { // Twice, because a rollback applies the class to a manifest again.
		must(t, stamp{class: gpuClass}.classify(got))
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("-want, +got:\n%s", diff)
		}
	}
}

func TestAChartCannotOverrideTheClass(t *testing.T) {
	const containers = "containers: [{name: c}], "
	for want, obj := range map[string]*unstructured.Unstructured{
		"runtimeClassName runc, which class gpu does not allow": statefulSetWith(t, containers+"runtimeClassName: runc", ""),
		"nodeName n1":                          statefulSetWith(t, containers+"nodeName: n1", ""),
		"nodeSelector pool=system":             statefulSetWith(t, containers+"nodeSelector: {pool: system}", ""),
		"the toleration *=*:*":                 statefulSetWith(t, containers+"tolerations: [{operator: Exists}]", ""),
		"the extended resource amd.com/gpu":    statefulSetWith(t, "containers: [{name: c, resources: {limits: {amd.com/gpu: 1}}}]", ""),
		"storageClassName slow, but class gpu": statefulSetWith(t, containers, "storageClassName: slow"),
	} {
		if err := (stamp{class: gpuClass}).classify(obj); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestAClassRaisesTheHomeAndSmallVolumes(t *testing.T) {
	s := stamp{identity: v1alpha1.Identity{Tenant: "acme"}, class: &v1alpha1.GrantedClass{ClassSettings: v1alpha1.ClassSettings{MinVolumeSize: "4Gi"}}}
	const volume = "name: data, labels: {" + names.LabelVolume + ": data}"
	for _, tc := range []struct{ metadata, size, want string }{
		{"name: " + names.HomeClaim("acme"), "2Gi", "4Gi"},
		{volume, "500Mi", "4Gi"},
		{volume, "5Gi", "5Gi"},
		{"name: other", "1Gi", "1Gi"},
	} {
		objs, err := render.Objects([]byte("apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {" + tc.metadata + "}\nspec: {resources: {requests: {storage: " + tc.size + "}}}"))
		must(t, err)
		must(t, s.classify(objs[0]))
		if got, _, _ := unstructured.NestedString(objs[0].Object, "spec", "resources", "requests", "storage"); got != tc.want {
			t.Errorf("%+v: got %s", tc, got)
		}
	}
}
