// Package earlystart lets the pods of a clone's services start during its restore, so that the volumes are provisioned, and the pods are
// scheduled and started, while the data is loaded. Each pod waits in the init container that prepares its volumes, before it reads or writes
// any file. The restore still runs in pods of its own, so a service's pod never gets a backup's URLs.
//
// The first revision of the Helm release is stopped, but has waiting pods: [Begin]. The Release and the Task treat their Deployments as
// having no replicas. The revision that starts the environment has the same pod templates, and adds a key to each service's Secret, which
// ends the wait: [Continue]. A Task that cannot proceed while the pods wait reverts to an ordinary stop: [Cancel].
package earlystart

import (
	"context"
	"path"
	"slices"

	"golang.org/x/sync/errgroup"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/agent/service"
)

const (
	// annotationEarly marks a pod template that has the wait.
	annotationEarly = "steading.dev/early-start"
	// annotationAwaitsData marks a Deployment whose pod must not end the wait yet.
	annotationAwaitsData = "steading.dev/awaits-data"
	// restored is the name of the Secret's key, and of the volume that has the key.
	restored = "restored"
	// execsAtOnce limits the concurrent execs of [EndWait].
	execsAtOnce = 8
)

// Begin gives the Deployment of a stopped service a pod that waits for the restore. secret is the name of the service's Secret.
func Begin(d *appsv1.Deployment, secret string) {
	addWait(&d.Spec.Template, secret)
	d.Annotations[annotationAwaitsData] = "true"
	d.Spec.Replicas = new(int32(1))
}

// Continue keeps the pod of [Begin], and adds the key that ends its wait to the Secret's data. A pod that replaces it does not wait.
func Continue(d *appsv1.Deployment, secret string, data map[string][]byte) {
	addWait(&d.Spec.Template, secret)
	data[restored] = []byte("true")
}

// Cancel reverts [Begin].
func Cancel(d *appsv1.Deployment) {
	t := &d.Spec.Template
	if c := preparing(&t.Spec); c != nil && slices.Index(c.Command, service.AwaitDataCommand) == 1 {
		c.Command = c.Command[2:]
		c.VolumeMounts = slices.DeleteFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.Name == restored })
	}
	t.Spec.Volumes = slices.DeleteFunc(t.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == restored })
	delete(t.Annotations, annotationEarly)
	delete(d.Annotations, annotationAwaitsData)
	d.Spec.Replicas = new(int32(0))
}

// AwaitsData reports whether a Deployment is in the state of [Begin]. It does not read the pod template.
func AwaitsData(d metav1.Object) bool { return d.GetAnnotations()[annotationAwaitsData] != "" }

// HasWait reports whether a pod or a pod template comes from [Begin] or [Continue].
func HasWait(pod metav1.Object) bool { return pod.GetAnnotations()[annotationEarly] != "" }

// IsWaiting reports whether a pod may be waiting for the restore. It does not read the pod's spec.
func IsWaiting(pod corev1.Pod) bool {
	return HasWait(&pod) && pod.DeletionTimestamp == nil && slices.ContainsFunc(pod.Status.InitContainerStatuses, func(c corev1.ContainerStatus) bool {
		return c.Name == imagevolumes.Container && c.State.Terminated == nil
	})
}

// An Exec runs a command in a container.
type Exec func(ctx context.Context, namespace, pod, container string, command []string) ([]byte, error)

// EndWait ends the wait of running pods, because the kubelet updates their Secrets only once a minute. It ignores errors: a container that
// starts after [Continue] gets the key anyway, and one that exits at once also ends the exec.
func EndWait(ctx context.Context, pods []corev1.Pod, exec Exec) {
	var execs errgroup.Group
	execs.SetLimit(execsAtOnce)
	for _, pod := range pods {
		if c := preparing(&pod.Spec); c != nil && len(c.Command) > 0 && IsWaiting(pod) {
			execs.Go(func() error {
				_, err := exec(ctx, pod.Namespace, pod.Name, c.Name, []string{c.Command[0], service.DataRestoredCommand})
				return err
			})
		}
	}
	_ = execs.Wait()
}

// addWait puts the wait before the command that prepares the volumes. That command begins with the agent's path in its container.
func addWait(t *corev1.PodTemplateSpec, secret string) {
	c := preparing(&t.Spec)
	c.Command = slices.Concat([]string{c.Command[0], service.AwaitDataCommand}, c.Command)
	c.VolumeMounts = append(c.VolumeMounts, corev1.VolumeMount{Name: restored, MountPath: path.Dir(service.RestoredFile), ReadOnly: true})
	t.Spec.Volumes = append(t.Spec.Volumes, corev1.Volume{Name: restored, VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{
		SecretName: secret, Optional: new(true), Items: []corev1.KeyToPath{{Key: restored, Path: path.Base(service.RestoredFile)}},
	}}})
	t.Annotations[annotationEarly] = "true"
}

// preparing returns the init container that prepares the volumes, or nil. In a service's pod, no earlier container mounts them.
func preparing(pod *corev1.PodSpec) *corev1.Container {
	if i := slices.IndexFunc(pod.InitContainers, func(c corev1.Container) bool { return c.Name == imagevolumes.Container }); i >= 0 {
		return &pod.InitContainers[i]
	}
	return nil
}
