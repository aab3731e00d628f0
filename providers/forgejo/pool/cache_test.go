package pool

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestACacheExistsOnlyWhileItIsConfigured(t *testing.T) {
	for name, end := range map[string]func(*world){
		"LeftOut": func(w *world) { w.edit(func(s *steading.RunnerPoolSpec) { s.Pod.Cache = nil }) },
		"Deleted": func(w *world) { w.must(w.kube.Delete(w.t.Context(), w.get())) },
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, func(s *steading.RunnerPoolSpec) {
				s.Pod.Cache = &steading.RunnerCache{Size: resource.MustParse("1Gi")}
				s.Pod.Template.Raw = []byte(`{"spec": {"containers": [{"name": "job", "image": "node"}]}}`)
			})
			volumes := func() int {
				l := &corev1.PersistentVolumeClaimList{}
				w.must(w.kube.List(t.Context(), l))
				return len(l.Items)
			}
			w.poll()
			if reasons := fmt.Sprint(w.written().Status.AtProvider.Reasons); volumes() != 1 || !strings.Contains(reasons, "Deployment acme-ci/cache-acme-linux") {
				t.Fatalf("there are %d volumes, and the reasons are %s", volumes(), reasons)
			}
			end(w)
			w.restart(w.kube) // The restart loses all in-memory state about the cache.
			w.reconcile()
			if volumes() != 0 {
				t.Error("its volume is left")
			}
		})
	}
}
