package enter

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/internal/podlog"
	"github.com/steading-dev/steading/kubectl/client"
)

var errSimulated = errors.New("this cluster only simulates pods, so there is nothing to enter: " +
	"run make down and make up NODE=containerd; there, create environments with --on platform, since edge is always simulated")

// A pod comes with the login that found it.
type pod struct {
	corev1.Pod
	via *client.Client
	// session marks the connections to the agent, so that they are closed when that session ends. It may be empty.
	session string
}

func (p pod) path(subresource string) string {
	return client.Ref{Resource: client.Pods, Namespace: p.Namespace, Name: p.Name}.Path() + "/" + subresource
}

func (p pod) runs(container string) bool {
	return slices.ContainsFunc(slices.Concat(p.Status.InitContainerStatuses, p.Status.ContainerStatuses), func(c corev1.ContainerStatus) bool {
		return c.Name == container && c.State.Running != nil
	})
}

// chosenPod returns a pod of the runtime, or of the service or component that the command names.
func (n *namespace) chosenPod(ctx context.Context) (pod, error) {
	if n.component == "" {
		s, err := n.chosenService()
		if err != nil {
			return pod{}, err
		}
		return n.servicePod(ctx, s.Name)
	}
	var known []string
	for _, c := range n.env.Spec.Components {
		known = append(known, c.Name)
	}
	if !slices.Contains(known, n.component) {
		return pod{}, fmt.Errorf("environment %s has no component %s; it has %s", n.env.Name, n.component, listOf(known))
	}
	return n.pod(ctx, podlog.ComponentSelector(n.component))
}

// servicePod returns a pod of a service, or of the runtime.
func (n *namespace) servicePod(ctx context.Context, service string) (pod, error) {
	return n.pod(ctx, podlog.ServiceSelector(n.env, service))
}

// agentPod returns a pod whose agent can carry connections: the runtime's, or else that of a service which lasts.
func (n *namespace) agentPod(ctx context.Context) (pod, error) {
	for _, s := range n.env.Spec.Services {
		if n.env.Spec.ServicesAlone() && !s.Once && (n.service == "" || n.service == s.Name) {
			return n.servicePod(ctx, s.Name)
		}
	}
	return n.servicePod(ctx, "")
}

func listOf(items []string) string { return cmp.Or(strings.Join(items, ", "), "none") }

func (n *namespace) pod(ctx context.Context, selector string) (pod, error) {
	c, err := n.login(ctx)
	if err != nil {
		return pod{}, err
	}
	all, err := client.List[corev1.Pod](ctx, c, client.Ref{Resource: client.Pods, Namespace: n.namespace(), Labels: selector})
	if err != nil {
		return pod{}, err
	}
	if len(all) == 0 {
		return pod{}, n.lacks("pod to enter")
	}
	p := podlog.Best(all)
	if podlog.IsSimulated(&p) {
		return pod{Pod: p, via: c}, errSimulated
	}
	return pod{Pod: p, via: c}, nil
}

func (n *namespace) containerOf(p pod) string {
	return cmp.Or(n.container, podlog.MainContainer(n.env, &p.Pod))
}
