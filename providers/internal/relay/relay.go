// Package relay serves an aggregated API whose subresources are streams: logs, commands and TCP connections.
//
// Every replica of a provider serves the API, with the certificate and the Service that Crossplane creates for each package. The leader
// registers the APIService only while an AccessRequest needs it, because an unavailable APIService blocks the deletion of all namespaces.
package relay

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/manager"
)

// Flags holds the flags of a provider that serves a relay. Crossplane sets all of their environment variables except RELAY_ADDRESS.
type Flags struct {
	RelayAddress      string `help:"Address to serve the relay of kubectl steading at; 0 disables the relay." default:":9443" env:"RELAY_ADDRESS"`
	TLSServerCertsDir string `help:"Directory with the relay's tls.crt, tls.key and ca.crt. If unset, the relay is disabled." env:"TLS_SERVER_CERTS_DIR"`
	RevisionName      string `hidden:"" env:"REVISION_NAME"`
	RevisionUID       string `hidden:"" env:"REVISION_UID"`
}

// Enabled reports whether the provider serves its relay.
func (f Flags) Enabled() bool { return f.RelayAddress != "0" && f.TLSServerCertsDir != "" }

// An API is a group of subresources.
type API struct {
	Group string
	// Subresources holds the handlers by RESOURCE/SUBRESOURCE, as RBAC names them.
	Subresources map[string]Subresource
}

// A Subresource handles GET requests.
type Subresource struct {
	// Verb is the RBAC verb that the caller needs. The relay checks it because the API server checks only get, which read-only roles for
	// all resources also have.
	Verb string
	// OfOperators serves the subresource in steading-system, instead of in the namespaces of tenants.
	OfOperators bool
	// Serve handles a request for a tenant's claim, or for an operator's object if tenant is empty. It returns an error only if it has
	// written nothing.
	Serve func(w http.ResponseWriter, r *http.Request, tenant, name string) error
}

// Setup adds the server and its registration to the manager, whose scheme needs the kind AccessRequest.
func (a API) Setup(mgr manager.Manager, f Flags, log logging.Logger) error {
	if f.TLSServerCertsDir == "" {
		return nil
	}
	if !f.Enabled() { // Delete an APIService that a crash left before the relay was turned off.
		return mgr.Add(manager.RunnableFunc(func(ctx context.Context) error {
			r := &registration{wanted: apiService(a.Group, service{}, f), client: mgr.GetClient(), log: log}
			r.report(r.withdraw(ctx))
			return nil
		}))
	}
	cert, at, err := f.load()
	if err != nil {
		return fmt.Errorf("cannot serve %s: %w; --relay-address=0 disables the relay", a.Group, err)
	}
	return errors.Join(
		mgr.Add(&server{address: f.RelayAddress, cert: cert, handler: a.handler(&guard{client: mgr.GetClient(), reader: mgr.GetAPIReader()})}),
		mgr.Add(manager.RunnableFunc(func(ctx context.Context) error {
			r := &registration{group: a.Group, wanted: apiService(a.Group, at, f), client: mgr.GetClient(), log: log}
			r.run(ctx, mgr)
			return nil
		})),
	)
}

// A service is the Service through which the API server reaches the relay.
type service struct {
	namespace, name string
	port            int64
	ca              []byte
}

// load reads the certificate, and derives the Service from it, since the Service's name depends on how the package was installed.
func (f Flags) load() (cert tls.Certificate, at service, err error) {
	_, port, _ := net.SplitHostPort(f.RelayAddress)
	if at.port, err = strconv.ParseInt(port, 10, 32); err != nil {
		return cert, at, fmt.Errorf("the address %q is not [host]:port", f.RelayAddress)
	}
	file := func(name string) string { return filepath.Join(f.TLSServerCertsDir, name) }
	if cert, err = tls.LoadX509KeyPair(file(corev1.TLSCertKey), file(corev1.TLSPrivateKeyKey)); err != nil {
		return cert, at, err
	}
	if at.ca, err = os.ReadFile(file("ca.crt")); err != nil {
		return cert, at, err
	}
	for _, host := range cert.Leaf.DNSNames {
		if name, ok := strings.CutSuffix(host, ".svc"); ok {
			at.name, at.namespace, _ = strings.Cut(name, ".")
			return cert, at, nil
		}
	}
	return cert, at, fmt.Errorf("%s is not issued for a DNS name of the form SERVICE.NAMESPACE.svc", file(corev1.TLSCertKey))
}

type server struct {
	address string
	cert    tls.Certificate
	handler http.Handler
}

// NeedLeaderElection returns false, because the Service routes to every replica.
func (s *server) NeedLeaderElection() bool { return false }

// Start serves until ctx is done, which also closes all streams.
func (s *server) Start(ctx context.Context) error {
	h := &http.Server{
		Addr: s.address, Handler: s.handler, ReadHeaderTimeout: 30 * time.Second, IdleTimeout: 2 * time.Minute,
		BaseContext: func(net.Listener) context.Context { return ctx },
		TLSConfig:   &tls.Config{Certificates: []tls.Certificate{s.cert}, ClientAuth: tls.RequestClientCert, MinVersion: tls.VersionTLS12},
	}
	defer context.AfterFunc(ctx, func() { _ = h.Close() })()
	if err := h.ListenAndServeTLS("", ""); !errors.Is(err, http.ErrServerClosed) {
		return fmt.Errorf("cannot serve the relay: %w", err)
	}
	return nil
}
