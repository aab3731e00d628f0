//go:build node && long

package dockerd_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"golang.org/x/crypto/ssh"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/internal/shellword"
	"github.com/steading-dev/steading/providers/internal/dockerd"
	"github.com/steading-dev/steading/test/harness/hosts"
	"github.com/steading-dev/steading/test/harness/needs"
)

// prepareNode is a script that starts the test machine's own docker daemon, which plays the role of the kubelet. The container image uses
// the binaries in the machine's /usr. The daemon is restarted on failure, because on a busy machine it times out waiting for its
// containerd.
const prepareNode = `modprobe overlay
systemd-run --quiet --unit=node -p Delegate=yes -p Restart=always dockerd --iptables=false --bridge=none --exec-opt=native.cgroupdriver=cgroupfs
mkdir -p /image/tmp /image/run /image/var && ln -s /run /image/var/run && cp -a /bin /sbin /lib /lib64 /image
busybox tar -ch -f /dd.tar -C / bin/dd lib/x86_64-linux-gnu/libc.so.6 lib64/ld-linux-x86-64.so.2
timeout 240 sh -c 'until journalctl --unit=node | grep -q "API listen"; do sleep 5; done' || { journalctl --unit=node --lines=20; exit 1; }
busybox tar -c -C /image . | docker import - node`

// asKubelet is a wrapper script that sets memory.oom.group, as the kubelet does on each container's cgroup.
const asKubelet = `echo 1 >"/sys/fs/cgroup$(sed -n 's/^0:://p' /proc/self/cgroup)/memory.oom.group" && exec "$@"`

// hog allocates more memory than the daemon's container has, and less than the machine has.
const hog = "dd if=/dev/zero of=/dev/null bs=400M count=1"

// A machine is a test machine with cgroup v2.
type machine struct {
	*testing.T
	root *ssh.Client
}

func newMachine(t *testing.T) machine {
	t.Helper()
	needs.Root(t, "start an emulated machine")
	host, err := hosts.StartSystemd(t.Context(), func(line string) { t.Log(line) }, "docker.io", "sed")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = host.Stop() })
	root, err := host.Login(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	m := machine{t, root}
	m.want(0, prepareNode)
	return m
}

// want runs a script, expects its exit code, and returns its output.
func (m machine) want(code int, script string) string {
	m.Helper()
	session, err := m.root.NewSession()
	if err != nil {
		m.Fatal(err)
	}
	out, err := session.CombinedOutput("set -e\n" + script)
	var exit *ssh.ExitError
	if err == nil && code == 0 || errors.As(err, &exit) && exit.ExitStatus() == code {
		return string(out)
	}
	m.Fatalf("%s\nended with %v, want exit code %d:\n%s", script, err, code, out)
	return ""
}

// start replaces the daemon's container as a node does: privileged, in the node's cgroup namespace, probed by exec, and restarted if it
// fails.
func (m machine) start(d dockerd.Daemon) {
	m.Helper()
	c := d.Container()
	words := []string{"docker run --detach --name=sidecar --privileged --cgroupns=host --network=none --memory=300m --volume=/usr:/usr:ro --volume=/dd.tar:/dd.tar"}
	for _, v := range c.VolumeMounts {
		words = append(words, "--volume="+v.Name+":"+v.MountPath)
	}
	words = append(words, "--env=DOCKER_HOST="+dockerd.Host(d.Socket), "node")
	for _, word := range slices.Concat([]string{"sh", "-c", asKubelet, "sh"}, c.Command, c.Args, []string{"--iptables=false", "--bridge=none"}) {
		words = append(words, shellword.Quote(word))
	}
	probe := "docker exec sidecar " + strings.Join(dockerd.ReadyProbe().Exec.Command, " ")
	// A probe during startup would take the only CPU from containerd, which has 15 seconds to start.
	m.want(0, `for try in 1 2 3; do
		docker rm --force sidecar 2>/dev/null || true
		`+strings.Join(words, " ")+`
		export log="$(docker inspect --format '{{.LogPath}}' sidecar)"
		timeout 240 sh -c 'until grep -qE "API listen|failed to start" "$log"; do sleep 2; done' && `+probe+` >/dev/null && exit
		docker logs --tail=20 sidecar
	done; exit 1`)
}

func TestContainersStayWithinTheDaemonsLimitsOnCgroupV2(t *testing.T) {
	const docker, run = "docker exec -i sidecar docker ", "docker exec sidecar docker run --rm --network=none "
	m := newMachine(t)
	daemon := dockerd.Daemon{Name: "images", Socket: corev1.VolumeMount{Name: "socket", MountPath: "/run/docker"}, Group: 2375}
	m.start(daemon)
	m.want(0, docker+"import /dd.tar dd")
	m.want(137, run+"dd "+hog)
	m.want(137, run+"--memory=20m dd dd if=/dev/zero of=/dev/null bs=40M count=1")
	m.want(0, run+"dd dd if=/dev/zero of=/dev/null bs=40M count=1")
	build := `printf 'FROM dd\nRUN ["` + strings.ReplaceAll(hog, " ", `", "`) + `"]' | docker exec -i -e DOCKER_BUILDKIT=1 sidecar docker build --network=none -`
	if out := m.want(1, build); !strings.Contains(out, "137") {
		t.Errorf("the build was not killed:\n%s", out)
	}

	// Kill the daemon. It must leave no PID file in the pod's volume, because the next daemon would trust that file.
	if left := m.want(0, "docker rm --force sidecar >/dev/null; ls -R /var/lib/docker/volumes/socket"); strings.Contains(left, ".pid") {
		t.Errorf("the socket's volume has:\n%s", left)
	}
	m.start(daemon)
}
