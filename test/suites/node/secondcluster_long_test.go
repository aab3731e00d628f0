//go:build node && long

package node

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/netip"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/metadata"

	"github.com/steading-dev/steading/local"
)

// A secondCluster is a team's own cluster, with a real node and Traefik, and without Crossplane. Its node reaches only this machine.
type secondCluster struct {
	*local.Plane
	// ingressPort is Traefik's port on 127.0.0.1.
	ingressPort string
}

const traefikClass = `{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: traefik}, spec: {controller: traefik.io/ingress-controller}}`

func startSecondCluster(t *testing.T) secondCluster {
	t.Helper()
	say := func(line string) { t.Log(line) }
	plane, err := local.Start(context.WithoutCancel(t.Context()), local.Options{Name: "second", Node: local.NodeContainerd, Progress: say})
	must(t, err)
	t.Cleanup(func() { must(t, plane.Stop()) })
	c := secondCluster{Plane: plane}
	c.connectToPlatform(t)

	tools, err := local.BuildTools(t.Context(), say, local.Traefik)
	must(t, err)
	port, err := plane.ReservePort()
	must(t, err)
	c.ingressPort = strconv.Itoa(port)
	must(t, plane.Deploy(t.Context(), []byte(traefikClass)))
	must(t, plane.Supervisor.Start(t.Context(), local.Component{
		Name: "traefik", Path: tools.Path(local.Traefik), Env: []string{"KUBECONFIG=" + plane.Kubeconfig()},
		Args: []string{
			"--entrypoints.web.address=127.0.0.1:" + c.ingressPort, "--providers.kubernetesingress",
			"--global.checknewversion=false", "--global.sendanonymoususage=false", // Tests connect only to this machine.
		},
	}))
	return c
}

// connectToPlatform lets the node and its pods reach the platform's registry, and the servers that tests start on the platform's IP address.
func (c secondCluster) connectToPlatform(t *testing.T) {
	t.Helper()
	node, registry := filepath.Join(c.Dir(), "node"), suite.Registry.Host()
	pid, err := os.ReadFile(filepath.Join(node, "pid"))
	must(t, err)
	inNetworkOf(t, strings.TrimSpace(string(pid)), "ip route add "+suite.Plane.Address()+"/32 via "+c.Address())
	must(t, os.MkdirAll(filepath.Join(node, "registries", registry), 0o755))
	must(t, os.WriteFile(filepath.Join(node, "registries", registry, "hosts.toml"), fmt.Appendf(nil, "server = \"http://%s\"\n[host.\"http://%[1]s\"]\n", registry), 0o644))

	// After a failure, the platform still has the Context when the cluster stops. This route keeps its requests off the default route.
	subnet := netip.PrefixFrom(netip.MustParseAddr(c.Address()), 16).Masked().String()
	route := func(verb string) *exec.Cmd {
		return exec.Command("ip", "route", verb, "unreachable", subnet, "metric", "4000")
	}
	must(t, route("replace").Run())
	t.Cleanup(func() {
		if t.Failed() {
			t.Log("When the platform has stopped, run:", route("delete"))
			return
		}
		must(t, route("delete").Run())
	})
}

// forward listens in front of the API server, as a load balancer does. It returns the listener's URL, and a function that closes the listener
// and its connections.
func (c secondCluster) forward(t *testing.T) (server string, cut func()) {
	t.Helper()
	api, err := url.Parse(c.Config().Host)
	must(t, err)
	l, err := net.Listen("tcp", net.JoinHostPort(api.Hostname(), "0"))
	must(t, err)
	ctx, cut := context.WithCancel(t.Context())
	context.AfterFunc(ctx, func() { _ = l.Close() })
	go func() {
		for in, err := l.Accept(); err == nil; in, err = l.Accept() {
			go pipeTo(ctx, in, api.Host)
		}
	}()
	return "https://" + l.Addr().String(), cut
}

func pipeTo(ctx context.Context, in net.Conn, address string) {
	defer in.Close() //nolint:errcheck // The test has no use for the error.
	out, err := net.Dial("tcp", address)
	if err != nil {
		return
	}
	defer context.AfterFunc(ctx, func() { _ = out.Close() })()
	go func() {
		_, _ = io.Copy(out, in)
		_ = out.Close()
	}()
	_, _ = io.Copy(in, out)
}

// objects returns the sorted names of all objects of the cluster, except for events, which expire.
func (c secondCluster) objects(ctx context.Context) (all []string, _ error) {
	config := c.Config()
	config.QPS = -1
	groups, err := discovery.NewDiscoveryClientForConfigOrDie(config).ServerPreferredResources()
	if err != nil {
		return nil, err
	}
	reader := metadata.NewForConfigOrDie(config)
	for _, group := range groups {
		version, err := schema.ParseGroupVersion(group.GroupVersion)
		if err != nil {
			return nil, err
		}
		for _, r := range group.APIResources {
			if r.Name == "events" || r.Name == "componentstatuses" || !slices.Contains(r.Verbs, "list") {
				continue
			}
			list, err := reader.Resource(version.WithResource(r.Name)).List(ctx, metav1.ListOptions{})
			if err != nil {
				return nil, err
			}
			for _, o := range list.Items {
				all = append(all, r.Name+" "+o.Namespace+"/"+o.Name)
			}
		}
	}
	slices.Sort(all)
	return all, nil
}
