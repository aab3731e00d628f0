package child

import (
	"path"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Names and folders that are added to a pod. Templates may not use them.
const (
	// programVolume holds the runner's program, and is also the init container that copies it there.
	programVolume = "steading-runner"
	// credentialsVolume holds the token's file.
	credentialsVolume = "steading-credentials" //nolint:gosec // It is the name of a volume.
	// reservedFolder is where both are mounted.
	reservedFolder    = "/steading"
	programFolder     = reservedFolder + "/bin"
	credentialsFolder = reservedFolder + "/credentials"
	// caFolder holds the CA bundle of the server.
	caFolder = credentialsFolder + "/ca"
	// program is the binary's path in the runner image. Its copy keeps the base name.
	program = "/bin/forgejo-runner"
)

// maxProgram is the size limit of programVolume. The binary has about 50 MB.
var maxProgram = resource.MustParse("256Mi")

// nobody is the UID that copies the program, unless the pod sets a non-root user.
const nobody int64 = 65532

// job builds a Job that never retries, because a runner's credential works only once.
func job(mg *v1alpha1.RunnerInstance, uuid string) (*batchv1.Job, error) {
	c := mg.Spec.ForProvider.Config
	t, err := podTemplate(c.Pod)
	if err != nil {
		return nil, err
	}
	if err := ownNetworks(podField+".metadata.annotations", t.Annotations, c.JobNamespace); err != nil {
		return nil, err
	}
	if err := usableClaims(t.Spec.Volumes, c.JobNamespace); err != nil {
		return nil, err
	}
	merge(t, mg, uuid)
	return &batchv1.Job{
		TypeMeta:   metav1.TypeMeta{APIVersion: Job.GroupVersion().String(), Kind: Job.Kind},
		ObjectMeta: metadata(mg, Key(mg)),
		Spec: batchv1.JobSpec{
			Completions:  ptr.To[int32](1),
			Parallelism:  ptr.To[int32](1),
			BackoffLimit: ptr.To[int32](0),
			// A backstop for when the provider is down. A runner may wait one timeout for a job, and run it for another.
			ActiveDeadlineSeconds: ptr.To(2 * int64(c.JobTimeoutSeconds)),
			Template:              *t,
		},
	}, nil
}

// merge adds the runner's program, arguments and credential to a pod template.
func merge(t *corev1.PodTemplateSpec, mg *v1alpha1.RunnerInstance, uuid string) {
	pod := mg.Spec.ForProvider.Config.Pod
	t.Labels = union(t.Labels, Labels(mg))
	setDefaults(&t.Spec)
	main := container(&t.Spec, pod.JobContainer)
	t.Spec.InitContainers = append([]corev1.Container{copier(pod, t.Spec, *main)}, t.Spec.InitContainers...)
	main.Command = []string{path.Join(programFolder, path.Base(program))}
	main.Args = arguments(mg, uuid)
	main.VolumeMounts = append(main.VolumeMounts,
		corev1.VolumeMount{Name: programVolume, MountPath: programFolder, ReadOnly: true},
		corev1.VolumeMount{Name: credentialsVolume, MountPath: credentialsFolder, ReadOnly: true})
	if len(mg.Spec.ForProvider.Config.Forgejo.CABundle) > 0 {
		trust(main)
	}
	t.Spec.Volumes = append(t.Spec.Volumes, volumes(names.RunnerCredentials(mg.Name), credentialFiles(mg.Spec.ForProvider.Config))...)
}

// systemCAs are the usual CA folders. SSL_CERT_DIR replaces the defaults, so it has to list them.
const systemCAs = "/etc/ssl/certs:/etc/pki/tls/certs"

// trust adds the server's CA to those of the image: SSL_CERT_DIR for the runner, a Go program, and NODE_EXTRA_CA_CERTS for
// actions. It keeps the template's own values.
func trust(main *corev1.Container) {
	dirs := "SSL_CERT_DIR"
	if n := slices.IndexFunc(main.Env, func(e corev1.EnvVar) bool { return e.Name == dirs }); n < 0 {
		main.Env = append(main.Env, corev1.EnvVar{Name: dirs, Value: caFolder + ":" + systemCAs})
	} else if e := &main.Env[n]; e.ValueFrom == nil {
		e.Value = caFolder + ":" + e.Value
	}
	node := "NODE_EXTRA_CA_CERTS"
	if !slices.ContainsFunc(main.Env, func(e corev1.EnvVar) bool { return e.Name == node }) {
		main.Env = append(main.Env, corev1.EnvVar{Name: node, Value: path.Join(caFolder, caKey)})
	}
}

func setDefaults(s *corev1.PodSpec) {
	s.RestartPolicy = corev1.RestartPolicyNever
	if s.TerminationGracePeriodSeconds == nil {
		s.TerminationGracePeriodSeconds = ptr.To[int64](0)
	}
	if s.AutomountServiceAccountToken == nil {
		s.AutomountServiceAccountToken = ptr.To(false)
	}
	if s.ServiceAccountName == "" && s.DeprecatedServiceAccount == "" {
		s.ServiceAccountName = names.RunnerAccount
	}
}

// copier builds the init container that copies the runner's binary, so that jobs can use any image. It has the job container's
// resources in case a quota requires them. That costs nothing, since the two never run together.
func copier(pod *steading.RunnerPod, s corev1.PodSpec, main corev1.Container) corev1.Container {
	security := &corev1.SecurityContext{
		AllowPrivilegeEscalation: ptr.To(false),
		Capabilities:             &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
		ReadOnlyRootFilesystem:   ptr.To(true),
		RunAsNonRoot:             ptr.To(true),
		SeccompProfile:           &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
	}
	if s.SecurityContext == nil || ptr.Deref(s.SecurityContext.RunAsUser, 0) == 0 {
		security.RunAsUser = ptr.To(nobody)
	}
	return corev1.Container{
		Name:            programVolume,
		Image:           pod.RunnerImage,
		Command:         []string{"cp", program, path.Join(programFolder, path.Base(program))},
		Resources:       corev1.ResourceRequirements{Limits: main.Resources.Limits, Requests: main.Resources.Requests},
		VolumeMounts:    []corev1.VolumeMount{{Name: programVolume, MountPath: programFolder}},
		SecurityContext: security,
	}
}

// arguments builds the runner's command line. It always has --wait: the server may withhold a job that it lists, and only a
// repeated fetch recovers a job whose response was lost.
func arguments(mg *v1alpha1.RunnerInstance, uuid string) []string {
	c := mg.Spec.ForProvider.Config
	args := []string{"one-job", "--url", c.Forgejo.URL, "--uuid", uuid, "--token-url", "file://" + path.Join(credentialsFolder, tokenKey)}
	for _, l := range labels(c) {
		args = append(args, "--label", l)
	}
	if h := Handle(mg); h != "" {
		args = append(args, "--handle", h)
	}
	if configFile(c) != nil {
		args = append(args, "--config", path.Join(credentialsFolder, configKey))
	}
	return append(args, "--wait")
}

// Handle of the one job that the runner may take, empty when it may take any.
func Handle(mg *v1alpha1.RunnerInstance) string {
	p := mg.Spec.ForProvider
	if p.Config.Assignment != steading.AssignTargeted || p.Job == nil {
		return ""
	}
	return p.Job.Handle
}

// volumes builds the volumes for the binary and the credential. The files are world-readable, since the job may run as any user,
// but only the job's container mounts the credential.
func volumes(secret string, files []corev1.KeyToPath) []corev1.Volume {
	return []corev1.Volume{
		{Name: programVolume, VolumeSource: corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{SizeLimit: &maxProgram}}},
		{Name: credentialsVolume, VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{
			SecretName:  secret,
			Items:       files,
			DefaultMode: ptr.To[int32](0o444),
		}}},
	}
}

func container(s *corev1.PodSpec, name string) *corev1.Container {
	for i := range s.Containers {
		if s.Containers[i].Name == name {
			return &s.Containers[i]
		}
	}
	return nil
}
