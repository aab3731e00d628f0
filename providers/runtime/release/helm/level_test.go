package helm

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

func TestComponentsShareTheSELinuxLevelUnlessTheirChartSetsOne(t *testing.T) {
	const own = "securityContext: {seLinuxOptions: {level: 's0:c7'}}"
	for _, tc := range []struct{ kind, pod, want string }{
		{"StatefulSet", "securityContext: null, containers: [{name: c}]", "s0:c1,c2"},
		{"StatefulSet", own + ", containers: [{name: c}]", "s0:c7"},
		{"StatefulSet", "containers: [{name: c, " + own + "}]", ""},
		{kindJob, "containers: [{name: c}]", ""},
	} {
		obj := statefulSetWith(t, tc.pod, "")
		obj.SetKind(tc.kind)
		must(t, stamp{level: "s0:c1,c2"}.giveLevel(obj))
		if got, _, _ := unstructured.NestedString(podIn(obj), "securityContext", "seLinuxOptions", "level"); got != tc.want {
			t.Errorf("%s with %s has the level %q, want %q", tc.kind, tc.pod, got, tc.want)
		}
	}
}

func TestARunningComponentGetsTheSELinuxLevelAtItsNextStop(t *testing.T) {
	const deployment = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {template: {spec: {containers: [{name: c}]}}}}"
	c, _ := newClient()
	for i, step := range []struct {
		level        string
		stopped, has bool
	}{{"", false, false}, {"s0:c1,c2", false, false}, {"s0:c1,c2", true, true}, {"s0:c1,c2", false, true}} {
		c.stopped = step.stopped
		c.UseLevel(step.level)
		must(t, c.Deploy(t.Context(), of("r:1", deployment)))
		last, err := c.cfg.Releases.Last(c.name)
		must(t, err)
		if strings.Contains(last.Manifest, "seLinuxOptions") != step.has {
			t.Errorf("step %d:\n%s", i, last.Manifest)
		}
	}
}

func TestAClassAnnotatesPods(t *testing.T) {
	const key = "karpenter.sh/do-not-disrupt"
	obj := statefulSetWith(t, "containers: [{name: c}]", "")
	must(t, stamp{class: &v1alpha1.GrantedClass{ClassSettings: v1alpha1.ClassSettings{PodAnnotations: map[string]string{key: "true"}}}}.classify(obj))
	if got, _, _ := unstructured.NestedString(obj.Object, "spec", "template", "metadata", "annotations", key); got != "true" {
		t.Errorf("got %v", obj.Object)
	}
}
