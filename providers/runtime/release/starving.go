package release

import (
	"context"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// starvingAgain is the requeue delay for a StatefulSet that creates no pods. A rejected pod causes no watch event.
const starvingAgain = 5 * time.Second

// starving returns the StatefulSets that lack pods although all their existing pods are ready.
func (w workloads) starving() []appsv1.StatefulSet {
	var out []appsv1.StatefulSet
	for _, s := range w.statefulSets {
		if s.Spec.Replicas != nil && s.Status.Replicas < *s.Spec.Replicas && s.Status.ReadyReplicas == s.Status.Replicas {
			out = append(out, s)
		}
	}
	return out
}

// starved looks in events for the reason why a StatefulSet creates no pods. Unlike a ReplicaSet, it has no condition for that.
func (e *external) starved(ctx context.Context, p v1alpha1.ReleaseParameters, w workloads, since time.Time, r rollout) (rollout, error) {
	for _, s := range w.starving() {
		events, err := e.helm.events(ctx, p, s.UID)
		if err != nil {
			return r, err
		}
		if message := refusalIn(events, since); message != "" {
			return refusedPod(message), nil
		}
		r.settled = starvingAgain
	}
	return r, nil
}

// events lists an object's events as the deployer.
func (h helmOn) events(ctx context.Context, p v1alpha1.ReleaseParameters, of types.UID) ([]corev1.Event, error) {
	cfg, err := h.Deployer(ctx, p.Namespace)
	if err != nil {
		return nil, err
	}
	cs, err := kubernetes.NewForConfig(cfg)
	if err != nil {
		return nil, errors.Wrap(err, "cannot make the deployer's client")
	}
	return readEvents(ctx, cs, p.Namespace, of)
}

func readEvents(ctx context.Context, cs kubernetes.Interface, namespace string, of types.UID) ([]corev1.Event, error) {
	const most = 100 // A chart's pods may write events.
	found, err := cs.CoreV1().Events(namespace).List(ctx, metav1.ListOptions{FieldSelector: fields.Set{"involvedObject.uid": string(of)}.String(), Limit: most})
	if err != nil {
		return nil, errors.Wrapf(err, "cannot list events in namespace %s", namespace)
	}
	return found.Items, nil
}

// refusalIn returns the latest FailedCreate message since the given time, or "".
func refusalIn(events []corev1.Event, since time.Time) string {
	message, latest := "", since
	for _, e := range events {
		if at := e.LastTimestamp.Time; e.Reason == "FailedCreate" && !at.Before(latest) {
			message, latest = e.Message, at
		}
	}
	// Keep only the cause; the condition supplies the context.
	if _, cause, ok := strings.Cut(message, " failed error: "); ok {
		message = cause
	}
	return message
}
