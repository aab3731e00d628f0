//go:build long

package signin

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"testing"

	"k8s.io/client-go/util/cert"

	"github.com/steading-dev/steading/gate/login"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/toolchain"
	"github.com/steading-dev/steading/test/harness/oidc"
)

// dexConfig is Dex's configuration, with the tests' own OIDC provider as the connector. Dex reads a user's groups from that provider at
// each refresh, so a test can change them while Dex runs.
const dexConfig = `
issuer: ${ISSUER}
storage: {type: memory}
web: {https: "${ADDRESS}", tlsCert: "${CERTIFICATE}", tlsKey: "${KEY}"}
oauth2: {skipApprovalScreen: true}
expiry: {idTokens: 10m}
staticClients:
- {id: "${CLIENT}", name: Steading, secret: "${SECRET}", redirectURIs: ["${REDIRECT}"]}
connectors:
- type: oidc
  id: company
  name: Company
  config:
    issuer: ${UPSTREAM}
    clientID: ${UPSTREAM_CLIENT}
    clientSecret: ${SECRET}
    redirectURI: ${ISSUER}/callback
    scopes: [email, offline_access]
    userNameKey: sub
    insecureEnableGroups: true
`

// A dexServer holds the host:port and the certificate of Dex. They are created before Dex runs, because the API server needs them at
// startup.
type dexServer struct {
	dir, address string
	roots        *x509.CertPool
	// upstream is the URL of the provider behind the running Dex.
	upstream string
}

func prepareDex(dir string) (*dexServer, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	d := &dexServer{dir: dir, address: l.Addr().String(), roots: x509.NewCertPool()}
	certificate, key, err := cert.GenerateSelfSignedCertKey("127.0.0.1", nil, nil)
	d.roots.AppendCertsFromPEM(certificate)
	return d, errors.Join(err, l.Close(), os.WriteFile(d.certificateFile(), certificate, 0o600), os.WriteFile(d.keyFile(), key, 0o600))
}

func (d *dexServer) issuer() string          { return "https://" + d.address + "/dex" }
func (d *dexServer) certificateFile() string { return filepath.Join(d.dir, "tls.crt") }
func (d *dexServer) keyFile() string         { return filepath.Join(d.dir, "tls.key") }

// start runs Dex with one client until the test ends, and returns the login service's settings for that client. The settings specify no
// scopes.
func (d *dexServer) start(t *testing.T, client, loginURL string, users oidc.Users) login.Provider {
	t.Helper()
	tools, err := local.BuildTools(t.Context(), func(line string) { t.Log(line) }, toolchain.Dex)
	must(t, err)
	d.upstream = oidc.Start(t, d.issuer()+"/callback", users)
	values := map[string]string{
		"ISSUER": d.issuer(), "ADDRESS": d.address, "CERTIFICATE": d.certificateFile(), "KEY": d.keyFile(),
		"CLIENT": client, "SECRET": oidc.ClientSecret, "REDIRECT": loginURL + login.CallbackPath,
		"UPSTREAM": d.upstream, "UPSTREAM_CLIENT": oidc.ClientID,
	}
	file := filepath.Join(t.TempDir(), "dex.yaml")
	must(t, os.WriteFile(file, []byte(os.Expand(dexConfig, func(name string) string { return values[name] })), 0o600))
	name, supervisor := "dex-"+client, suite.Plane.Supervisor
	must(t, supervisor.Start(t.Context(), local.Component{Name: name, Path: tools.Path(toolchain.Dex), Args: []string{"serve", file}, Ready: d.listens}))
	t.Cleanup(func() {
		if t.Failed() {
			log, _ := os.ReadFile(supervisor.Log(name))
			t.Logf("the log of Dex:\n%s", log)
		}
		must(t, supervisor.Stop(name))
	})
	return login.Provider{Issuer: d.issuer(), ClientID: client, ClientSecret: oidc.ClientSecret, Roots: d.roots}
}

func (d *dexServer) listens(ctx context.Context) error {
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", d.address)
	if err != nil {
		return fmt.Errorf("cannot connect to Dex: %w", err)
	}
	return conn.Close()
}
