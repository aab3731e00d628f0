// Package dockerd defines the docker daemon that runs beside an environment's runtime, or beside a CI job.
package dockerd

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
)

// start gives docker's bridges the pod's MTU. Behind a bridge with a larger one, containers lose large packets.
const start = `mtu=$(cat /sys/class/net/eth0/mtu) || mtu=1500
[ "$mtu" -ge 1500 ] || set -- "$@" --mtu="$mtu" --default-network-opt=bridge=com.docker.network.driver.mtu="$mtu"
exec $(command -v dockerd-entrypoint.sh) "$@"
`

// A Daemon listens on a Unix socket alone, so only its own pod reaches it.
type Daemon struct {
	// Name of the container, and of the pod's volume for images and containers.
	Name string
	// Image has dockerd, docker and a shell.
	Image string
	// Socket is the volume with the socket. Clients mount it at the same path.
	Socket corev1.VolumeMount
	// Group owns the socket, so that clients need not be root.
	Group int64
}

// Host returns the value of DOCKER_HOST for the socket in a volume.
func Host(socket corev1.VolumeMount) string { return "unix://" + socket.MountPath + "/docker.sock" }

// Container returns the privileged container. A change to it restarts every environment that has a daemon.
func (d Daemon) Container() corev1.Container {
	return corev1.Container{
		Name:            d.Name,
		Image:           d.Image,
		Command:         []string{"sh", "-c", start, "sh"},
		Args:            []string{"dockerd", "--host=" + Host(d.Socket), fmt.Sprint("--group=", d.Group)},
		Env:             []corev1.EnvVar{{Name: "DOCKER_HOST", Value: Host(d.Socket)}},
		SecurityContext: &corev1.SecurityContext{Privileged: new(true), RunAsUser: new(int64(0))},
		VolumeMounts:    []corev1.VolumeMount{{Name: d.Name, MountPath: "/var/lib/docker"}, d.Socket},
	}
}

// Answers is the check that passes once the daemon serves its clients.
func Answers() corev1.ProbeHandler {
	return corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: []string{"docker", "info"}}}
}
