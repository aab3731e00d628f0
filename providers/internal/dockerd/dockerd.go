// Package dockerd defines the docker daemon that runs as a sidecar of an environment's runtime or of a CI job.
package dockerd

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
)

// confine is the part of the startup script that keeps docker's containers within the daemon container's own limits, and the daemon's state
// out of the socket's volume.
//
// On cgroup v2 a privileged container sees the node's cgroups, and dockerd would put its containers at their root. The script therefore
// makes the container's own cgroup their parent. A cgroup whose children have controllers may hold no process, so the daemon moves into a
// leaf. A probe may enter the cgroup during the move, so the move is retried. The script also clears the kubelet's memory.oom.group, which
// would cause the kernel to kill the daemon along with a container that uses too much memory.
//
// The script moves the exec-root away from its default, /run/docker. If that folder is in a volume, it outlives a killed daemon, whose
// containerd.pid can then block the next start.
const confine = `shift
own=$(sed -n 's/^0:://p' /proc/self/cgroup) dir=/sys/fs/cgroup$own
if [ "$own" != / ] && [ -f "$dir/cgroup.controllers" ] && mkdir -p "$dir/daemon"; then
  echo 0 >"$dir/memory.oom.group"
  for try in 1 2 3 4 5 6 7 8 9 10; do
    for pid in $(cat "$dir/cgroup.procs"); do echo "$pid" 2>/dev/null >"$dir/daemon/cgroup.procs"; done
    sed 's/[^ ][^ ]*/+&/g' "$dir/cgroup.controllers" >"$dir/cgroup.subtree_control" && break
    sleep 1
  done
  set -- --cgroup-parent="$own/docker" "$@"
fi
set -- dockerd --exec-root=/run/dockerd "$@"
`

// start is the part of the startup script that sets the MTU of docker's bridges to the pod's MTU, and starts the daemon. Behind a bridge
// with a larger MTU, containers lose large packets.
const start = `mtu=$(cat /sys/class/net/eth0/mtu) || mtu=1500
[ "$mtu" -ge 1500 ] || set -- "$@" --mtu="$mtu" --default-network-opt=bridge=com.docker.network.driver.mtu="$mtu"
exec $(command -v dockerd-entrypoint.sh) "$@"
`

// A Daemon is a docker daemon that listens only on a Unix socket, so only its own pod can reach it.
type Daemon struct {
	// Name is the name of the daemon's container, and of the pod's volume for images and containers.
	Name string
	// Image must contain dockerd, docker and a shell.
	Image string
	// Socket is the volume with the socket. Clients mount it at the same path.
	Socket corev1.VolumeMount
	// Group is the GID that owns the socket, so that clients need not be root.
	Group int64
}

// Host returns the value of DOCKER_HOST for the socket in a volume.
func Host(socket corev1.VolumeMount) string { return "unix://" + socket.MountPath + "/docker.sock" }

// Container returns the privileged container. A change to it restarts every environment that has a daemon.
func (d Daemon) Container() corev1.Container {
	return corev1.Container{
		Name:            d.Name,
		Image:           d.Image,
		Command:         []string{"sh", "-c", confine + start, "sh"},
		Args:            []string{"dockerd", "--host=" + Host(d.Socket), fmt.Sprint("--group=", d.Group)},
		Env:             []corev1.EnvVar{{Name: "DOCKER_HOST", Value: Host(d.Socket)}},
		SecurityContext: &corev1.SecurityContext{Privileged: new(true), RunAsUser: new(int64(0))},
		VolumeMounts:    []corev1.VolumeMount{{Name: d.Name, MountPath: "/var/lib/docker"}, d.Socket},
	}
}

// ReadyProbe returns a probe that passes once the daemon serves its clients.
func ReadyProbe() corev1.ProbeHandler {
	return corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: []string{"docker", "info"}}}
}
