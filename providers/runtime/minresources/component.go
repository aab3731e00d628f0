package minresources

import (
	"errors"
	"fmt"
	"slices"

	"helm.sh/helm/v3/pkg/release"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/class"
	"github.com/steading-dev/steading/providers/internal/quantitycheck"
	"github.com/steading-dev/steading/providers/runtime/minresources/componenttotal"
)

// OfComponent computes a component's needs from its rendered objects.
func OfComponent(objects []*unstructured.Unstructured) (componenttotal.Component, error) {
	t := counter{least: map[string]int64{}}
	for _, add := range []func(*unstructured.Unstructured) error{t.scaler, t.add} {
		for _, o := range objects {
			if err := each(o, add); err != nil {
				return componenttotal.Component{}, fmt.Errorf("cannot determine the resource requirements of %s %s: %w", o.GetKind(), o.GetName(), err)
			}
		}
	}
	return t.Component, nil
}

// each calls f for each item of a List, or for the object itself.
func each(o *unstructured.Unstructured, f func(*unstructured.Unstructured) error) error {
	if o.GetKind() != "List" {
		return f(o)
	}
	return o.EachListItem(func(item runtime.Object) error {
		u, ok := item.(*unstructured.Unstructured)
		if !ok {
			return errors.New("the list contains an item that is not an object")
		}
		return each(u, f)
	})
}

// A counter accumulates the needs of objects.
type counter struct {
	componenttotal.Component
	// least maps "kind/name" to its autoscaler's minReplicas.
	least map[string]int64
}

// scaler records a HorizontalPodAutoscaler's minReplicas.
func (t *counter) scaler(o *unstructured.Unstructured) error {
	if o.GetKind() != "HorizontalPodAutoscaler" {
		return nil
	}
	return typed(o, func(s *autoscalingv1.HorizontalPodAutoscaler) error {
		t.least[s.Spec.ScaleTargetRef.Kind+"/"+s.Spec.ScaleTargetRef.Name] = int64(ptr.Deref(s.Spec.MinReplicas, 1))
		return nil
	})
}

// replicas returns a workload's replica count, raised to the minReplicas of its autoscaler. Zero stays zero, because an autoscaler ignores
// a workload with zero replicas.
func (t *counter) replicas(kind, name string, asked *int32) int64 {
	replicas := int64(ptr.Deref(asked, 1))
	if replicas > 0 {
		replicas = max(replicas, t.least[kind+"/"+name])
	}
	return replicas
}

// add adds the resource needs of an object to the counter. It skips kinds that charts may not create, since those are rejected at
// deployment.
func (t *counter) add(o *unstructured.Unstructured) error {
	switch o.GetKind() {
	case "PersistentVolumeClaim":
		return typed(o, func(c *corev1.PersistentVolumeClaim) error {
			t.claims(1, c.Spec)
			return nil
		})
	case "Deployment":
		return typed(o, t.deployment)
	case "StatefulSet":
		return typed(o, t.statefulSet)
	case "Job":
		return typed(o, func(j *batchv1.Job) error {
			return t.job(j.Spec, j.Annotations[release.HookAnnotation] != "")
		})
	case "CronJob":
		return typed(o, func(j *batchv1.CronJob) error {
			return t.job(j.Spec.JobTemplate.Spec, false)
		})
	}
	return nil
}

func typed[T any](o *unstructured.Unstructured, f func(*T) error) error {
	if err := quantitycheck.Check(o.Object); err != nil {
		return err
	}
	to := new(T)
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, to); err != nil {
		if at := quantitycheck.Invalid(o.Object); at != "" {
			return fmt.Errorf("%s is not a valid quantity: use digits and a unit, such as 500m or 2Gi", at)
		}
		return err
	}
	return f(to)
}

// deployment counts the replicas plus the rolling update's surge, without which the Deployment could never be upgraded.
func (t *counter) deployment(d *appsv1.Deployment) error {
	count := t.replicas("Deployment", d.Name, d.Spec.Replicas)
	if count > 0 && d.Spec.Strategy.Type != appsv1.RecreateDeploymentStrategyType {
		surge := intstr.FromString("25%")
		if r := d.Spec.Strategy.RollingUpdate; r != nil && r.MaxSurge != nil {
			surge = *r.MaxSurge
		}
		more, err := intstr.GetScaledValueFromIntOrPercent(&surge, int(count), true)
		if err != nil {
			return err
		}
		count += int64(more)
	}
	return t.pods(&t.Pods, componenttotal.Pods{Count: count}, d.Spec.Template.Spec)
}

