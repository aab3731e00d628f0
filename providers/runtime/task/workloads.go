package task

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
)

// A workload is a Deployment or a StatefulSet.
type workload struct {
	client.Object
	kind      string
	replicas  int32
	template  corev1.PodTemplateSpec
	templates []corev1.PersistentVolumeClaim
	// early is true if the workload has a pod that only waits for this restore. It then counts as having no replicas.
	early bool
	// These fields come from the workload's status.
	observed        int64
	existing, ready int32
}

type workloads []workload

func (e *external) workloads(ctx context.Context) (all workloads, _ error) {
	deployments, sets := &appsv1.DeploymentList{}, &appsv1.StatefulSetList{}
	err := e.list(ctx, deployments, sets)
	for _, d := range deployments.Items {
		if e.startsEarly(&d) {
			all = append(all, workload{Object: &d, kind: "Deployment", template: d.Spec.Template, early: true})
			continue
		}
		all = append(all, workload{
			Object: &d, kind: "Deployment", replicas: ptr.Deref(d.Spec.Replicas, 1), template: d.Spec.Template,
			observed: d.Status.ObservedGeneration, existing: d.Status.Replicas, ready: d.Status.AvailableReplicas,
		})
	}
	for _, s := range sets.Items {
		all = append(all, workload{
			Object: &s, kind: "StatefulSet", replicas: ptr.Deref(s.Spec.Replicas, 1), template: s.Spec.Template, templates: s.Spec.VolumeClaimTemplates,
			observed: s.Status.ObservedGeneration, existing: s.Status.Replicas, ready: s.Status.ReadyReplicas,
		})
	}
	return all, err
}

func (all workloads) where(matches func(workload) bool) workloads {
	return slices.DeleteFunc(slices.Clone(all), func(w workload) bool { return !matches(w) })
}

func (w workload) ref() string { return w.kind + "/" + w.GetName() }

// service returns the name of the service that the workload runs, or "" for other workloads.
func (w workload) service() string { return w.GetLabels()[names.LabelService] }

func (w workload) isService() bool { return w.service() != "" }

// settled reports whether the workload has exactly its desired replicas, and all are ready. It also checks the running pods, because the
// workload's status does not count terminating pods.
func (w workload) settled(running []corev1.Pod) bool {
	return w.early || w.observed >= w.GetGeneration() && w.existing == w.replicas && w.ready == w.replicas &&
		(w.replicas > 0 || !slices.ContainsFunc(running, w.owns))
}

func (w workload) owns(pod corev1.Pod) bool {
	kind, name := w.kind, w.GetName()
	if kind == "Deployment" {
		kind, name = "ReplicaSet", name+"-"+pod.Labels[appsv1.DefaultDeploymentUniqueLabelKey]
	}
	owner := metav1.GetControllerOf(&pod)
	return owner != nil && owner.Kind == kind && owner.Name == name
}

// volumeOf returns the name of the pod volume that uses the named PersistentVolumeClaim, or "".
func (w workload) volumeOf(claim string) string {
	for _, v := range w.template.Spec.Volumes {
		if v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == claim {
			return v.Name
		}
	}
	for _, t := range w.templates {
		if ordinal, ok := strings.CutPrefix(claim, w.claimOf(t, "")); ok && strings.Trim(ordinal, "0123456789") == "" {
			return t.Name
		}
	}
	return ""
}

// ofFurtherReplica reports whether the named PersistentVolumeClaim belongs to a replica other than replica 0.
func (w workload) ofFurtherReplica(claim string) bool {
	return slices.ContainsFunc(w.templates, func(t corev1.PersistentVolumeClaim) bool {
		return t.Name == w.volumeOf(claim) && claim != w.claimOf(t, "0")
	})
}

// claimOf returns the name of the PersistentVolumeClaim that a StatefulSet creates from a template.
func (w workload) claimOf(template corev1.PersistentVolumeClaim, ordinal string) string {
	return template.Name + "-" + w.GetName() + "-" + ordinal
}

// container returns the container with the given name, or the first container if name is empty.
func (w workload) container(name string) (corev1.Container, error) {
	for _, c := range w.template.Spec.Containers {
		if name == "" || c.Name == name {
			return *c.DeepCopy(), nil
		}
	}
	return corev1.Container{}, errors.Errorf("%s has no container %s", w.ref(), name)
}

// losesVolumes reports whether Kubernetes deletes the workload's volumes when it is scaled down.
func (w workload) losesVolumes() bool {
	s, ok := w.Object.(*appsv1.StatefulSet)
	return ok && len(w.templates) > 0 && s.Spec.PersistentVolumeClaimRetentionPolicy != nil &&
		s.Spec.PersistentVolumeClaimRetentionPolicy.WhenScaled == appsv1.DeletePersistentVolumeClaimRetentionPolicyType
}

// componentOf returns an object's component label, or the runtime's name if the object has no such label.
func componentOf(obj client.Object) string {
	return cmp.Or(obj.GetLabels()[names.LabelComponent], names.RuntimeContainer)
}

// runningPods returns the namespace's pods that have not terminated.
func (e *external) runningPods(ctx context.Context) ([]corev1.Pod, error) {
	l := &corev1.PodList{}
	err := e.list(ctx, l)
	return slices.DeleteFunc(l.Items, ended), err
}

func ended(pod corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
}
