package rollout

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"golang.org/x/sync/errgroup"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// ReleaseNameAnnotation is the annotation in which Helm records the release that owns an object.
const ReleaseNameAnnotation = "meta.helm.sh/release-name"

// Workloads holds a release's observed workloads.
type Workloads struct {
	deployments  []appsv1.Deployment
	statefulSets []appsv1.StatefulSet
	replicaSets  []appsv1.ReplicaSet
	pods         []corev1.Pod
	runtime      steading.Service
	// check is the runtime's ready check, or nil.
	check *steading.ReadyCheck
	// services holds the services of the release.
	services []steading.Service
	// stopped lists the services that are stopped individually while the others run.
	stopped []string
	// early lists the services whose pods wait for a restore, and which therefore count as stopped.
	early []string
	// setup is the sum of the timeouts of the runtime's setup steps.
	setup time.Duration
	// ChangeBegan is when the request was first deployed, by the cluster's clock. If it is zero, all pods count as new.
	ChangeBegan time.Time
	// FollowsStop is true if the environment was stopped before that request.
	FollowsStop bool
	// Volumes holds the volumes by their names in spec.volumes, and the home as "". It is needed only for [Workloads.CrashingPods].
	Volumes map[string]Volume
	// Patience is how long a pod may be unschedulable. Zero means [DefaultSchedulingTimeout].
	Patience time.Duration
	// NoNode, if set, replaces the scheduler's message for an unschedulable pod.
	NoNode string
}

// Read lists the workloads of a release, which is known to have at least the expected number. It also lists their pods, but only if the
// rollout is unfinished, the release is being stopped, or the release has a workspace.
func Read(ctx context.Context, r client.Reader, p v1alpha1.ReleaseParameters, power steading.Power, expected int) (Workloads, error) {
	var (
		deployments  appsv1.DeploymentList
		statefulSets appsv1.StatefulSetList
		replicaSets  appsv1.ReplicaSetList
		pods         corev1.PodList
	)
	if err := List(ctx, r, p, &deployments); err != nil {
		return Workloads{}, err
	}
	w := newWorkloads(p, deployments.Items)
	if p.StartsEarly {
		w.early = stopEarlyPods(w.deployments)
	}
	if p.Component != nil || len(w.deployments) < expected { // Only a custom runtime chart can have StatefulSets.
		if err := List(ctx, r, p, &statefulSets); err != nil {
			return Workloads{}, err
		}
	}
	for _, s := range statefulSets.Items {
		if s.Annotations[ReleaseNameAnnotation] == p.ReleaseName {
			w.statefulSets = append(w.statefulSets, s)
		}
	}
	if waiting, err := w.waiting(); err != nil || waiting == "" && power != steading.PowerStopped && p.Workspace == nil {
		return w, err
	}
	if err := List(ctx, r, p, &replicaSets, &pods); err != nil {
		return Workloads{}, err
	}
	return w.withPods(p, replicaSets.Items, pods.Items), nil
}

// ReadContainers lists the Deployments and pods of a workspace's containers concurrently. The pods may therefore be older than the status
// of the Deployments, so the result cannot show that a rollout has finished.
func ReadContainers(ctx context.Context, r client.Reader, p v1alpha1.ReleaseParameters) (Workloads, error) {
	var (
		deployments appsv1.DeploymentList
		replicaSets appsv1.ReplicaSetList
		pods        corev1.PodList
		reads       errgroup.Group
	)
	for _, l := range []client.ObjectList{&deployments, &replicaSets, &pods} {
		reads.Go(func() error { return List(ctx, r, p, l) })
	}
	if err := reads.Wait(); err != nil {
		return Workloads{}, err
	}
	return newWorkloads(p, deployments.Items).withPods(p, replicaSets.Items, pods.Items), nil
}

// newWorkloads returns the Workloads with those of an environment's Deployments that belong to a release.
func newWorkloads(p v1alpha1.ReleaseParameters, deployments []appsv1.Deployment) Workloads {
	w := Workloads{services: p.Workspace.GetStack().Services}
	if p.Restarts != nil {
		w.stopped = p.Restarts.Stopped
	}
	if p.Workspace != nil && p.Workspace.Runtime != nil {
		w.runtime = p.Workspace.Runtime.Container().Service
		w.check = w.runtime.Check()
		w.setup = setupTime(w.runtime)
	}
	for _, d := range deployments {
		if d.Annotations[ReleaseNameAnnotation] == p.ReleaseName {
			w.deployments = append(w.deployments, d)
		}
	}
	return w
}

// withPods adds those of an environment's ReplicaSets and pods that belong to the workloads.
func (w Workloads) withPods(p v1alpha1.ReleaseParameters, replicaSets []appsv1.ReplicaSet, pods []corev1.Pod) Workloads {
	for i := range replicaSets {
		if rs := &replicaSets[i]; controllerOf(rs, w.deployments) != nil {
			w.replicaSets = append(w.replicaSets, *rs)
		}
	}
	for i := range pods {
		if pod := &pods[i]; w.owns(pod) && !w.awaitsData(pod) || detached(pod, p) {
			w.pods = append(w.pods, *pod)
		}
	}
	slices.SortFunc(w.pods, func(a, b corev1.Pod) int { return strings.Compare(a.Name, b.Name) })
	return w
}

// List fills the lists with the objects of a Release's environment.
func List(ctx context.Context, r client.Reader, p v1alpha1.ReleaseParameters, lists ...client.ObjectList) error {
	for _, l := range lists {
		if err := r.List(ctx, l, client.InNamespace(p.Namespace), client.MatchingLabels{names.LabelEnvironment: p.Identity.Environment}); err != nil {
			return errors.Wrapf(err, "cannot list the workloads in namespace %s", p.Namespace)
		}
	}
	return nil
}

func (w Workloads) owns(pod *corev1.Pod) bool {
	return controllerOf(pod, w.replicaSets) != nil || controllerOf(pod, w.statefulSets) != nil
}

// detached reports whether a pod was taken from its ReplicaSet to be stopped with a timeout.
func detached(pod *corev1.Pod, p v1alpha1.ReleaseParameters) bool {
	return p.StopTimeout != nil && metav1.GetControllerOf(pod) == nil && pod.Labels["app.kubernetes.io/instance"] == p.ReleaseName
}
