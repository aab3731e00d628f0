package task

import (
	"cmp"
	"path"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/datastores"
	"github.com/steading-dev/steading/providers/internal/linuxnodes"
	"github.com/steading-dev/steading/providers/internal/podsecurity"
	"github.com/steading-dev/steading/providers/internal/proxyenv"
)

// A step's pod runs the unit binary, which performs one step of a backup or restore. The pod mounts the binary's instructions, called the
// order, in orderDir. The binary itself and temporary files go into workDir.
const (
	orderDir = "/.steading/order"
	workDir  = "/.steading/work"
)

// Limits returns the resource limits of a step's pod, without the CPU that the pod may borrow. The environment's quota is raised by this
// amount for each step of its Task.
func Limits() corev1.ResourceList {
	return corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1"), corev1.ResourceMemory: resource.MustParse("1Gi")}
}

// job returns the Job that runs the unit binary once for the step. The Job uses the image of the step's data store. If the step is for a
// volume or has no store, the Job uses the unit binary's own image.
func (e stepJob) job(all workloads, unitImage string) (*batchv1.Job, error) {
	s := &v1alpha1.FoundStore{StoreReference: v1alpha1.StoreReference{Component: names.RuntimeContainer}}
	if ref := e.step.Store; ref != nil {
		if s = find(e.seen.Inventory.Stores, *ref); s == nil {
			return nil, errors.Errorf("the environment has no %s", ref.Describe())
		}
	}
	var like workload
	for _, w := range all {
		uses := s.Workload == "" && componentOf(w) == s.Component && (s.VolumeClaim == "" || w.volumeOf(s.VolumeClaim) != "")
		// Among the workloads that share a volume, prefer a running workload, because it determines the node.
		better := cmp.Or(cmp.Compare(w.replicas, like.replicas), cmp.Compare(w.ready, like.ready))
		if w.ref() == s.Workload || uses && (like.Object == nil || better > 0 || better == 0 && !w.isService()) {
			like = w
		}
	}
	pod := stepPod(like.template.Spec, unitImage, e.stepMeta().Name)
	switch {
	case s.VolumeClaim != "":
		mountVolume(&pod, s.VolumeClaim)
	case s.Workload == "":
	case like.Object == nil:
		return nil, errors.Errorf("%s no longer exists", s.Workload)
	default:
		if err := runLike(&pod, like, datastores.Store(s.Declaration)); err != nil {
			return nil, err
		}
	}
	e.place(&pod, like, all)
	limit := e.left() + ptr.Deref(e.step.Limit, metav1.Duration{}).Duration
	return &batchv1.Job{ObjectMeta: e.stepMeta(), Spec: batchv1.JobSpec{
		BackoffLimit:          new(int32(0)),
		ActiveDeadlineSeconds: new(int64((limit + podStartTimeout + e.nodePatience).Seconds())),
		Template:              corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: e.stepMeta().Labels, Annotations: podsecurity.NoEvictionAnnotations()}, Spec: pod},
	}}, nil
}

// stepPod returns a pod that runs the unit binary's image. The parameter "like" is the pod spec of a workload, and the new pod may use the
// same nodes. It also gets the same SELinux level, because starting it would otherwise relabel the volumes and lock the workload's pod
// out.
func stepPod(like corev1.PodSpec, image, order string) corev1.PodSpec {
	return corev1.PodSpec{
		SecurityContext: &corev1.PodSecurityContext{SELinuxOptions: seLinuxOf(like)},

		RestartPolicy: corev1.RestartPolicyNever, AutomountServiceAccountToken: new(false), EnableServiceLinks: new(false),
		TerminationGracePeriodSeconds: new(int64(5)),
		ImagePullSecrets:              like.ImagePullSecrets, NodeSelector: linuxnodes.Selector(like.NodeSelector), Tolerations: like.Tolerations,
		Containers: []corev1.Container{{
			Name: "unit", Image: image,
			Args: []string{"run", path.Join(orderDir, names.OrderKey), corev1.TerminationMessagePathDefault},
			Env:  []corev1.EnvVar{{Name: "TMPDIR", Value: workDir}},
			Resources: corev1.ResourceRequirements{
				Limits:   Limits(),
				Requests: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("10m"), corev1.ResourceMemory: resource.MustParse("64Mi")},
			},
			SecurityContext: &corev1.SecurityContext{
				AllowPrivilegeEscalation: new(false), ReadOnlyRootFilesystem: new(true),
				Capabilities:   &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
				SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
			},
			VolumeMounts: []corev1.VolumeMount{{Name: "steading-order", MountPath: orderDir, ReadOnly: true}, {Name: "steading-work", MountPath: workDir}},
		}},
		Volumes: []corev1.Volume{
			{Name: "steading-order", VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: order}}},
			{Name: "steading-work", VolumeSource: corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}}},
		},
	}
}

