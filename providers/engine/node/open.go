package node

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"syscall"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/docker"
	"github.com/steading-dev/steading/providers/engine/mock"
	"github.com/steading-dev/steading/providers/engine/process"
	"github.com/steading-dev/steading/providers/engine/sshlogin"
	"github.com/steading-dev/steading/providers/engine/virt"
	"github.com/steading-dev/steading/providers/internal/addressfilter"
)

const (
	dialTimeout         = 10 * time.Second
	defaultDockerSocket = "/var/run/docker.sock"
)

// open returns the engine of the endpoint. It does not connect yet.
func (a access) open() (engine.Engine, error) {
	switch a.endpoint.Scheme {
	case "tcp", "unix":
		return a.openDocker()
	case "ssh":
		return a.openDockerOverSSH()
	case "process":
		return a.openProcess()
	case "virt-grpc":
		return a.openVirt()
	case "mock":
		return mock.New(nil), nil
	default:
		return nil, fmt.Errorf("%w: this provider has no engine for %s://", engine.ErrUnsupported, a.endpoint.Scheme)
	}
}

func (a access) openDocker() (_ engine.Engine, err error) {
	o := a.dockerOptions(a.endpoint.String())
	switch {
	case a.endpoint.Scheme == "unix":
		o.Dialer = &net.Dialer{Timeout: dialTimeout}
	case a.secret == nil:
		o.Dialer, err = a.plaintextDialer()
	default:
		o.Dialer = a.policy.Dialer(dialTimeout)
		o.TLS, err = a.mutualTLS()
	}
	if err != nil {
		return nil, err
	}
	return docker.New(o)
}

func (a access) openDockerOverSSH() (engine.Engine, error) {
	login, err := sshlogin.New(sshlogin.Options{
		Endpoint: a.endpoint, PrivateKey: a.secret[corev1.SSHAuthPrivateKey], HostKeys: a.hostKeys, Dial: a.policy.Dialer(dialTimeout).DialContext,
	})
	if err != nil {
		return nil, markKeyError(err)
	}
	o := a.dockerOptions("ssh://" + a.endpoint.Host)
	o.Tunnel = login.Tunnel(cmp.Or(a.endpoint.Path, defaultDockerSocket))
	return docker.New(o)
}

func (a access) dockerOptions(endpoint string) docker.Options {
	return docker.Options{Endpoint: endpoint, LogDriver: a.config.Docker.LogDriver, LogOptions: a.config.Docker.LogOptions, Untrusted: a.ofTenant}
}

func (a access) openProcess() (engine.Engine, error) {
	c := a.config.Process
	e, err := process.New(process.Options{
		Endpoint: a.endpoint, User: c.User, PrivateKey: a.secret[corev1.SSHAuthPrivateKey], HostKeys: a.hostKeys,
		Dial: a.policy.Dialer(dialTimeout).DialContext, DialRegistry: a.registryDialer().DialContext,
		Root: c.Root, PlainHTTPRegistries: c.PlainHTTPRegistries,
	})
	if err != nil {
		return nil, markKeyError(err)
	}
	return e, nil
}

// markKeyError wraps an error about the SSH private key with errCredential, and returns other errors unchanged.
func markKeyError(err error) error {
	if errors.Is(err, sshlogin.ErrPrivateKey) {
		return fmt.Errorf("%w: %w", errCredential, err)
	}
	return err
}

func (a access) openVirt() (_ engine.Engine, err error) {
	o := virt.Options{
		Address: a.endpoint.Host, Dialer: a.policy.Dialer(dialTimeout),
		Login: engine.Login{Username: string(a.secret[corev1.BasicAuthUsernameKey]), Password: string(a.secret[corev1.BasicAuthPasswordKey])},
	}
	if a.secret == nil {
		o.Dialer, err = a.plaintextDialer()
	} else {
		o.TLS, err = a.serverTLS()
	}
	if err != nil {
		return nil, err
	}
	return virt.New(o)
}

func (a access) serverTLS() (*tls.Config, error) {
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM(a.secret["ca.crt"]) {
		return nil, fmt.Errorf("%w: the Secret's ca.crt must contain the PEM certificate of the daemon's CA", errCredential)
	}
	return &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12}, nil
}

func (a access) mutualTLS() (*tls.Config, error) {
	config, err := a.serverTLS()
	if err != nil {
		return nil, err
	}
	for _, key := range []string{corev1.TLSCertKey, corev1.TLSPrivateKeyKey} {
		if len(a.secret[key]) == 0 {
			return nil, fmt.Errorf("%w: the Secret has no key %s: add the TLS client's file with --from-file=%[2]s=FILE", errCredential, key)
		}
	}
	pair, err := tls.X509KeyPair(a.secret[corev1.TLSCertKey], a.secret[corev1.TLSPrivateKeyKey])
	if err != nil {
		return nil, fmt.Errorf("%w: the Secret's tls.crt and tls.key must contain a PEM client certificate and its key: %w", errCredential, err)
	}
	config.Certificates = []tls.Certificate{pair}
	return config, nil
}

// plaintextDialer returns a dialer that connects only to the IP addresses in spec.plaintextEndpoints, where the operator allows connections
// without TLS.
func (a access) plaintextDialer() (*net.Dialer, error) {
	allowed, err := addressfilter.ParseAllowed("spec.plaintextEndpoints", a.config.PlaintextEndpoints)
	dialer := a.policy.Dialer(dialTimeout)
	check := dialer.Control
	dialer.Control = func(network, to string, c syscall.RawConn) error {
		at, _ := netip.ParseAddrPort(to) // On error, the zero address matches no prefix.
		if !slices.ContainsFunc(allowed, func(p netip.Prefix) bool { return p.Contains(at.Addr()) }) {
			return fmt.Errorf("%w: set credentialsSecretRef, or list %s in spec.plaintextEndpoints of the provider config", errCredential, at.Addr())
		}
		return check(network, to, c)
	}
	return dialer, err
}
