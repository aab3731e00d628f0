package recovery

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

func TestAKitRecordsTheUpdatedVersions(t *testing.T) {
	read := func(text string) *unstructured.Unstructured {
		o := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(text), &o.Object); err != nil {
			t.Fatal(err)
		}
		return o
	}
	o := read(`
spec:
  version: first
  runtime: {image: "registry.example.com:5000/shop:1.4.0", unknown: stays}
  update: {range: 1.x}
  components:
  - {name: db, chart: postgres, version: 1.0.0, update: {range: 1.x}}
  - {name: changed, chart: valkey, version: 3.0.0, update: {range: 3.x}}
  services: [{name: cache, image: "redis:8.0", update: {range: 8.x}}]
status:
  updates:
    parts:
    - {component: db, claimed: "postgres:1.0.0", version: 1.2.0, digest: "sha256:aaa"}
    - {component: changed, claimed: "valkey:2.0.0", version: 2.1.0}
    - {service: cache, claimed: "redis:8.0", version: "8.2", digest: "sha256:ccc"}
    - {claimed: "registry.example.com:5000/shop:1.4.0", version: 1.4.7, digest: "sha256:bbb"}`)
	want := read(`
spec:
  runtime: {image: "registry.example.com:5000/shop:1.4.7@sha256:bbb", unknown: stays}
  update: {range: 1.x}
  components:
  - {name: db, chart: postgres, version: 1.2.0, update: {range: 1.x}}
  - {name: changed, chart: valkey, version: 3.0.0, update: {range: 3.x}}
  services: [{name: cache, image: "redis:8.2@sha256:ccc", update: {range: 8.x}}]`)
	if err := prepare(t.Context(), Cluster{}, o); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want.Object["spec"], o.Object["spec"]); diff != "" {
		t.Error(diff)
	}
}