func seLinuxOf(pod corev1.PodSpec) *corev1.SELinuxOptions {
	for _, c := range pod.Containers {
		if c.SecurityContext != nil && c.SecurityContext.SELinuxOptions != nil {
			return c.SecurityContext.SELinuxOptions
		}
	}
	return cmp.Or(pod.SecurityContext, &corev1.PodSecurityContext{}).SELinuxOptions
}

// mountVolume mounts a whole volume, and adds the capabilities needed to preserve file owners and modes.
func mountVolume(pod *corev1.PodSpec, claim string) {
	c := &pod.Containers[0]
	c.SecurityContext.RunAsUser = new(int64(0))
	c.SecurityContext.Capabilities.Add = []corev1.Capability{"CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID"}
	c.VolumeMounts = append(c.VolumeMounts, corev1.VolumeMount{Name: "volume", MountPath: names.StepVolume})
	pod.Volumes = append(pod.Volumes, claimed("volume", claim))
}

// runLike configures the pod to run the unit binary in the image of a data store's container, with that container's variables, user and
// mounts. The PersistentVolumeClaims of a running database server are not mounted.
func runLike(pod *corev1.PodSpec, w workload, s datastores.Store) error {
	like, err := w.container(s.Container)
	if err != nil {
		return err
	}
	like = proxyenv.WithoutStores(like)
	// The step has to start even if the service changes in the meantime.
	like.Env = slices.DeleteFunc(slices.Clone(like.Env), func(v corev1.EnvVar) bool { return v.Name == service.RevisionVariable })
	c, binary := &pod.Containers[0], path.Join(workDir, "unit")
	install := *c.DeepCopy()
	install.Name, install.Args = "steading-unit", []string{"install", binary}
	pod.InitContainers, pod.SecurityContext = []corev1.Container{install}, w.template.Spec.SecurityContext
	c.Name, c.Image, c.ImagePullPolicy, c.Command = like.Name, like.Image, corev1.PullIfNotPresent, []string{binary}
	c.Env, c.EnvFrom, c.WorkingDir, c.SecurityContext = slices.Concat(like.Env, c.Env), like.EnvFrom, like.WorkingDir, like.SecurityContext

	volumes := slices.Clone(w.template.Spec.Volumes)
	for _, t := range w.templates {
		volumes = append(slices.DeleteFunc(volumes, func(v corev1.Volume) bool { return v.Name == t.Name }), claimed(t.Name, w.claimOf(t, "0")))
	}
	for _, v := range volumes {
		mounts := slices.DeleteFunc(slices.Clone(like.VolumeMounts), func(m corev1.VolumeMount) bool { return m.Name != v.Name })
		// Skip the volume with a service's hosts file, which only the in-pod agent creates.
		if len(mounts) > 0 && (!w.isService() || v.Name != names.HostsVolume) && v.Ephemeral == nil && (v.PersistentVolumeClaim == nil || s.Mounts()) {
			pod.Volumes, c.VolumeMounts = append(pod.Volumes, v), append(c.VolumeMounts, mounts...)
		}
	}
	return nil
}

func claimed(name, claim string) corev1.Volume {
	return corev1.Volume{Name: name, VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: claim}}}
}
