package task

import (
	"reflect"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/precedence"
	"github.com/steading-dev/steading/providers/runtime/earlystart"
	"github.com/steading-dev/steading/test/fakes/apiserver"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

// An earlyWorld has a service whose pod waits for a restore, and a Task that is about to restore the home.
type earlyWorld struct {
	*world
	web *appsv1.Deployment
	pod *corev1.Pod
}

func newEarlyWorld(t *testing.T, holder string) earlyWorld {
	t.Helper()
	w := earlyWorld{world: newWorld(t, &lostwrites.Line{})}
	w.web = parse[*appsv1.Deployment](t, `{"metadata": {"name": "web", "namespace": "acme-dev", "labels": {"steading.dev/service": "web"}, "annotations": {}},
		"spec": {"template": {"metadata": {"annotations": {}}, "spec": {"initContainers": [{"name": "prepare", "command": ["agent", "prepare-service"]}],
		"containers": [{"name": "service"}], "volumes": [{"name": "home", "persistentVolumeClaim": {"claimName": "acme-devops-home"}}]}}}}`)
	earlystart.Begin(w.web, "settings")
	w.pod = &corev1.Pod{ObjectMeta: inEnvironment("web-1"), Status: corev1.PodStatus{Phase: corev1.PodPending}}
	w.pod.Labels = map[string]string{appsv1.DefaultDeploymentUniqueLabelKey: "1"}
	w.pod.OwnerReferences = []metav1.OwnerReference{{Kind: "ReplicaSet", Name: "web-1", Controller: new(true)}}
	w.must(w.api.Create(w.Context(), w.web))
	w.must(w.api.Create(w.Context(), w.pod))
	w.ask(func(p *v1alpha1.TaskParameters) {
		p.Purpose = steading.Holder{Kind: holder, Name: "dev"}.String()
		p.Expected = []v1alpha1.StoreReference{homeStore}
	})
	w.until("listed", func() bool { return w.seen().Inventory != nil })
	w.ask(func(p *v1alpha1.TaskParameters) { p.Hold, p.Step = hold(), w.order("home", homeStore) })
	return w
}

func (w earlyWorld) schedule() {
	w.pod.Spec.NodeName = "second"
	w.must(w.api.Update(w.Context(), w.pod))
}

func (w earlyWorld) isStopped() bool { return *get(w.world, w.web).Spec.Replicas == 0 }

func TestARestoreRunsOnTheNodeOfTheEarlyPods(t *testing.T) {
	w := newEarlyWorld(t, backupv1.OriginKind)
	for range 8 {
		w.reconcile()
	}
	if w.node.jobs > 0 {
		t.Error("the step starts before the service's node is known")
	}
	w.schedule()
	w.awaitReport("home")
	if have := apiserver.Created[*batchv1.Job](w.api)[0].Spec.Template.Spec.Affinity; !reflect.DeepEqual(have, onNode("second")) {
		t.Errorf("the step has the affinity %+v", have)
	}
	w.finish("home")
	if !precedence.BlocksDeployments(w.task) {
		t.Error("the environment may start before the restore is recorded")
	}
	w.ask(func(p *v1alpha1.TaskParameters) { p.RestoredFrom = "bundle" })
	w.until("yielded", func() bool { return !precedence.BlocksDeployments(w.task) })
	w.deleteTask()
	if w.isStopped() || !earlystart.AwaitsData(w.web) {
		t.Errorf("the Task has changed the service: %+v", w.web)
	}
}

func TestARestoreCancelsAnEarlyStartThatBlocksIt(t *testing.T) {
	for name, obstacle := range map[string]func(earlyWorld){
		"no node": func(w earlyWorld) { w.api.Clock.Step(earlyStartTimeout) },
		"a server": func(w earlyWorld) {
			w.schedule()
			w.ask(func(p *v1alpha1.TaskParameters) { p.Hold = hold("StatefulSet/acme-db") })
		},
		"a pod that has not waited": func(w earlyWorld) {
			w.schedule()
			w.pod.Status.Phase = corev1.PodRunning
			w.must(w.api.Status().Update(w.Context(), w.pod))
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newEarlyWorld(t, backupv1.OriginKind)
			obstacle(w)
			for range 8 {
				w.reconcile()
			}
			if !w.isStopped() || earlystart.AwaitsData(w.web) || w.node.jobs > 0 {
				t.Fatalf("%d steps have started beside %+v", w.node.jobs, w.web)
			}
			if command := w.web.Spec.Template.Spec.InitContainers[0].Command; !slices.Equal(command, []string{"agent", "prepare-service"}) {
				t.Errorf("the next pod runs %q", command)
			}
			w.must(w.api.Delete(w.Context(), w.pod))
			w.awaitReport("home")
		})
	}
}

func TestAnotherRestoreStopsAnEarlyPodLikeAnyOther(t *testing.T) {
	w := newEarlyWorld(t, backupv1.TenantRestoreKind)
	w.schedule()
	w.until("stopped", w.isStopped)
	if w.node.jobs > 0 {
		t.Error("the step starts beside the pod")
	}
}