func (t *counter) statefulSet(s *appsv1.StatefulSet) error {
	count := t.replicas("StatefulSet", s.Name, s.Spec.Replicas)
	for _, c := range s.Spec.VolumeClaimTemplates {
		t.claims(count, c.Spec)
	}
	return t.pods(&t.Pods, componenttotal.Pods{Count: count}, s.Spec.Template.Spec)
}

func (t *counter) job(j batchv1.JobSpec, hook bool) error {
	to := &t.Pods
	if hook {
		to = &t.Hooks
	}
	return t.pods(to, componenttotal.Pods{Count: int64(ptr.Deref(j.Parallelism, 1)), Job: true}, j.Template.Spec)
}

// pods completes p with the containers and resources of pod, and appends p to the given list.
func (t *counter) pods(to *[]componenttotal.Pods, p componenttotal.Pods, pod corev1.PodSpec) error {
	if p.Count < 0 {
		return fmt.Errorf("the workload requests %d pods", p.Count)
	}
	for _, c := range slices.Concat(pod.InitContainers, pod.Containers) {
		if err := checkLeast(c); err != nil {
			return err
		}
	}
	p.Overhead, p.Extended = amountsOf(pod.Overhead), extendedOf(pod)
	if pod.Resources != nil {
		p.Whole = amountsOf(pod.Resources.Limits)
	}
	for _, c := range pod.Containers {
		p.Containers = append(p.Containers, containerOf(c))
	}
	for _, c := range pod.InitContainers {
		sidecar := ptr.Deref(c.RestartPolicy, "") == corev1.ContainerRestartPolicyAlways
		p.Init = append(p.Init, componenttotal.Init{Container: containerOf(c), Sidecar: sidecar})
	}
	for _, v := range pod.Volumes {
		if v.Ephemeral != nil && v.Ephemeral.VolumeClaimTemplate != nil {
			t.claims(p.Count, v.Ephemeral.VolumeClaimTemplate.Spec)
		}
	}
	*to = append(*to, p)
	return nil
}

// extendedOf returns the peak amount of each extended resource that a pod needs, or nil. Init containers run before the main containers, so
// their amounts are not added up. Sidecars run concurrently with the main containers, so their amounts are.
func extendedOf(pod corev1.PodSpec) map[string]int64 {
	together, most := map[string]int64{}, map[string]int64{}
	for i, c := range slices.Concat(pod.InitContainers, pod.Containers) {
		stays := i >= len(pod.InitContainers) || c.RestartPolicy != nil
		for name, amount := range class.Extended(c.Resources) {
			most[name] = max(most[name], together[name]+amount)
			if stays {
				together[name] += amount
			}
		}
	}
	if len(most) == 0 {
		return nil
	}
	return most
}

// checkLeast rejects requests and limits below the minimum of the namespace's LimitRange.
func checkLeast(c corev1.Container) error {
	for _, list := range []corev1.ResourceList{c.Resources.Requests, c.Resources.Limits} {
		for _, least := range v1alpha1.LeastLimits().Amounts() {
			if q, named := list[corev1.ResourceName(least.Name)]; named && q.Cmp(least.Quantity) < 0 {
				return fmt.Errorf("container %s specifies %s of %s, but the minimum is %s: raise the value, or omit it to use the namespace's default",
					c.Name, q.String(), least.Name, least.Quantity.String())
			}
		}
	}
	return nil
}

// claims adds the storage of count identical PersistentVolumeClaims.
func (t *counter) claims(count int64, c corev1.PersistentVolumeClaimSpec) {
	storage := c.Resources.Requests.Storage().DeepCopy()
	storage.Mul(count)
	t.Storage.Add(storage)
}

func containerOf(c corev1.Container) componenttotal.Container {
	return componenttotal.Container{Limits: amountsOf(c.Resources.Limits), Requests: amountsOf(c.Resources.Requests)}
}

func amountsOf(l corev1.ResourceList) steading.Resources {
	return steading.Resources{CPU: l.Cpu().DeepCopy(), Memory: l.Memory().DeepCopy()}
}
