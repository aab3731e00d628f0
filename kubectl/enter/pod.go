package enter

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/kubectl/caller"
)

var errSimulated = errors.New("this cluster only simulates pods, so there is nothing to enter: " +
	"run make down and make up NODE=containerd; there, create environments with --on platform, since edge is always simulated")

// A pod comes with the login that found it.
type pod struct {
	corev1.Pod
	via *caller.Caller
}

func (p pod) path(subresource string) string {
	return caller.Ref{Resource: caller.Pods, Namespace: p.Namespace, Name: p.Name}.Path() + "/" + subresource
}

func (p pod) runs(container string) bool {
	return slices.ContainsFunc(slices.Concat(p.Status.InitContainerStatuses, p.Status.ContainerStatuses), func(c corev1.ContainerStatus) bool {
		return c.Name == container && c.State.Running != nil
	})
}

// chosenPod returns a pod of the runtime, or of the component that the flags name.
func (n *namespace) chosenPod(ctx context.Context) (pod, error) {
	if n.component == "" {
		return n.runtimePod(ctx)
	}
	var known []string
	for _, c := range n.env.Spec.Components {
		known = append(known, c.Name)
	}
	if !slices.Contains(known, n.component) {
		return pod{}, fmt.Errorf("environment %s has no component %s; it has %s", n.env.Name, n.component, listOf(known))
	}
	return n.pod(ctx, labels.Set{names.LabelComponent: n.component})
}

func (n *namespace) runtimePod(ctx context.Context) (pod, error) {
	return n.pod(ctx, labels.Set{"app.kubernetes.io/instance": names.Release(n.tenant)})
}

func listOf(items []string) string { return cmp.Or(strings.Join(items, ", "), "none") }

func (n *namespace) pod(ctx context.Context, with labels.Set) (pod, error) {
	c, err := n.login(ctx)
	if err != nil {
		return pod{}, err
	}
	all, err := caller.List[corev1.Pod](ctx, c, caller.Ref{Resource: caller.Pods, Namespace: n.namespace(), Labels: with.String()})
	if err != nil {
		return pod{}, err
	}
	if len(all) == 0 {
		return pod{}, n.lacks("pod to enter")
	}
	p := best(all)
	if slices.ContainsFunc(p.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool { return c.State.Running != nil && c.ContainerID == "" }) {
		return pod{}, errSimulated
	}
	return pod{Pod: p, via: c}, nil
}

// best prefers a pod that stays, then one that belongs to no Job, then a ready one, then the newest.
func best(pods []corev1.Pod) corev1.Pod {
	rank := func(p corev1.Pod) int {
		switch owner := metav1.GetControllerOf(&p); {
		case p.DeletionTimestamp != nil:
			return 0
		case owner != nil && owner.Kind == "Job":
			return 1
		case !slices.ContainsFunc(p.Status.Conditions, func(c corev1.PodCondition) bool { return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue }):
			return 2
		default:
			return 3
		}
	}
	return slices.MaxFunc(pods, func(a, b corev1.Pod) int {
		return cmp.Or(rank(a)-rank(b), a.CreationTimestamp.Compare(b.CreationTimestamp.Time))
	})
}

func (n *namespace) containerOf(p pod) string {
	return cmp.Or(n.container, p.Annotations["kubectl.kubernetes.io/default-container"], p.Spec.Containers[0].Name)
}
