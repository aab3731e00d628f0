package local

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/steading-dev/steading/local/internal/apt"
	"github.com/steading-dev/steading/local/toolchain"
)

// A Node selects what runs a plane's pods.
type Node string

const (
	// NodeKWOK simulates pods. It runs no containers and has no requirements.
	NodeKWOK Node = "kwok"
	// NodeContainerd runs real containers in separate Linux namespaces. It needs root privileges, and Debian, Ubuntu or a system with the
	// same binaries.
	NodeContainerd Node = "containerd"
)

// nodeTimeout limits the start of a real node. It excludes building tools, and images come from a local registry.
const nodeTimeout = 10 * time.Minute

// nodeMountPoint is the mount point of the node's folder in the node's mount namespace.
const nodeMountPoint = "/mnt"

//go:embed namespaces.sh
var namespaces []byte

// startReal starts a plane with a real node, where Crossplane runs as pods.
func (p *Plane) startReal(ctx context.Context, o Options) error {
	if err := CanRunNode(ctx, p.progress); err != nil {
		return err
	}
	tools := append([]Tool{Etcd, KubeAPIServer, ControllerManager, Scheduler}, NodeTools...)
	if o.PoliciesLater {
		tools = slices.DeleteFunc(tools, func(t Tool) bool { return t == NetworkPolicies })
	}
	if o.StockNode {
		tools = append(tools, toolchain.KubeRouter)
	}
	var err error
	if p.tools, err = toolchain.Get(ctx, toolchain.Options{FixedPorts: o.FixedPorts, Progress: p.progress}, tools...); err != nil {
		return err
	}
	steps, ctx := errgroup.WithContext(ctx)
	starting, cancel := context.WithTimeout(ctx, nodeTimeout)
	defer cancel()
	if err := p.startNamespaces(starting); err != nil {
		return err
	}
	if o.Uplink {
		if err := p.startUplink(starting); err != nil {
			return err
		}
	}
	nodeReady := make(chan struct{})
	steps.Go(func() error { return p.startCluster(starting, o, tools, nodeReady) })
	if o.Crossplane {
		steps.Go(func() error { return p.provideCrossplane(ctx, o, nodeReady) })
	}
	if o.Meanwhile != nil {
		steps.Go(func() error { return o.Meanwhile(ctx, p) })
	}
	return steps.Wait()
}

// startCluster starts Kubernetes, the node, and the pods that every plane has. It closes nodeReady as soon as pods can run.
func (p *Plane) startCluster(ctx context.Context, o Options, tools []Tool, nodeReady chan<- struct{}) error {
	if err := Together(func() error { return p.startKubernetes(ctx) }, func() error { return p.pushNodeImages(ctx, p.tools, tools...) }); err != nil {
		return err
	}
	if p.resumes {
		if err := p.resetPods(ctx); err != nil {
			return err
		}
	}
	if err := Together(func() error { return p.startControllers(ctx) }, func() error { return p.startNode(ctx) }); err != nil {
		return err
	}
	close(nodeReady)
	steps := []func() error{func() error { return p.applyAddons(ctx, "coredns", "provisioner") }}
	if !o.PoliciesLater {
		steps = append(steps, func() error { return p.EnforcePolicies(ctx) })
	}
	return Together(steps...)
}

// nodeFile returns the host path of a file in the node's directory.
func (p *Plane) nodeFile(path string) string { return p.file("node/" + path) }

