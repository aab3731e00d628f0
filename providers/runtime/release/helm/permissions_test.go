package helm

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/steading-dev/steading/providers/runtime/render"
)

func TestADaemonSetIsRefusedForItsKind(t *testing.T) {
	objs, err := render.Objects([]byte(`{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: logs},
  spec: {template: {spec: {volumes: [{name: logs, hostPath: {path: /var/log}}]}}}}`))
	if err != nil {
		t.Fatal(err)
	}
	e := &Client{stamp: stamp{mapper: testrestmapper.TestOnlyStaticRESTMapper(scheme.Scheme)}}
	r := &review{}
	if _, err := r.filter(objs, e.object, func(o *unstructured.Unstructured) error { return e.permitted(t.Context(), permissions{}, o) }); err != nil {
		t.Fatal(err)
	}
	if got := r.err().Error(); !strings.Contains(got, `DaemonSet "logs", a kind`) {
		t.Errorf("got %q, want the kind refused", got)
	}
}
