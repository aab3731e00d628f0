package task

import (
	"context"
	"encoding/json"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/agent/redissave"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestABackupDoesNotStopARedisServerThatCannotSave(t *testing.T) {
	labels := map[string]string{names.LabelService: "cache"}
	cache := workload{Object: &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Name: "cache", Labels: labels}}, kind: "StatefulSet"}
	cache.template.Labels = labels
	pod := corev1.Pod{ObjectMeta: metav1.ObjectMeta{Labels: labels, OwnerReferences: []metav1.OwnerReference{{Kind: "StatefulSet", Name: "cache", Controller: new(true)}}}}
	containers := []steading.Container{{Service: steading.Service{Name: "cache", Image: "redis:8"}}}
	for _, unsaved := range []bool{false, true} {
		e := &external{task: &v1alpha1.Task{}, seen: &v1alpha1.TaskObservation{}}
		e.exec = func(context.Context, string, string, string, []string) ([]byte, error) {
			return json.Marshal(redissave.Result{Unsaved: unsaved})
		}
		e.requireSaves(t.Context(), containers, workloads{cache}, []corev1.Pod{pod})
		if ended := e.seen.Ended != nil; ended != unsaved {
			t.Errorf("with unsaved keys: %t, the Task has ended with %+v", unsaved, e.seen.Ended)
		}
	}
}
