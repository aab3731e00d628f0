// Package stoporder stops the containers of a stack in the reverse of their start order, as docker compose does. An application can then
// still write to its database while it shuts down. Containers that do not depend on each other stop concurrently.
package stoporder

import (
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

const (
	// Timeout limits the whole ordered stop. Containers that are still running afterwards are stopped all at once.
	Timeout = 2 * time.Minute
	// margin is how long a pod may exceed its grace period before its node is considered lost.
	margin = 5 * time.Second
	// tick is the pause between two reads of the cache.
	tick = 50 * time.Millisecond
)

// A Stack holds what is needed to stop the runtime and the services of a Release in order.
type Stack struct {
	Release v1alpha1.ReleaseParameters
	// Cache is used to read the pods.
	Cache client.Reader
	// Deployer scales the Deployments.
	Deployer client.Writer
}

// Required reports whether any of a Release's containers has to stop before another.
func Required(p v1alpha1.ReleaseParameters) bool {
	all := p.Workspace.Containers()
	return p.Power == steading.PowerStopped && slices.ContainsFunc(all, func(c steading.Container) bool { return isNeeded(c, all, all) })
}

// StopDependents scales down the containers that depend on other containers, and returns once no running container depends on another. The
// caller then stops the remaining containers.
func (s Stack) StopDependents(ctx context.Context) error {
	all, scaled := s.Release.Workspace.Containers(), map[string]bool{}
	for deadline := time.Now().Add(Timeout); time.Now().Before(deadline); {
		running, err := s.running(ctx, all)
		if err != nil {
			return err
		}
		free := slices.DeleteFunc(slices.Clone(running), func(c steading.Container) bool { return isNeeded(c, running, all) })
		if len(free) == len(running) {
			return nil
		}
		for _, c := range free {
			if scaled[c.Name] {
				continue
			}
			if err := s.scaleDown(ctx, c); err != nil {
				return err
			}
			scaled[c.Name] = true
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(tick):
		}
	}
	return nil
}

// isNeeded reports whether one of the running containers depends on c, directly or transitively. A one-off service has already finished, so
// it counts neither as a dependent nor as a dependency.
func isNeeded(c steading.Container, running, all []steading.Container) bool {
	return !c.Once && slices.ContainsFunc(running, func(other steading.Container) bool {
		return !other.Once && other.Name != c.Name && dependenciesOf(other, all)[c.Name]
	})
}

func dependenciesOf(c steading.Container, all []steading.Container) map[string]bool {
	found := map[string]bool{}
	for next := slices.Clone(c.DependsOn); len(next) > 0; next = next[1:] {
		name := next[0].Service
		if i := slices.IndexFunc(all, func(o steading.Container) bool { return o.Name == name }); i >= 0 && !found[name] {
			found[name] = true
			next = append(next, all[i].DependsOn...)
		}
	}
	return found
}

// running returns the containers whose processes have not exited. It does not wait for the removal of their pods, which takes the kubelet
// another second or two.
func (s Stack) running(ctx context.Context, all []steading.Container) ([]steading.Container, error) {
	pods := &corev1.PodList{}
	err := s.Cache.List(ctx, pods, client.InNamespace(s.Release.Namespace), client.MatchingLabels{"app.kubernetes.io/instance": s.Release.ReleaseName})
	if err != nil {
		return nil, errors.Wrapf(err, "cannot list the pods in namespace %s", s.Release.Namespace)
	}
	return slices.DeleteFunc(slices.Clone(all), func(c steading.Container) bool {
		return !slices.ContainsFunc(pods.Items, func(pod corev1.Pod) bool { return runs(c, pod) })
	}), nil
}

func runs(c steading.Container, pod corev1.Pod) bool {
	service := pod.Labels[names.LabelService]
	own := service == c.Name || service == "" && c.IsRuntime()
	overdue := pod.DeletionTimestamp != nil && time.Since(pod.DeletionTimestamp.Time) > margin
	return own && !overdue && slices.ContainsFunc(pod.Status.ContainerStatuses, func(st corev1.ContainerStatus) bool { return st.State.Running != nil })
}

func (s Stack) scaleDown(ctx context.Context, c steading.Container) error {
	d := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: s.Release.Namespace, Name: names.ServiceWorkload(s.Release.Identity.Tenant, c.Name)}}
	if c.IsRuntime() {
		d.Name = s.Release.ReleaseName
	}
	err := s.Deployer.Patch(ctx, d, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"replicas":0}}`)))
	return errors.Wrapf(client.IgnoreNotFound(err), "cannot stop Deployment %s", d.Name)
}
