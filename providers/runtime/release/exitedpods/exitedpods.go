// Package exitedpods removes the previous pod of a runtime or a service as soon as all of its containers have exited.
//
// With the strategy Recreate, the Deployment controller accepts such a pod, but continues only when the pod is deleted. The kubelet deletes
// it after its next periodic check of the containers, up to a second later. A rolling update without surge is no alternative, because the
// quota has no room for the new pod while the previous pod runs.
package exitedpods

import (
	"context"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

// timeout limits one reconcile. A later deletion would save no time.
const timeout = 2 * time.Second

// Setup adds the controller to the manager. The name in each request is the cluster's name and the pod's, joined by a slash.
func Setup(mgr ctrl.Manager, o framework.Options, clusters *clusterclient.Set) error {
	enqueue := func(cluster string, obj client.Object) []reconcile.Request {
		if pod, ok := obj.(*corev1.Pod); !ok || !hasExited(pod) {
			return nil
		}
		return []reconcile.Request{{NamespacedName: client.ObjectKey{Namespace: obj.GetNamespace(), Name: cluster + "/" + obj.GetName()}}}
	}
	run := func(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
		ctx, cancel := context.WithTimeout(ctx, timeout)
		defer cancel()
		cluster, pod, _ := strings.Cut(req.Name, "/")
		c, err := clusters.Get(ctx, cluster)
		if err == nil {
			err = remove(ctx, c.Cache, c.Client, client.ObjectKey{Namespace: req.Namespace, Name: pod})
		}
		if client.IgnoreNotFound(err) != nil { // Do not retry: the kubelet deletes the pod anyway.
			o.Log.Debug("Cannot delete an exited pod", "pod", req.String(), "error", err)
		}
		return reconcile.Result{}, nil
	}
	return errors.Wrap(builder.ControllerManagedBy(mgr).Named("exitedpods").
		WithOptions(controller.Options{MaxConcurrentReconciles: o.MaxReconciles}).
		WatchesRawSource(clusters.Subscribe(&corev1.Pod{}, enqueue)).
		Complete(reconcile.Func(run)), "cannot set up the controller exitedpods")
}

// hasExited reports whether a pod of a runtime or a service is being deleted, and has no process left. The kubelet sets a terminal phase
// only after it has stopped all containers, and never starts them again.
func hasExited(pod *corev1.Pod) bool {
	isTerminal := pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
	return isTerminal && ptr.Deref(pod.DeletionGracePeriodSeconds, 0) > 0 && pod.Labels[names.LabelComponent] == ""
}

// remove deletes an exited pod if its Deployment needs another pod. After a stop, the kubelet must delete the pod, because that shows that
// the volumes are unmounted.
func remove(ctx context.Context, cache client.Reader, cluster client.Writer, key client.ObjectKey) error {
	pod, rs, d := &corev1.Pod{}, &appsv1.ReplicaSet{}, &appsv1.Deployment{}
	if err := cache.Get(ctx, key, pod); err != nil || !hasExited(pod) {
		return err
	}
	if found, err := readController(ctx, cache, pod, rs); !found {
		return err
	}
	if found, err := readController(ctx, cache, rs, d); !found {
		return err
	}
	if ptr.Deref(d.Spec.Replicas, 1) == 0 || d.DeletionTimestamp != nil {
		return nil
	}
	return cluster.Delete(ctx, pod, client.GracePeriodSeconds(0), client.Preconditions{UID: &pod.UID})
}

// readController reads the object that controls another object, and reports whether it exists.
func readController(ctx context.Context, cache client.Reader, of, into client.Object) (bool, error) {
	owner := metav1.GetControllerOf(of)
	if owner == nil {
		return false, nil
	}
	err := cache.Get(ctx, client.ObjectKey{Namespace: of.GetNamespace(), Name: owner.Name}, into)
	return err == nil && into.GetUID() == owner.UID, err
}
