package runnerobjects

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

func inAClass(p *v1alpha1.RunnerInstanceParameters) {
	p.Config.Class = &runtimev1.GrantedClass{Name: "builds", ClassSettings: runtimev1.ClassSettings{
		RuntimeClassName: "kata",
		NodeSelector:     map[string]runtimev1.LabelValue{"pool": "builds"},
		Tolerations:      []runtimev1.Toleration{{Key: "pool", Value: "builds"}},
		PodAnnotations:   map[string]string{"example.com/kernel": "small"},
	}}
}

func TestTheRunnerAndTheCacheGetTheClass(t *testing.T) {
	mg := instance(t, pod(t, "spec: {nodeSelector: {zone: a}, containers: [{name: job, image: node}]}"), withCacheAndDocker, inAClass)
	template := jobFor(t, mg, sampleUUID).Spec.Template
	if template.Annotations["example.com/kernel"] != "small" {
		t.Errorf("the runner has the annotations %v", template.Annotations)
	}
	cache, err := CachePod("acme-linux", mg.Spec.ForProvider.Config)
	if err != nil {
		t.Fatal(err)
	}
	for name, s := range map[string]corev1.PodSpec{"runner": template.Spec, "cache": cache} {
		runtime := ptr.Deref(s.RuntimeClassName, "")
		if runtime != "kata" || s.NodeSelector["pool"] != "builds" || s.NodeSelector["zone"] != "a" || len(s.Tolerations) != 1 {
			t.Errorf("the %s has the runtime %q, the nodes %v and the tolerations %v", name, runtime, s.NodeSelector, s.Tolerations)
		}
	}
}

func TestATemplateCannotOverrideTheClass(t *testing.T) {
	for setting, want := range map[string]string{
		"runtimeClassName: runc":            "runtimeClassName runc",
		"nodeSelector: {pool: system}":      "nodeSelector pool=system",
		"tolerations: [{operator: Exists}]": "the toleration *=*:*",
	} {
		mg := instance(t, pod(t, "spec: {"+setting+", containers: [{name: job, image: node}]}"), inAClass)
		if err := Check(mg.Spec.ForProvider.Config, nil); err == nil || !strings.Contains(err.Error(), want+", which class builds does not allow") {
			t.Errorf("%s: %v", setting, err)
		}
	}
}
