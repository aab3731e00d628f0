package local

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"

	"github.com/steading-dev/steading/local/hostcheck"
)

// A JoinConfig holds the settings and files that another machine needs to join a control plane as its second real node. The first node acts
// as the second node's router, and serves Service IP addresses for it. The second node has no volume provisioner.
type JoinConfig struct {
	// Address is the joining machine's IP address. Gateway is the first node's IP address, in the same /30.
	Address, Gateway string
	// Files must be written to the machine's /mnt. They include containerd.toml, kubelet.yaml, kubelet.kubeconfig and cgroups.sh, which
	// takes Cgroup as its argument.
	Files  map[string]string
	Cgroup string
	// Kubelet is the path of the kubelet binary on this machine.
	Kubelet string
}

// Join moves link, a network interface that connects this machine to another, into the real node's network namespace. It returns what the
// other machine needs to join as a node.
func (p *Plane) Join(ctx context.Context, name, link string) (*JoinConfig, error) {
	gateway, address, pods := p.subnet.Second()
	move := hostcheck.AsRoot(ctx, "ip", "link", "set", link, "netns", strconv.Itoa(p.Supervisor.Pid("namespaces")))
	if out, err := move.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("cannot move %s to the node: %w: %s", link, err, out)
	}
	const route = `ip address add "$2/30" dev "$1" && ip link set "$1" up && ip route add "$4" via "$3"`
	if err := p.runOnNode(ctx, route, link, gateway, address, pods); err != nil {
		return nil, fmt.Errorf("cannot route to node %s: %w", name, err)
	}
	serving, err := p.ca.server("kubelet", name, address)
	if err != nil {
		return nil, err
	}
	if err := p.nodeKubeconfig(name, "system:node:"+name, "system:nodes"); err != nil {
		return nil, err
	}
	kubeconfig, err := os.ReadFile(p.nodeFile(name + ".kubeconfig"))
	if err != nil {
		return nil, err
	}
	return &JoinConfig{Address: address, Gateway: gateway, Cgroup: cgroupOf(p.dir), Kubelet: p.tools.Path(Kubelet), Files: map[string]string{
		"containerd.toml": p.expandPlaceholders(containerdConfig),
		"registries/" + p.registryHost() + "/hosts.toml": p.expandPlaceholders(registryConfig),
		"cni/10-steading.conflist":                       strings.ReplaceAll(networkConfig, "${PODS}", pods),
		"kubelet.yaml":                                   p.expandPlaceholders(kubeletConfig),
		"kubelet.kubeconfig":                             string(kubeconfig),
		"cgroups.sh":                                     cgroupsScript,
		"pki/tls.crt":                                    string(serving.cert),
		"pki/tls.key":                                    string(serving.key),
		"pki/ca.crt":                                     string(p.ca.pem),
	}}, nil
}
