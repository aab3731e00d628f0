package rollout

import (
	"errors"
	"fmt"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/agent/termination"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
)

func TestAnExhaustedPodFailsOnlyTheChangeThatStartsOrNeedsIt(t *testing.T) {
	const available = `{replicas: 1, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1,
conditions: [{type: Available, status: "True"}, {type: Progressing, status: "True", reason: NewReplicaSetAvailable}]}`
	const idle = `{containerStatuses: [{name: service, state: {running: {}}, lastState: {terminated: {exitCode: 3, message: %q}}}]}`
	old := metav1.NewTime(fixture.Now.Add(-time.Hour))
	starts := func(w *Workloads) {
		w.deployments[1].Status = appsv1.DeploymentStatus{Replicas: 1, UpdatedReplicas: 1}
	}
	waits := func(w *Workloads) {
		starts(w)
		w.services[1].DependsOn = []steading.Dependency{{Service: "job"}}
		w.deployments[1].Annotations = map[string]string{names.AnnotationNeeds: "job"}
	}
	startedEarly := func(w *Workloads) { w.pods[0].Annotations = map[string]string{"steading.dev/early-start": "true"} }
	for name, tc := range map[string]struct {
		edit          func(*Workloads)
		done, failing bool
	}{
		"Unrelated":          {edit: func(*Workloads) {}, done: true},
		"AnotherStarts":      {edit: starts},
		"StartedByTheChange": {edit: func(w *Workloads) { w.pods[0].CreationTimestamp = metav1.NewTime(fixture.Now) }, failing: true},
		"WaitedForTheChange": {edit: func(w *Workloads) { startedEarly(w); w.FollowsStop = true }, failing: true},
		"WaitedLongAgo":      {edit: startedEarly, done: true},
		"AboutToBeReplaced":  {edit: func(w *Workloads) { w.deployments[0].Generation++ }},
		"ANewPodWaitsForIt":  {edit: waits, failing: true},
		"AnOldPodWaitsForIt": {edit: func(w *Workloads) { waits(w); w.pods[1].CreationTimestamp = old }, done: true},
	} {
		w := Workloads{ChangeBegan: fixture.Now, services: []steading.Service{{Name: "job", Once: true}, {Name: "web"}}}
		for i, s := range w.services {
			meta := metav1.ObjectMeta{Name: s.Name, Labels: map[string]string{names.LabelService: s.Name}, CreationTimestamp: metav1.NewTime(fixture.Now)}
			w.deployments = append(w.deployments, appsv1.Deployment{ObjectMeta: meta})
			w.pods = append(w.pods, corev1.Pod{ObjectMeta: meta})
			if err := yaml.Unmarshal([]byte(available), &w.deployments[i].Status); err != nil {
				t.Fatal(err)
			}
		}
		w.pods[0].CreationTimestamp = old
		err := yaml.Unmarshal(fmt.Appendf(nil, idle, termination.Exhausted), &w.pods[0].Status)
		tc.edit(&w)
		r, failure := w.Evaluate(2, steading.PowerRunning, fixture.Now)
		if err := errors.Join(err, failure); err != nil || r.Done != tc.done || r.Failing != tc.failing {
			t.Errorf("%s: done %t, failing %t, %q, %v", name, r.Done, r.Failing, r.Message, err)
		}
		if tc.done && r.Services[0].State != steading.ServiceFailed {
			t.Errorf("%s: the job is %s", name, r.Services[0].State)
		}
	}
}
