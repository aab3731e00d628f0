package rollout

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/earlystart"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
	"github.com/steading-dev/steading/test/fakes/apiserver"
)

func TestAnEarlyPodCountsAsStoppedOnlyDuringItsRestore(t *testing.T) {
	labels := map[string]string{names.LabelEnvironment: "dev", names.LabelService: "web"}
	d, rs, pod := fixture.Deployment(), fixture.ReplicaSet("new", "1"), fixture.Pod("new", corev1.PodStatus{Phase: corev1.PodPending})
	d.Labels, rs.Labels, pod.Labels = labels, labels, labels
	rs.Namespace, pod.Namespace = d.Namespace, d.Namespace
	d.Annotations, d.Spec.Template.Annotations = map[string]string{ReleaseNameAnnotation: d.Name}, map[string]string{}
	d.Spec.Template.Spec.InitContainers = []corev1.Container{{Name: "prepare", Command: []string{"agent"}}}
	earlystart.Begin(&d, "settings")
	api := apiserver.New(t, &d, &rs, &pod)
	for _, restores := range []bool{true, false} {
		p := v1alpha1.ReleaseParameters{
			Identity: v1alpha1.Identity{Environment: "dev"}, Namespace: d.Namespace, ReleaseName: d.Name, StartsEarly: restores,
			Workspace: &v1alpha1.Workspace{Stack: &v1alpha1.Stack{Services: []steading.Service{{Name: "web"}}}},
		}
		w, err := Read(t.Context(), api, p, steading.PowerStopped, 1)
		if err != nil {
			t.Fatal(err)
		}
		r, err := w.Evaluate(1, steading.PowerStopped, fixture.Now)
		if err != nil || r.Done != restores || (r.Services[0].State == steading.ServiceStopped) != restores || r.Draining != nil {
			t.Errorf("during the restore: %t, the progress is %+v, %v", restores, r, err)
		}
	}
}
