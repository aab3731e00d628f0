//go:build long && node

package local

import (
	"context"
	"crypto/ecdsa"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/local/internal/subnet"
)

// This file starts the two halves of a plane with a real node on different machines, with the steps of startReal. An emulated machine can
// run the node, but it is too slow for the API server.

// NodeSettings describes a control plane to the machine that runs its node.
type NodeSettings struct {
	Link, Server, Registry, Pause string
	CA, CAKey                     []byte
}

// StartWithoutNode starts a plane that lacks containerd, the kubelet and kube-proxy. It applies CoreDNS, which waits for a node. The
// directory files receives the settings and the binaries for [StartOnlyNode].
func StartWithoutNode(ctx context.Context, progress func(string), files string) (*Plane, *NodeSettings, error) {
	tools, err := BuildTools(ctx, progress, Etcd, KubeAPIServer, ControllerManager, Scheduler, Kubelet, KubeProxy, Pause, CoreDNS)
	if err != nil {
		return nil, nil, err
	}
	p, err := newPlane(Options{Progress: progress})
	if err != nil {
		return nil, nil, err
	}
	p.tools = tools
	var settings *NodeSettings
	err = inOrder(ctx,
		func(ctx context.Context) error { return CanRunNode(ctx, progress) },
		p.startNamespaces, // The control plane needs the link's IP address.
		p.startKubernetes,
		p.startControllers,
		func(ctx context.Context) error { return p.pushNodeImages(ctx, tools, Pause, CoreDNS) },
		func(ctx context.Context) error {
			p.forwardDNS = "forward . " + p.subnet.UplinkDNS()
			coreDNS, err := p.readAddons("coredns")
			return errors.Join(err, p.Apply(ctx, coreDNS...))
		},
		func(ctx context.Context) error {
			settings, err = p.writeNodeFiles(ctx, files)
			return err
		},
	)
	if err != nil {
		return nil, nil, errors.Join(err, p.abandon())
	}
	return p, settings, nil
}

const settingsFile = "settings.json"

func (p *Plane) writeNodeFiles(ctx context.Context, dir string) (*NodeSettings, error) {
	key, err := keyPEM(p.ca.key.(*ecdsa.PrivateKey)) //nolint:forcetypeassert // newAuthority creates no other kind of key.
	if err != nil {
		return nil, err
	}
	settings := &NodeSettings{Link: p.subnet.Link(), Server: p.server, Registry: p.registryHost(), Pause: p.images[Pause], CA: p.ca.pem, CAKey: key}
	content, err := json.Marshal(settings)
	if err != nil {
		return nil, err
	}
	err = writePrivate(dir+"/"+settingsFile, content)
	for _, tool := range []Tool{Kubelet, KubeProxy} {
		err = errors.Join(err, exec.CommandContext(ctx, "cp", p.tools.Path(tool), dir).Run())
	}
	return settings, err
}

// ReadNodeSettings reads the settings in the working directory. It also reserves all networks before the control plane's, so that the
// next node on this machine gets the same IP addresses. The caller must keep the returned networks until that node has started.
func ReadNodeSettings() (*NodeSettings, []*subnet.Subnet, error) {
	content, err := os.ReadFile(settingsFile)
	if err != nil {
		return nil, nil, err
	}
	settings := &NodeSettings{}
	err = json.Unmarshal(content, settings)
	if err != nil {
		return nil, nil, err
	}
	var reserved []*subnet.Subnet
	for {
		network, err := subnet.New(func(string) {})
		if err != nil {
			return nil, nil, err
		}
		if network.Link() == settings.Link {
			network.Release()
			return settings, reserved, nil
		}
		reserved = append(reserved, network)
	}
}

// StartOnlyNode starts the node of a plane from [StartWithoutNode], with an uplink. The working directory must contain that plane's files,
// and this machine must forward the ports of the API server and of the registry to it. It does not wait until the node is ready.
func StartOnlyNode(ctx context.Context, progress func(string), settings *NodeSettings, dir string) (*Plane, error) {
	p, err := newPlane(Options{Dir: dir, Progress: progress})
	if err != nil {
		return nil, err
	}
	p.tools = &Toolchain{} // Its paths are relative to the working directory.
	p.server, p.images[Pause] = settings.Server, settings.Pause
	err = inOrder(ctx,
		func(context.Context) error { return p.connect(settings) },
		func(ctx context.Context) error { return CanRunExamples(ctx, progress) },
		p.startNamespaces,
		func(context.Context) error {
			p.registry.host = settings.Registry
			if exists(p.nodeFile("no-nfqueue")) {
				return errors.New("the node cannot enforce network policies")
			}
			return nil
		},
		p.startUplink, p.startContainerd, p.startKubelet, p.startKubeProxy,
	)
	if err != nil {
		return nil, errors.Join(err, p.abandon())
	}
	return p, nil
}

// connect creates the administrator's certificate and client for a control plane on another machine.
func (p *Plane) connect(settings *NodeSettings) error {
	var err error
	p.ca, err = parseAuthority(pair{cert: settings.CA, key: settings.CAKey})
	if err != nil {
		return err
	}
	admin, err := p.ca.client(users["admin"].name, users["admin"].groups...)
	if err != nil {
		return err
	}
	p.config = &rest.Config{Host: p.server, TLSClientConfig: rest.TLSClientConfig{CAData: p.ca.pem, CertData: admin.cert, KeyData: admin.key}}
	p.client, err = client.New(p.config, client.Options{Scheme: scheme})
	return errors.Join(err, admin.write(p.file("pki/admin"), p.ca.pem))
}

// LogTails returns the end of each component's log.
func (p *Plane) LogTails() string {
	var all strings.Builder
	for _, name := range p.Supervisor.Components() {
		log, _ := os.ReadFile(p.Supervisor.Log(name))
		fmt.Fprintf(&all, "== %s\n%s\n", name, tail(string(log), 15))
	}
	return all.String()
}

func inOrder(ctx context.Context, steps ...func(context.Context) error) error {
	for _, step := range steps {
		err := step(ctx)
		if err != nil {
			return err
		}
	}
	return nil
}
