package boundary

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	amounts "k8s.io/component-helpers/resource"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/quotaerror"
	"github.com/steading-dev/steading/providers/internal/class"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/podsecurity"
	"github.com/steading-dev/steading/providers/runtime/task"
)

// The provider may not create pods, not even in a dry run. It therefore detects injected containers by inspecting the pods of the runtime
// and the services, and by parsing the quota errors for those pods and for a Task step's pod.

const (
	reasonSidecars event.Reason = "SidecarsInjected"
	labelInstance  string       = "app.kubernetes.io/instance"
)

// mostForSidecars returns the maximum additional namespace quota for the sidecars of one pod. This additional quota does not count against
// the Tenant's quota. For comparison, Istio's proxy has limits of 2 CPUs and 1Gi.
func mostForSidecars() steading.Resources { return *steading.MustResources("4", "4Gi", "0") }

// ownContainers are the containers that Steading itself may run in a started pod of the runtime or of a service.
var ownContainers = []string{names.RuntimeContainer, names.ServiceContainer, names.LinkContainer, names.SyncContainer, "docker"}

// showsSidecars maps a pod or a ReplicaSet to its Boundary if its status suggests an injected container.
func showsSidecars(_ string, obj client.Object) []reconcile.Request {
	pod, isPod := obj.(*corev1.Pod)
	rs, isReplicaSet := obj.(*appsv1.ReplicaSet)
	if isOwn(obj) && (isPod && len(injectedContainers(*pod)) > 0 || isReplicaSet && refusalOf(*rs) != "") {
		return framework.Requests(obj.GetNamespace())
	}
	return nil
}

// isOwn reports whether a pod or a ReplicaSet belongs to the runtime or a service.
func isOwn(obj client.Object) bool {
	tenant, _, _ := strings.Cut(obj.GetNamespace(), "-") // The namespace is <tenant>-<environment>, and tenant names have no hyphen.
	return obj.GetLabels()[labelInstance] == names.Release(tenant)
}

// injectedContainers returns the names of the pod's containers that Steading did not define. It reads the status, because cached pods have
// no spec.
func injectedContainers(pod corev1.Pod) []string {
	var all []string
	for _, c := range pod.Status.InitContainerStatuses {
		if c.State.Running != nil && pod.Status.Phase == corev1.PodRunning {
			all = append(all, c.Name)
		}
	}
	for _, c := range pod.Status.ContainerStatuses {
		all = append(all, c.Name)
	}
	return slices.DeleteFunc(all, func(name string) bool { return slices.Contains(ownContainers, name) })
}

func refusalOf(rs appsv1.ReplicaSet) string {
	for _, c := range rs.Status.Conditions {
		if c.Type == appsv1.ReplicaSetReplicaFailure && c.Status == corev1.ConditionTrue && quotaerror.ExcessOf(names.Quota, c.Message) != nil {
			return c.Message
		}
	}
	return ""
}

// observeSidecars records the containers that the cluster injects into each pod, and their resource limits. On failure it retains the
// previous result, so that reconciling the namespace is not delayed.
func (e *external) observeSidecars(ctx context.Context, mg *v1alpha1.Boundary) {
	p, known := mg.Spec.ForProvider, mg.Status.Sidecars
	found, err := e.findSidecars(ctx, p, ptr.Deref(known, v1alpha1.Sidecars{}))
	if err != nil {
		e.o.Log.Debug("Cannot determine the injected sidecars", "boundary", mg.Name, "error", err)
		found = ptr.Deref(known, v1alpha1.Sidecars{})
	}
	mg.Status.Sidecars, e.sidecars = nil, limitsOf(found).Min(mostForSidecars())
	if found.CPU.IsZero() && found.Memory.IsZero() && len(found.Containers) == 0 {
		return
	}
	mg.Status.Sidecars, e.pods = &found, e.countPods(ctx, p)
	if known == nil || !slices.Equal(known.Containers, found.Containers) || !limitsOf(*known).Equal(limitsOf(found)) {
		e.o.Claims.Event(ctx, framework.EnvironmentClaim(p.Claim), sidecarEvent(found))
	}
}

// findSidecars returns the known sidecars plus any new ones, or none once pods start without sidecars. It makes API requests only if the
// cached objects suggest new sidecars.
func (e *external) findSidecars(ctx context.Context, p v1alpha1.BoundaryParameters, known v1alpha1.Sidecars) (v1alpha1.Sidecars, error) {
	running, sets, err := ownPods(ctx, e.cache, p)
	if err != nil {
		return known, err
	}
	step := task.Limits()
	grow(&known, injectedFromQuotaError(e.taskMessage, corev1.PodSpec{Containers: []corev1.Container{{Resources: corev1.ResourceRequirements{Limits: step}}}}, p.Class))
	refused := slices.ContainsFunc(sets, func(rs appsv1.ReplicaSet) bool { return refusalOf(rs) != "" })
	var seen []string
	started := len(running) > 0
	for _, pod := range running {
		seen, started = append(seen, injectedContainers(pod)...), started && pod.Status.Phase == corev1.PodRunning
	}
	switch {
	case refused, slices.ContainsFunc(seen, func(name string) bool { return !slices.Contains(known.Containers, name) }):
		return known, e.measureSidecars(ctx, p, &known)
	case started && len(seen) == 0 && !e.hasTask:
		return v1alpha1.Sidecars{}, nil
	default:
		return known, nil
	}
}

