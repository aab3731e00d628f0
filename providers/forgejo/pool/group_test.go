package pool

import (
	"context"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestAPoolWaitsUntilItsGroupIsOpenToIt(t *testing.T) {
	w := newWorld(t, func(s *steading.RunnerPoolSpec) {
		s.Pod, s.Engine = nil, &steading.RunnerEngine{Group: "builders", Image: "node:22", RunnerImage: "runner:12"}
	})
	w.queue(1)
	refused := func(want string) {
		t.Helper()
		w.poll()
		w.have(0)
		if c := w.get().GetCondition(steading.ConditionRunnersMade); c.Reason != steading.ReasonEngineGroupRefused || !strings.Contains(c.Message, want) {
			t.Errorf("RunnersMade is %+v, want %q", c, want)
		}
	}
	w.r.uncached = interceptor.NewClient(w.kube, interceptor.Funcs{
		Get: func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
			return &meta.NoKindMatchError{}
		},
	})
	refused("needs provider-engine")
	w.r.uncached = w.kube
	refused("no EngineGroup builders")

	g := &enginev1.EngineGroup{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "builders"}}
	w.must(w.kube.Create(t.Context(), g))
	for _, to := range [][2]string{{"globex", "acme-ci"}, {"acme", "other"}, {"acme", "acme-ci"}} {
		refused("openTo: {tenant: acme, namespaces: [acme-ci]}")
		g.Spec.ForProvider.OpenTo = &enginev1.Opening{Tenant: to[0], Namespaces: to[1:]}
		w.must(w.kube.Update(t.Context(), g))
	}
	w.poll()
	w.edit(func(s *steading.RunnerPoolSpec) { s.Engine.RunnerImage = "" })
	if c := w.written().GetCondition(steading.ConditionRunnersMade); !strings.Contains(c.Message, "spec.engine.runnerImage") {
		t.Errorf("RunnersMade is %+v", c)
	}
	w.have(1)
}
