// Package stoporder stops the containers of a stack in the reverse of their start order, as docker compose does. An application can then
// still write to its database while it shuts down. Containers that do not depend on each other stop concurrently. The
// package also stops containers with another timeout than the grace period of their pods.
package stoporder

import (
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"golang.org/x/sync/errgroup"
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
	// maxConcurrent limits how many containers are being stopped with a timeout at once.
	maxConcurrent = 8
)

// A Stack holds what is needed to stop the runtime and the services of a Release in order.
type Stack struct {
	Release v1alpha1.ReleaseParameters
	// Cache is used to read the pods.
	Cache client.Reader
	// Deployer scales the Deployments.
	Deployer client.Client
	// Provider deletes the ReplicaSets and the pods for a stop with a timeout. The deployer must not have that permission: a chart could
	// grant it to a pod, and a pod that is deleted by force keeps running outside the quota.
	Provider client.Client
	// Log reports a stop timeout that could not be applied.
	Log logging.Logger
}

// Required reports whether a Release's containers have to stop in order, or with a timeout.
func Required(p v1alpha1.ReleaseParameters) bool {
	return isOrdered(p) || p.StopTimeout != nil && len(stopped(p)) > 0
}

func isOrdered(p v1alpha1.ReleaseParameters) bool {
	all := p.Workspace.Containers()
	return p.Power == steading.PowerStopped && slices.ContainsFunc(all, func(c steading.Container) bool { return isNeeded(c, all, all) })
}

// stopped returns the containers that must have no pod.
func stopped(p v1alpha1.ReleaseParameters) []steading.Container {
	return slices.DeleteFunc(p.Workspace.Containers(), func(c steading.Container) bool { return !IsStopped(p, c) })
}

// IsStopped reports whether a container of a Release must have no pod.
func IsStopped(p v1alpha1.ReleaseParameters, c steading.Container) bool {
	return p.Power == steading.PowerStopped || p.Restarts != nil && slices.Contains(p.Restarts.Stopped, c.Name)
}

// Stop stops the containers that a plain update of the Deployments would stop too early, or with the wrong timeout. The caller then stops
// the remaining containers.
func (s Stack) Stop(ctx context.Context) error {
	begun := map[string]bool{}
	if isOrdered(s.Release) {
		if err := s.stopDependents(ctx, begun); err != nil {
			return err
		}
	}
	if s.Release.StopTimeout == nil {
		return nil
	}
	return s.begin(ctx, stopped(s.Release), begun)
}

// stopDependents stops the containers that depend on other containers, and returns once no running container depends on another.
func (s Stack) stopDependents(ctx context.Context, begun map[string]bool) error {
	all := s.Release.Workspace.Containers()
	for deadline := time.Now().Add(Timeout); time.Now().Before(deadline); {
		running, err := s.running(ctx, all)
		if err != nil {
			return err
		}
		free := slices.DeleteFunc(slices.Clone(running), func(c steading.Container) bool { return isNeeded(c, running, all) })
		if len(free) == len(running) {
			return nil
		}
		if err := s.begin(ctx, free, begun); err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(tick):
		}
	}
	return nil
}

// begin begins the stop of each container that is not in begun, and adds it there.
func (s Stack) begin(ctx context.Context, containers []steading.Container, begun map[string]bool) error {
	var timed errgroup.Group
	timed.SetLimit(maxConcurrent)
	for _, c := range containers {
		if begun[c.Name] {
			continue
		}
		begun[c.Name] = true
		if s.Release.StopTimeout != nil {
			timed.Go(func() error { return s.stopWithTimeout(ctx, c) })
		} else if err := s.scaleDown(ctx, c); err != nil {
			return err
		}
	}
	return timed.Wait()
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
	pods, err := s.pods(ctx)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(slices.Clone(all), func(c steading.Container) bool {
		return !slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return runs(c, pod) })
	}), nil
}

func (s Stack) pods(ctx context.Context) ([]corev1.Pod, error) {
	pods := &corev1.PodList{}
	err := s.Cache.List(ctx, pods, client.InNamespace(s.Release.Namespace), client.MatchingLabels{"app.kubernetes.io/instance": s.Release.ReleaseName})
	return pods.Items, errors.Wrapf(err, "cannot list the pods in namespace %s", s.Release.Namespace)
}

// IsPodOf reports whether a pod of a Release belongs to a container.
func IsPodOf(c steading.Container, pod corev1.Pod) bool {
	service := pod.Labels[names.LabelService]
	return service == c.Name || service == "" && c.IsRuntime()
}

func runs(c steading.Container, pod corev1.Pod) bool {
	overdue := pod.DeletionTimestamp != nil && time.Since(pod.DeletionTimestamp.Time) > margin
	return IsPodOf(c, pod) && !overdue && slices.ContainsFunc(pod.Status.ContainerStatuses, func(st corev1.ContainerStatus) bool { return st.State.Running != nil })
}

// deployment returns a container's Deployment, with only its name and namespace set.
func (s Stack) deployment(c steading.Container) *appsv1.Deployment {
	return &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: s.Release.Namespace, Name: DeploymentName(s.Release, c)}}
}

// DeploymentName returns the name of a container's Deployment.
func DeploymentName(p v1alpha1.ReleaseParameters, c steading.Container) string {
	if c.IsRuntime() {
		return p.ReleaseName
	}
	return names.ServiceWorkload(p.Identity.Tenant, c.Name)
}

func (s Stack) scaleDown(ctx context.Context, c steading.Container) error {
	d := s.deployment(c)
	err := s.Deployer.Patch(ctx, d, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"replicas":0}}`)))
	return errors.Wrapf(client.IgnoreNotFound(err), "cannot stop Deployment %s", d.Name)
}
