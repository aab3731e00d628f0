package cache

import (
	"crypto/rand"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/forgejo/runnerobjects"
)

func (c Cache) selector() map[string]string {
	return map[string]string{names.LabelRunnerCache: c.Pool.Name}
}

func (c Cache) meta() metav1.ObjectMeta {
	labels := c.selector()
	labels[names.LabelPool] = c.Pool.Name
	return metav1.ObjectMeta{Namespace: c.Namespace, Name: names.RunnerCache(c.Pool.Name), Labels: labels}
}

func (c Cache) secretMeta() metav1.ObjectMeta {
	m := c.meta()
	m.Name = names.RunnerCacheCredentials(c.Pool.Name)
	return m
}

func (c Cache) secret(config v1alpha1.RunnerConfig) *corev1.Secret {
	return &corev1.Secret{ObjectMeta: c.secretMeta(), Type: corev1.SecretTypeOpaque, Immutable: new(true), Data: runnerobjects.CacheFiles(config, rand.Text())}
}

func (c Cache) volume(size resource.Quantity) *corev1.PersistentVolumeClaim {
	return &corev1.PersistentVolumeClaim{ObjectMeta: c.meta(), Spec: corev1.PersistentVolumeClaimSpec{
		AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
		Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: size}},
	}}
}

func (c Cache) service() *corev1.Service {
	return &corev1.Service{ObjectMeta: c.meta(), Spec: corev1.ServiceSpec{
		Selector: c.selector(),
		Ports:    []corev1.ServicePort{{Name: "http", Port: runnerobjects.CachePort}},
	}}
}

func (c Cache) deployment(pod corev1.PodSpec) *appsv1.Deployment {
	return &appsv1.Deployment{ObjectMeta: c.meta(), Spec: appsv1.DeploymentSpec{
		Selector: &metav1.LabelSelector{MatchLabels: c.selector()},
		Strategy: appsv1.DeploymentStrategy{Type: appsv1.RecreateDeploymentStrategyType},
		Template: corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: c.selector()}, Spec: pod},
	}}
}
