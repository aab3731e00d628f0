package rollout

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
)

// Settling describes a rollout that waits only for the minReadySeconds of its Deployments.
type Settling struct {
	// Pods are the ready pods that have not run long enough. None of their containers has restarted.
	Pods []corev1.Pod
	// Runtime is the runtime's pod, or nil. Facts describe its image.
	Runtime *corev1.Pod
	Facts   imageconfig.Facts
}

// settling returns the value of [Progress.Settling] for an unfinished rollout.
func (w Workloads) settling(now time.Time) (*Settling, error) {
	var delayed []corev1.Pod
	others := w
	others.deployments = slices.DeleteFunc(slices.Clone(w.deployments), func(d appsv1.Deployment) bool {
		own := w.upcomingOf(d.Labels[names.LabelService])
		if !awaitsOnlyDelay(&d, own) {
			return false
		}
		delayed = append(delayed, own...)
		return true
	})
	if len(delayed) == 0 {
		return nil, nil //nolint:nilnil // Nil means that the rollout is not settling.
	}
	if r, err := others.evaluate(0, steading.PowerRunning, now); err != nil || !r.Done {
		return nil, err
	}
	return &Settling{Pods: delayed, Runtime: w.serving(), Facts: w.Facts()}, nil
}

// awaitsOnlyDelay reports whether a Deployment becomes available if its pod keeps running.
func awaitsOnlyDelay(d *appsv1.Deployment, own []corev1.Pod) bool {
	st := d.Status
	isUpdated := st.ObservedGeneration >= d.Generation && st.Replicas == 1 && st.UpdatedReplicas == 1
	if d.Spec.MinReadySeconds == 0 || !wantsPod(d) || !isUpdated || st.AvailableReplicas > 0 || len(own) != 1 {
		return false
	}
	v := podstate.Judge(&own[0])
	return v.State == podstate.Ready && v.Container.RestartCount == 0
}
