package rollout

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// An EventReader returns the events of the object with this UID.
type EventReader func(types.UID) ([]corev1.Event, error)

// Explain completes a result of [Workloads.Evaluate] with information from events. It reads events only for a StatefulSet without pods and
// for an unscheduled pod. It ignores pod rejections from before the given time, because they belong to an earlier revision.
func (w Workloads) Explain(r Progress, since time.Time, read EventReader) (Progress, error) {
	var err error
	if !r.Done && r.Reason == steading.ReasonRollingOut {
		r, err = w.findRejection(r, since, read)
	}
	if r.Reason == steading.ReasonUnschedulable && !r.Failing {
		r, err = w.checkAutoscaler(r, read)
	}
	r.Scheduled = w.scheduled()
	return r, err
}

// ListEvents lists the events of one object.
func ListEvents(ctx context.Context, cs kubernetes.Interface, namespace string, of types.UID) ([]corev1.Event, error) {
	const most = 100 // Limit the list, because a chart's pods may write any number of events.
	found, err := cs.CoreV1().Events(namespace).List(ctx, metav1.ListOptions{FieldSelector: fields.Set{"involvedObject.uid": string(of)}.String(), Limit: most})
	if err != nil {
		return nil, errors.Wrapf(err, "cannot list events in namespace %s", namespace)
	}
	return found.Items, nil
}
