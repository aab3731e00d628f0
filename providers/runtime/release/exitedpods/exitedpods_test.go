package exitedpods

import (
	"context"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/steading-dev/steading/apis/names"
)

func TestOnlyAnExitedPodThatDelaysItsReplacementIsDeleted(t *testing.T) {
	owned := func(name, owner string) metav1.ObjectMeta {
		return metav1.ObjectMeta{
			Namespace: "acme-dev", Name: name, UID: types.UID(name),
			OwnerReferences: []metav1.OwnerReference{{Name: owner, UID: types.UID(owner), Controller: new(true)}},
		}
	}
	for name, tc := range map[string]struct {
		change  func(*corev1.Pod, *appsv1.Deployment)
		deleted bool
	}{
		"Failed":       {func(*corev1.Pod, *appsv1.Deployment) {}, true},
		"Succeeded":    {func(p *corev1.Pod, _ *appsv1.Deployment) { p.Status.Phase = corev1.PodSucceeded }, true},
		"StillRunning": {func(p *corev1.Pod, _ *appsv1.Deployment) { p.Status.Phase = corev1.PodRunning }, false},
		"Evicted":      {func(p *corev1.Pod, _ *appsv1.Deployment) { p.DeletionGracePeriodSeconds = nil }, false},
		"Detached":     {func(p *corev1.Pod, _ *appsv1.Deployment) { p.OwnerReferences = nil }, false},
		"Component":    {func(p *corev1.Pod, _ *appsv1.Deployment) { p.Labels = map[string]string{names.LabelComponent: "db"} }, false},
		"Stopped":      {func(_ *corev1.Pod, d *appsv1.Deployment) { d.Spec.Replicas = new(int32) }, false},
	} {
		pod := &corev1.Pod{ObjectMeta: owned("pod", "set"), Status: corev1.PodStatus{Phase: corev1.PodFailed}}
		pod.DeletionGracePeriodSeconds = new(int64(10))
		d := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: "acme-dev", Name: "web", UID: "web"}}
		tc.change(pod, d)
		var request client.DeleteOptions
		cluster := fake.NewClientBuilder().WithObjects(pod, d, &appsv1.ReplicaSet{ObjectMeta: owned("set", "web")}).WithInterceptorFuncs(interceptor.Funcs{
			Delete: func(_ context.Context, _ client.WithWatch, _ client.Object, options ...client.DeleteOption) error {
				request.ApplyOptions(options)
				return nil
			},
		}).Build()
		if err := remove(t.Context(), cluster, cluster, client.ObjectKeyFromObject(pod)); err != nil {
			t.Fatal(err)
		}
		deleted := request.Preconditions != nil && *request.Preconditions.UID == pod.UID && *request.GracePeriodSeconds == 0
		if deleted != tc.deleted {
			t.Errorf("%s: the pod was deleted: %t, want %t", name, deleted, tc.deleted)
		}
	}
}