// measureSidecars adds the injected containers and their limits to the given Sidecars. It finds them by comparing pods and quota errors
// with the template of their ReplicaSet. A chart cannot fake a difference, because charts can neither write ReplicaSets nor create pods.
func (e *external) measureSidecars(ctx context.Context, p v1alpha1.BoundaryParameters, into *v1alpha1.Sidecars) error {
	running, sets, err := ownPods(ctx, e.client, p)
	for _, rs := range sets {
		template := rs.Spec.Template.Spec
		grow(into, injectedFromQuotaError(refusalOf(rs), template, p.Class))
		for _, pod := range running {
			if added := podsecurity.Injected(pod.Spec, template); len(added) > 0 && metav1.IsControlledBy(&pod, &rs) {
				grow(into, excess(podLimits(pod.Spec), podLimits(template)))
				into.Containers = slices.Compact(slices.Sorted(slices.Values(slices.Concat(into.Containers, added))))
			}
		}
	}
	return err
}

func ownPods(ctx context.Context, from client.Reader, p v1alpha1.BoundaryParameters) ([]corev1.Pod, []appsv1.ReplicaSet, error) {
	running, sets := &corev1.PodList{}, &appsv1.ReplicaSetList{}
	for _, l := range []client.ObjectList{running, sets} {
		if err := from.List(ctx, l, client.InNamespace(p.Namespace), client.MatchingLabels{labelInstance: names.Release(p.Identity.Tenant)}); err != nil {
			return nil, nil, errors.Wrap(err, "cannot list the environment's pods")
		}
	}
	return running.Items, sets.Items, nil
}

// injectedFromQuotaError returns the resources that a pod rejected by the quota requested beyond its template. It returns zero for any
// other message.
func injectedFromQuotaError(refusal string, template corev1.PodSpec, c *v1alpha1.GrantedClass) steading.Resources {
	over := quotaerror.ExcessOf(names.Quota, refusal)
	if over == nil {
		return steading.Resources{}
	}
	// The error lists only the limits that exceed the quota. A missing or unparsable amount counts as zero.
	var asked steading.Resources
	asked.CPU, _ = resource.ParseQuantity(over.Requested[corev1.ResourceLimitsCPU])
	asked.Memory, _ = resource.ParseQuantity(over.Requested[corev1.ResourceLimitsMemory])
	return excess(asked, podLimits(template).Add(class.Overhead(c)))
}

func podLimits(spec corev1.PodSpec) steading.Resources {
	limits := amounts.PodLimits(&corev1.Pod{Spec: spec}, amounts.PodResourcesOptions{ExcludeOverhead: true})
	return steading.Resources{CPU: *limits.Cpu(), Memory: *limits.Memory()}
}

// excess returns the CPU and memory of the first argument minus those of the second. The result may be negative.
func excess(have, own steading.Resources) steading.Resources {
	more := *have.DeepCopy()
	more.CPU.Sub(own.CPU)
	more.Memory.Sub(own.Memory)
	return more
}

func limitsOf(s v1alpha1.Sidecars) steading.Resources {
	return steading.Resources{CPU: s.CPU, Memory: s.Memory}
}

func grow(s *v1alpha1.Sidecars, to steading.Resources) {
	most := limitsOf(*s).Max(to)
	s.CPU, s.Memory = most.CPU, most.Memory
}

// countPods returns how many pods get additional quota for sidecars. Stopped workloads count, so that a start does not wait for the quota.
func (e *external) countPods(ctx context.Context, p v1alpha1.BoundaryParameters) int64 {
	deployments, statefulSets := &appsv1.DeploymentList{}, &appsv1.StatefulSetList{}
	for _, l := range []client.ObjectList{deployments, statefulSets} {
		_ = e.cache.List(ctx, l, client.InNamespace(p.Namespace)) // Ignore the error: if the count is too low, a rejected pod enqueues the Boundary.
	}
	count := int64(1) // Allow for a hook's pod, or the extra pod of a rolling update.
	for _, d := range deployments.Items {
		count += int64(max(1, ptr.Deref(d.Spec.Replicas, 1)))
	}
	for _, s := range statefulSets.Items {
		count += int64(max(1, ptr.Deref(s.Spec.Replicas, 1)))
	}
	return min(count, mostPods(p))
}

func sidecarEvent(s v1alpha1.Sidecars) event.Event {
	what := "a container"
	if len(s.Containers) > 0 {
		what = "container " + strings.Join(s.Containers, " and ")
	}
	text := fmt.Sprintf("the cluster adds %s to each pod, with %s CPU and %s memory", what, &s.CPU, &s.Memory)
	if most := mostForSidecars(); !limitsOf(s).Max(most).Equal(most) {
		return event.Warning(reasonSidecars, errors.Errorf("%s; the quota allows only %s CPU and %s memory for sidecars, so ask the operator to lower the sidecar limits", text, &most.CPU, &most.Memory))
	}
	return event.Normal(reasonSidecars, text+"; the quota allows these resources in addition to the environment's size")
}
