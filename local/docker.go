package local

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"

	"github.com/steading-dev/steading/cluster/machines"
)

// Dockerd names the daemon in the supervisor of a [DockerHost].
const Dockerd = "dockerd"

const dockerdProgram = "/usr/sbin/dockerd"

// dockerSettings keep containers running while the daemon is down. Without them, Docker 20.10 would also write its key to
// /etc/docker.
const dockerSettings = `{
  "hosts": ["tcp://${NODE_ADDRESS}:2376", "unix://${INSIDE}/docker.sock"],
  "tlsverify": true, "tlscacert": "${INSIDE}/tls/ca.crt", "tlscert": "${INSIDE}/tls/tls.crt", "tlskey": "${INSIDE}/tls/tls.key",
  "data-root": "${INSIDE}/docker", "deprecated-key-path": "${INSIDE}/key.json",
  "cgroup-parent": "/${CGROUP}", "exec-opts": ["native.cgroupdriver=cgroupfs"],
  "insecure-registries": ["${NODE_ADDRESS}/30"],
  "default-address-pools": [{"base": "172.30.0.0/16", "size": 28}],
  "live-restore": true
}`

// A DockerHost is a docker daemon in namespaces of its own, like those of a real node. It has no route beyond this machine.
type DockerHost struct {
	// Supervisor runs [Dockerd].
	Supervisor *Supervisor
	// Address is the host's address, and Endpoint is its daemon's.
	Address, Endpoint string
	// Credentials for Endpoint: ca.crt, tls.crt and tls.key.
	Credentials map[string][]byte
	// Socket is the daemon's local address, unix://path.
	Socket string
	// Registry that the daemon can pull from.
	Registry *Registry

	plane *Plane // without Kubernetes
}

// StartDockerHost starts a host. It needs root, and installs docker on Debian 12. Stop it when done; it also ends with this process.
func StartDockerHost(ctx context.Context, progress func(string)) (*DockerHost, error) {
	if os.Geteuid() != 0 {
		return nil, errors.New("cannot run a docker host: run this as root")
	}
	if err := provide(ctx, progress, "a docker host", append([]need{{dockerdProgram, "docker.io"}}, nodeNeeds...)); err != nil {
		return nil, err
	}
	p, err := newPlane(Options{Name: "docker", Progress: progress})
	if err != nil {
		return nil, err
	}
	h := &DockerHost{Supervisor: p.Supervisor, Socket: "unix://" + p.nodeFile("docker.sock"), plane: p}
	if err := h.start(ctx); err != nil {
		return nil, errors.Join(fmt.Errorf("cannot start a docker host: %w", err), p.abandon())
	}
	return h, nil
}

func (h *DockerHost) start(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	p := h.plane
	if err := p.startNamespaces(ctx); err != nil {
		return err
	}
	h.Address, h.Endpoint, h.Registry = p.subnet.node(), p.filled("tcp://${NODE_ADDRESS}:2376"), p.registry
	if err := errors.Join(h.makeCertificates(), p.settings("daemon.json", dockerSettings)); err != nil {
		return err
	}
	if _, err := h.Shell(ctx, machines.Firewall); err != nil {
		return err
	}
	// A killed daemon leaves its pid file behind, and its process may not be reaped yet.
	daemon := p.onNode(Dockerd, "/bin/sh", "-c", `rm -f /run/docker.pid; exec "$0" --config-file="$1"`, dockerdProgram, inside+"/daemon.json")
	daemon.Ready = h.ping
	return p.Supervisor.Start(ctx, daemon)
}

// Shell runs a script in the host's namespaces, and returns its output.
func (h *DockerHost) Shell(ctx context.Context, script string, args ...string) (string, error) {
	c := h.plane.onNode("shell", "/bin/sh", append([]string{"-ec", "PATH=$PATH:/usr/sbin\n" + script, "sh"}, args...)...)
	out, err := exec.CommandContext(ctx, c.Path, c.Args...).CombinedOutput() //nolint:gosec // A test's own script.
	if err != nil {
		return "", fmt.Errorf("a script failed on the docker host: %w: %s", err, out)
	}
	return string(out), nil
}

func (h *DockerHost) makeCertificates() error {
	ca, err := newAuthority("docker")
	if err != nil {
		return err
	}
	user, err := ca.client("steading")
	if err != nil {
		return err
	}
	h.Credentials = map[string][]byte{"ca.crt": ca.pem, "tls.crt": user.cert, "tls.key": user.key}
	server, err := ca.server(Dockerd, h.Address)
	if err != nil {
		return err
	}
	return server.write(h.plane.nodeFile("tls"), ca.pem)
}

func (h *DockerHost) ping(ctx context.Context) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://docker/_ping", nil)
	if err != nil {
		return err
	}
	socket := &http.Transport{DisableKeepAlives: true, DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
		return (&net.Dialer{}).DialContext(ctx, "unix", h.plane.nodeFile("docker.sock"))
	}}
	resp, err := socket.RoundTrip(req)
	if err != nil {
		return err
	}
	return resp.Body.Close()
}

// Stop ends the daemon and its containers, and removes what they wrote.
func (h *DockerHost) Stop() error { return h.plane.Stop() }
