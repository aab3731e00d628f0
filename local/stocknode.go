package local

import (
	"context"
	"fmt"
	"slices"

	"github.com/steading-dev/steading/local/internal/apt"
	"github.com/steading-dev/steading/local/toolchain"
)

// NodeDisk is the mount point of the disk of a node with [Options.StockNode] or [Options.VolumeDisk], in the node's mount namespace.
const NodeDisk = "/run/disk"

// diskSetup runs on the node. It moves the given directories to a new file system. The kernel releases the loop device with the node's
// mount namespace.
const diskSetup = `set -eu
cd ` + nodeMountPoint + `
mkfs.ext4 -q -m 0 disk.img 8G
disk=` + NodeDisk + `
mkdir "$disk"
mount -o loop disk.img "$disk"
for dir; do
  mkdir -p "$disk/$dir" "$dir"
  mount --bind "$disk/$dir" "$dir"
done`

// stockEviction has the disk thresholds of k3s. A node stays tainted for two minutes instead of five after the pressure has ended.
const stockEviction = `evictionHard: {nodefs.available: "5%", imagefs.available: "5%"}
evictionPressureTransitionPeriod: 2m
`

// onOwnDisk returns the node's directories that are on a disk of its own.
func (o Options) onOwnDisk() []string {
	switch {
	case o.StockNode:
		return []string{"containerd/root", "kubelet", "logs", "volumes"}
	case o.VolumeDisk:
		return []string{"volumes"}
	}
	return nil
}

// mountDisk gives the node a small disk of its own, which a test can fill without affecting the machine.
func (p *Plane) mountDisk(ctx context.Context) error {
	if err := apt.Provide(ctx, p.progress, "a node with its own disk", apt.Need{Program: "/usr/sbin/mkfs.ext4", Package: "e2fsprogs"}); err != nil {
		return err
	}
	if err := p.runOnNode(ctx, diskSetup, p.onOwnDisk...); err != nil {
		return fmt.Errorf("cannot mount the node's disk: %w", err)
	}
	return nil
}

// startKubeRouter starts kube-router's network policy controller in the node's namespaces, unless it is already running.
func (p *Plane) startKubeRouter(ctx context.Context) error {
	const name = string(toolchain.KubeRouter)
	if slices.Contains(p.Supervisor.Components(), name) {
		return nil
	}
	if err := apt.Provide(ctx, p.progress, name, apt.Need{Program: "/usr/sbin/ipset", Package: "ipset"}); err != nil {
		return err
	}
	if err := p.applyAddons(ctx, name); err != nil {
		return err
	}
	if err := p.nodeKubeconfig(name, "steading-local:"+name); err != nil {
		return err
	}
	program, err := p.copyToNode(p.tools.Path(toolchain.KubeRouter))
	if err != nil {
		return err
	}
	c := p.onNode(name, program, "--kubeconfig="+nodeMountPoint+"/"+name+".kubeconfig", "--node="+NodeName, "--services="+p.subnet.Services())
	c.Ready = func(ctx context.Context) error { return p.runOnNode(ctx, "iptables -w -S | grep -q KUBE-POD-FW") }
	return p.Supervisor.Start(ctx, c)
}
