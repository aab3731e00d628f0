// Package minresources computes the minimum resources, or floor, of the runtime chart and of component charts.
package minresources

import (
	"encoding/json"
	"errors"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/stackpods"
)

// Release and Namespace are placeholder names for rendering a chart to compute its minimum resources.
const (
	Release   = "floor-devops"
	Namespace = "floor-floor"
)

// Values returns placeholder Helm values, as JSON, for computing a runtime chart's minimum resources. The values include the default
// runtime's pod, unless chart is empty. An empty chart means that the chart's templates build that pod themselves.
func Values(chart stackpods.Chart, docker bool) ([]byte, error) {
	const name, image = "floor", "floor:floor"
	built, err := stackpods.Build(stackpods.Input{Tenant: name, Environment: name, Image: image, Docker: docker, Chart: chart})
	if err != nil {
		return nil, err
	}
	return json.Marshal(map[string]any{
		"tenant": name, "environment": name, "version": name, "image": image, "docker": map[string]any{"enabled": docker}, "workloads": built.Workloads,
	})
}

// Sum adds up pod limits and volume requests as a ResourceQuota does. The only supported workload is a Deployment with the strategy
// Recreate, which the runtime chart uses. The extra pods of a rolling update are therefore never counted.
func Sum(objects []*unstructured.Unstructured) (steading.Resources, error) {
	var sum steading.Resources
	for _, o := range objects {
		need, err := objectNeeds(o)
		if err != nil {
			return steading.Resources{}, fmt.Errorf("cannot determine the resource requirements of %s %s: %w", o.GetKind(), o.GetName(), err)
		}
		sum = sum.Add(need)
	}
	return sum, nil
}

func objectNeeds(o *unstructured.Unstructured) (steading.Resources, error) {
	switch o.GetKind() {
	case "PersistentVolumeClaim":
		claim := &corev1.PersistentVolumeClaim{}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, claim); err != nil {
			return steading.Resources{}, err
		}
		return steading.Resources{Storage: *claim.Spec.Resources.Requests.Storage()}, nil
	case "Deployment":
		d := &appsv1.Deployment{}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, d); err != nil {
			return steading.Resources{}, err
		}
		return deploymentNeeds(d)
	case "Pod", "StatefulSet", "DaemonSet", "ReplicaSet", "Job", "CronJob":
		return steading.Resources{}, errors.New("only Deployments and PersistentVolumeClaims are supported")
	}
	return steading.Resources{}, nil
}

func deploymentNeeds(d *appsv1.Deployment) (steading.Resources, error) {
	if d.Spec.Strategy.Type != appsv1.RecreateDeploymentStrategyType {
		return steading.Resources{}, fmt.Errorf("the Deployment's strategy is %q, but only %q is supported", d.Spec.Strategy.Type, appsv1.RecreateDeploymentStrategyType)
	}
	pod, err := podNeeds(d.Spec.Template.Spec)
	if err != nil {
		return steading.Resources{}, err
	}
	sum := steading.Resources{}
	for range ptr.Deref(d.Spec.Replicas, 1) {
		sum = sum.Add(pod)
	}
	return sum, nil
}

func podNeeds(pod corev1.PodSpec) (steading.Resources, error) {
	var sum steading.Resources
	for _, c := range pod.Containers {
		limits, err := containerNeeds(c)
		if err != nil {
			return steading.Resources{}, err
		}
		sum = sum.Add(limits)
	}
	for _, c := range pod.InitContainers {
		if c.RestartPolicy != nil {
			return steading.Resources{}, fmt.Errorf("init container %s is a sidecar: only init containers that exit are supported", c.Name)
		}
		limits, err := containerNeeds(c)
		if err != nil {
			return steading.Resources{}, err
		}
		if limits.CPU.Cmp(sum.CPU) > 0 {
			sum.CPU = limits.CPU
		}
		if limits.Memory.Cmp(sum.Memory) > 0 {
			sum.Memory = limits.Memory
		}
	}
	return sum, nil
}

func containerNeeds(c corev1.Container) (steading.Resources, error) {
	limits := steading.Resources{CPU: *c.Resources.Limits.Cpu(), Memory: *c.Resources.Limits.Memory()}
	if limits.CPU.IsZero() || limits.Memory.IsZero() {
		return steading.Resources{}, fmt.Errorf("container %s has no limit for cpu or memory", c.Name)
	}
	return limits, nil
}
