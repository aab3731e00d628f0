package pool

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestRunnersFollowTheClassOfTheirNamespace(t *testing.T) {
	w := newWorld(t)
	w.labelClass("builds")
	w.queue(1)
	w.wantNamespaceRefused("class builds does not exist")
	w.have(0)

	config := &runtimev1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: names.DefaultProviderConfig}}
	config.Spec.Classes = []runtimev1.Class{{Name: "plain"}, {Name: "builds", ClassSettings: runtimev1.ClassSettings{RuntimeClassName: "kata"}}}
	w.must(w.kube.Create(t.Context(), config))
	w.poll()
	first := &w.have(1)[0]
	if c := first.Spec.ForProvider.Config.Class; c == nil || c.RuntimeClassName != "kata" {
		t.Fatalf("the runner has the class %+v", c)
	}

	w.labelClass("mistyped")
	w.queue(1)
	w.wantNamespaceRefused("class mistyped does not exist")
	if w.have(1)[0].Spec.ForProvider.Drain {
		t.Error("a class that does not exist has retired the runner")
	}

	w.labelClass("plain")
	w.poll()
	w.must(w.kube.Get(t.Context(), client.ObjectKeyFromObject(first), first))
	if !first.Spec.ForProvider.Drain {
		t.Error("the runner of the earlier class is not retired")
	}
}

func TestOnlyPodsRunInANamespaceWithAClass(t *testing.T) {
	w := newWorld(t, func(s *steading.RunnerPoolSpec) {
		s.Pod, s.Engine = nil, &steading.RunnerEngine{Group: "builders", Image: "node:22", RunnerImage: "runner:12"}
	})
	w.labelClass("builds")
	w.wantNamespaceRefused("use spec.pod")
}

func (w *world) labelClass(class string) {
	w.t.Helper()
	namespace := &corev1.Namespace{}
	w.must(w.kube.Get(w.t.Context(), client.ObjectKey{Name: "acme-ci"}, namespace))
	namespace.Labels[names.LabelClass] = class
	w.must(w.kube.Update(w.t.Context(), namespace))
}

func (w *world) wantNamespaceRefused(text string) {
	w.t.Helper()
	w.poll()
	if c := w.written().GetCondition(steading.ConditionRunnersMade); c.Reason != steading.ReasonJobNamespaceRefused || !strings.Contains(c.Message, text) {
		w.t.Errorf("RunnersMade is %+v, want %q", c, text)
	}
}