// startNamespaces starts the process that holds the node's Linux namespaces, and the registry. The registry listens on the machine's end of
// the veth pair, so the machine, the node and pods all reach it at the same IP address.
func (p *Plane) startNamespaces(ctx context.Context) error {
	p.progress("creating the node's Linux namespaces")
	if p.durable {
		if err := p.cleanNode(); err != nil {
			return err
		}
	}
	reserved, err := p.reserveSubnet(ctx)
	if err != nil {
		return err
	}
	p.subnet = reserved
	p.host = p.subnet.Machine()
	if err := makeCgroups(ctx, p.dir); err != nil {
		return err
	}
	for _, dir := range []string{"kubelet", "volumes", "containerd"} {
		if err := os.MkdirAll(p.nodeFile(dir), 0o700); err != nil {
			return fmt.Errorf("cannot create the node's directories: %w", err)
		}
	}
	if err := writePrivate(p.nodeFile("namespaces.sh"), namespaces); err != nil {
		return fmt.Errorf("cannot write the node's script: %w", err)
	}
	err = p.Supervisor.Start(ctx, Component{
		Name: "namespaces", Path: "/bin/sh", Root: true,
		Args: []string{p.nodeFile("namespaces.sh"), p.nodeFile(""), p.subnet.Link(), p.subnet.Machine(), p.subnet.Node(), p.subnet.All(), p.subnet.Pods()},
		Ready: func(ctx context.Context) error {
			if !exists(p.nodeFile("up")) {
				return errors.New("the namespaces are not up yet")
			}
			return p.subnet.Up(ctx)
		},
	})
	if err != nil {
		return err
	}
	p.registry, err = startRegistryAt(ctx, p.file("registry"), p.host, p.durable)
	return err
}

// startNode starts containerd, kubelet and kube-proxy, and waits until the node is ready.
func (p *Plane) startNode(ctx context.Context) error {
	p.progress("starting containerd, kubelet and kube-proxy")
	if len(p.onOwnDisk) > 0 {
		if err := p.mountDisk(ctx); err != nil {
			return err
		}
	}
	if err := p.startBlockVolumes(ctx); err != nil {
		return err
	}
	if err := p.startContainerd(ctx); err != nil {
		return err
	}
	if err := Together(func() error { return p.startKubelet(ctx) }, func() error { return p.startKubeProxy(ctx) }); err != nil {
		return err
	}
	return p.waitNodeReady(ctx, func(context.Context) error { return nil })
}

// onNode returns a component that runs in the node's namespaces. Paths are resolved on the node.
func (p *Plane) onNode(name, program string, args ...string) Component {
	enter := `pid=$(cat "$1"); shift; exec nsenter --target "$pid" --mount --net --pid="/proc/$pid/ns/pid_for_children" -- "$@"`
	return Component{Name: name, Path: "/bin/sh", Root: true, Args: append([]string{"-c", enter, "sh", p.nodeFile("pid"), program}, args...)}
}

// writeNodeConfig fills in the placeholders of a configuration file, and writes it to the node's directory.
func (p *Plane) writeNodeConfig(file, content string) error {
	if err := writePrivate(p.nodeFile(file), []byte(p.expandPlaceholders(content))); err != nil {
		return fmt.Errorf("cannot write the node's %s: %w", filepath.Base(file), err)
	}
	return nil
}

// expandPlaceholders replaces the ${...} placeholders in text.
func (p *Plane) expandPlaceholders(text string) string {
	ttl, eviction := "5", noEviction
	if p.stockNode {
		ttl, eviction = "30", stockEviction
	}
	return strings.NewReplacer(
		"${DNS_TTL}", ttl, "${EVICTION}", eviction,
		"${INSIDE}", nodeMountPoint, "${REGISTRY}", p.registryHost(), "${CNI_PLUGINS}", apt.CNIPlugins, "${CGROUP}", cgroupOf(p.dir),
		"${NODE}", NodeName, "${NODE_ADDRESS}", p.subnet.Node(), "${PODS}", p.subnet.Pods(), "${DNS}", p.subnet.DNS(), "${FORWARD}", p.forwardDNS,
		"${PAUSE}", p.images[Pause], "${COREDNS}", p.images[CoreDNS], "${PROVISIONER}", p.images[Provisioner], "${NETWORK_POLICIES}", p.images[NetworkPolicies],
	).Replace(text)
}

func (p *Plane) registryHost() string {
	if p.registry == nil {
		return ""
	}
	return p.registry.Host()
}

// releaseNode releases the node's subnet, cgroups, registry and loop devices.
func (p *Plane) releaseNode() error {
	if p.subnet == nil {
		return nil
	}
	p.subnet.Release()
	errs := []error{RemoveCgroups(p.dir)}
	if p.registry != nil {
		errs = append(errs, p.registry.Stop())
	}
	if p.disks != nil {
		errs = append(errs, p.disks.Close())
	}
	return errors.Join(errs...)
}
