package local

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/steading-dev/steading/local/toolchain"
)

// containerdConfig is containerd's configuration. It places all of containerd's files in the node's directory, or on mounts that disappear
// with the node's Linux namespaces.
const containerdConfig = `version = 2
root = "${INSIDE}/containerd/root"
state = "/run/containerd-state"

[grpc]
  address = "${INSIDE}/containerd/containerd.sock"

[plugins."io.containerd.internal.v1.opt"]
  path = "${INSIDE}/containerd/opt"

[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "${PAUSE}"
  # Where the machine itself may not make processes less likely to be killed, the node does without.
  restrict_oom_score_adj = true
  # On Ubuntu 26.04, containerd's AppArmor profile blocks signals to the processes that exec starts (containerd/containerd#12886).
  disable_apparmor = true
  # As on k3s, and by default since containerd 2.0.
  enable_unprivileged_icmp = true
  netns_mounts_under_state_dir = true

  [plugins."io.containerd.grpc.v1.cri".containerd]
    snapshotter = "overlayfs"
    default_runtime_name = "runc"
    [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
      runtime_type = "io.containerd.runc.v2"
      [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
        SystemdCgroup = false

  [plugins."io.containerd.grpc.v1.cri".cni]
    bin_dir = "${CNI_PLUGINS}"
    conf_dir = "${INSIDE}/cni"

  [plugins."io.containerd.grpc.v1.cri".registry]
    config_path = "${INSIDE}/registries"
`

// registryConfig makes containerd use plain HTTP for the plane's registry.
const registryConfig = `server = "http://${REGISTRY}"

[host."http://${REGISTRY}"]
  capabilities = ["pull", "resolve"]
`

// networkConfig gives each pod its own veth pair. The node then routes all packets between pods, so it can enforce network
// policies.
const networkConfig = `{
  "cniVersion": "0.4.0",
  "name": "steading",
  "plugins": [
    {
      "type": "ptp",
      "ipam": {
        "type": "host-local",
        "dataDir": "/run/addresses",
        "ranges": [[{"subnet": "${PODS}"}]],
        "routes": [{"dst": "0.0.0.0/0"}]
      }
    },
    {"type": "portmap", "capabilities": {"portMappings": true}}
  ]
}
`

// containerdCommand returns the command that runs Debian's containerd, unless the directory of [toolchain.KubernetesVariable] has one.
func (p *Plane) containerdCommand() ([]string, error) {
	dir := os.Getenv(toolchain.KubernetesVariable)
	if _, err := os.Stat(filepath.Join(dir, "containerd")); dir == "" || err != nil { //nolint:gosec // The user chooses this directory.
		return []string{"/usr/bin/containerd"}, nil //nolint:nilerr // The directory need not have containerd.
	}
	_, noShim := p.copyToNode(filepath.Join(dir, "containerd-shim-runc-v2"))
	program, err := p.copyToNode(filepath.Join(dir, "containerd"))
	// containerd finds its shim on the PATH.
	return []string{"/bin/sh", "-c", `PATH=${0%/*}:$PATH exec "$0" "$@"`, program}, errors.Join(noShim, err)
}

// startContainerd starts containerd, which uses Debian's runc and CNI plugins.
func (p *Plane) startContainerd(ctx context.Context) error {
	for file, content := range map[string]string{
		"containerd.toml": containerdConfig,
		"registries/" + p.registryHost() + "/hosts.toml": registryConfig,
		"cni/10-steading.conflist":                       networkConfig,
	} {
		if err := p.writeNodeConfig(file, content); err != nil {
			return err
		}
	}
	command, err := p.containerdCommand()
	if err != nil {
		return err
	}
	c := p.onNode("containerd", command[0], append(command[1:], "--config="+nodeMountPoint+"/containerd.toml")...)
	c.Ready = func(ctx context.Context) error { return servesCRI(ctx, p.nodeFile("containerd/containerd.sock")) }
	return p.Supervisor.Start(ctx, c)
}

// servesCRI sends the kubelet's first request to containerd. After a crash, containerd listens before it has recovered its containers, and
// the kubelet exits if that request is refused.
func servesCRI(ctx context.Context, socket string) error {
	short, done, err := shortPath(socket)
	if err != nil {
		return err
	}
	defer done()
	conn, err := grpc.NewClient("unix://"+short, grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithNoProxy())
	if err != nil {
		return err
	}
	// No field of the request is required, and none of the response is needed.
	if err := errors.Join(conn.Invoke(ctx, "/runtime.v1.RuntimeService/Version", &emptypb.Empty{}, &emptypb.Empty{}), conn.Close()); err != nil {
		return fmt.Errorf("containerd does not serve the kubelet yet: %w", err)
	}
	return nil
}

// shortPath returns an alias of a socket's path, valid until done is called. Socket paths are limited to about 100 bytes.
func shortPath(socket string) (path string, done func(), err error) {
	d, err := os.Open(filepath.Dir(socket))
	if err != nil {
		return "", nil, err
	}
	return fmt.Sprintf("/proc/self/fd/%d/%s", d.Fd(), filepath.Base(socket)), func() { _ = d.Close() }, nil
}
