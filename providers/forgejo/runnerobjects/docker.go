package runnerobjects

import (
	"cmp"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/shellword"
	"github.com/steading-dev/steading/providers/internal/dockerd"
)

const (
	// dockerName is the name of the Docker daemon's container, and of the volume with its images.
	dockerName  = "steading-docker"
	dockerImage = "docker.io/library/docker:28.1.1-dind"
	// sharedVolume holds the Docker socket and the job's files. It is mounted at the same path in the daemon's and the job's container, so
	// that steps can bind-mount their files.
	sharedVolume = "steading-shared"
	sharedFolder = reservedFolder + "/shared"
	// dockerGroup is the GID that owns the Docker socket. The pod gets it as a supplemental group, so that the job may run as any user.
	dockerGroup = 2375
	// caVolume gives the daemon the server's CA without the runner's credential.
	caVolume = "steading-ca"
)

var sharedMount = corev1.VolumeMount{Name: sharedVolume, MountPath: sharedFolder}

// addDocker adds the daemon as a native sidecar: the runner starts once the daemon responds, and the pod terminates when the runner exits.
func addDocker(s *corev1.PodSpec, mg *v1alpha1.RunnerInstance) {
	c := mg.Spec.ForProvider.Config
	if c.Pod.Docker == nil {
		return
	}
	daemon := dockerd.Daemon{Name: dockerName, Image: cmp.Or(c.Pod.Docker.Image, dockerImage), Socket: sharedMount, Group: dockerGroup}.Container()
	daemon.Args = append(daemon.Args, c.Pod.Docker.Args...)
	daemon.Env = trust(daemon.Env, c.Forge())
	daemon.RestartPolicy = new(corev1.ContainerRestartPolicyAlways)
	daemon.SecurityContext.RunAsNonRoot = new(false) // Override the value that the template may set for the whole pod.
	daemon.StartupProbe = &corev1.Probe{ProbeHandler: dockerd.ReadyProbe(), PeriodSeconds: 1, TimeoutSeconds: 10, FailureThreshold: 120}
	if r := c.Pod.Docker.Resources; r != nil {
		daemon.Resources.Limits = corev1.ResourceList{corev1.ResourceCPU: r.CPU, corev1.ResourceMemory: r.Memory}
	}
	s.Volumes = append(s.Volumes, emptyDir(sharedVolume), emptyDir(dockerName))
	if len(c.Forge().CABundle) > 0 {
		daemon.VolumeMounts = append(daemon.VolumeMounts, corev1.VolumeMount{Name: caVolume, MountPath: caFolder, ReadOnly: true})
		s.Volumes = append(s.Volumes, secretVolume(caVolume, names.RunnerCredentials(mg.Name), corev1.KeyToPath{Key: caKey, Path: caKey}))
	}
	addOutbound(s, &daemon, mg)
	s.InitContainers = append(s.InitContainers, daemon)

	main := container(s, c.Pod.JobContainer)
	main.VolumeMounts = append(main.VolumeMounts, sharedMount)
	host := corev1.EnvVar{Name: "DOCKER_HOST", Value: dockerd.Host(sharedMount)}
	if variable(main.Env, host.Name) == nil {
		main.Env = append(main.Env, host)
	}
	s.SecurityContext = cmp.Or(s.SecurityContext, &corev1.PodSecurityContext{})
	s.SecurityContext.SupplementalGroups = append(s.SecurityContext.SupplementalGroups, dockerGroup)
}

// useDocker configures the runner to pass the daemon's socket and the server's CA to the containers of a job.
func useDocker(s *settings, c v1alpha1.RunnerConfig) {
	if c.Pod == nil || c.Pod.Docker == nil {
		return
	}
	s.Host = &hostSettings{WorkdirParent: sharedFolder + "/work"}
	s.Container = &containerSettings{DockerHost: dockerd.Host(sharedMount)}
	if len(c.Forge().CABundle) == 0 {
		return
	}
	options := []string{"--volume=" + caFolder + ":" + caFolder + ":ro"}
	for _, e := range trust(nil, c.Forge()) {
		options = append(options, "--env="+shellword.Quote(e.Name+"="+e.Value))
	}
	s.Container.Options = strings.Join(options, " ")
	s.Container.ValidVolumes = []string{caFolder}
}

func emptyDir(name string) corev1.Volume {
	return corev1.Volume{Name: name, VolumeSource: corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}}}
}
