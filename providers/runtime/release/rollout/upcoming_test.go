package rollout

import (
	"fmt"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
)

// startingStack returns the workloads of services whose pods have just been created.
func startingStack(services int) (w Workloads) {
	for i := range services {
		name := fmt.Sprint("s", i)
		meta := func(kind, owner string) metav1.ObjectMeta {
			return metav1.ObjectMeta{
				Name: name, UID: types.UID(kind + name), Labels: map[string]string{names.LabelService: name},
				OwnerReferences: []metav1.OwnerReference{{UID: types.UID(owner + name), Controller: new(true)}},
			}
		}
		w.services = append(w.services, steading.Service{Name: name})
		w.deployments = append(w.deployments, appsv1.Deployment{ObjectMeta: meta("deployment", "")})
		w.replicaSets = append(w.replicaSets, appsv1.ReplicaSet{ObjectMeta: meta("replicaset", "deployment")})
		w.pods = append(w.pods, corev1.Pod{ObjectMeta: meta("pod", "replicaset")})
	}
	return w
}

func TestAnEvaluationAllocatesInProportionToTheServices(t *testing.T) {
	allocations := func(services int) float64 {
		w := startingStack(services)
		return testing.AllocsPerRun(1, func() {
			if r, err := w.Evaluate(services, steading.PowerRunning, fixture.Now); err != nil || len(r.Services) != services {
				t.Errorf("got %d services and %v, want %d", len(r.Services), err, services)
			}
		})
	}
	if small, large := allocations(16), allocations(64); large > 5*small {
		t.Errorf("64 services cause %.0f allocations, and 16 services %.0f: want at most five times as many", large, small)
	}
}
