package cluster

import (
	"cmp"
	"context"
	"crypto/tls"
	"fmt"
	"net"
	"net/url"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/credential"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// Endpoints looks up the stored endpoints of Contexts' clusters. It works on every replica.
type Endpoints struct{ connector *connector }

// NewEndpoints returns an Endpoints that reads what the Cluster controller has stored.
func NewEndpoints(mgr manager.Manager, o framework.Options) Endpoints {
	return Endpoints{&connector{
		client: mgr.GetClient(), reader: mgr.GetAPIReader(), controlPlane: mgr.GetConfig().Host,
		keeper: credential.Keeper{Reader: mgr.GetAPIReader(), Claims: o.Claims},
	}}
}

// Of returns the last working endpoint of a tenant's Context.
func (e Endpoints) Of(ctx context.Context, tenant, name string) (Endpoint, error) {
	mg := &v1alpha1.Cluster{}
	err := e.connector.reader.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: names.Context(tenant, name)}, mg)
	if kerrors.IsNotFound(err) || err == nil && mg.Spec.ForProvider.Identity.Tenant != tenant {
		return Endpoint{}, fmt.Errorf("tenant %s has no cluster context named %s", tenant, name)
	}
	if err != nil {
		return Endpoint{}, err
	}
	policy, err := e.connector.policy(ctx, mg)
	if err != nil {
		return Endpoint{}, err
	}
	k, err := (&external{connector: e.connector, policy: policy}).readStored(ctx, mg)
	if k == nil {
		return Endpoint{}, cmp.Or(err, fmt.Errorf("the cluster of context %s was never reached: see the Context's status message", name))
	}
	return k.endpoint, nil
}

// Dial opens a plain TCP connection to the API server, over which the caller's client runs its own TLS. Dial first verifies the server's
// certificate on a separate connection to the same IP address, because the tenant could have pointed the hostname at another host.
func (e Endpoint) Dial(ctx context.Context) (net.Conn, error) {
	server, err := url.Parse(e.Server)
	if err != nil {
		return nil, err
	}
	pool, err := roots(e.CA)
	if err != nil {
		return nil, err
	}
	d := &tls.Dialer{NetDialer: e.Policy.Dialer(dialTimeout), Config: &tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS12}}
	verified, err := d.DialContext(ctx, "tcp", net.JoinHostPort(server.Hostname(), cmp.Or(server.Port(), "443")))
	if err != nil {
		return nil, err
	}
	defer verified.Close() //nolint:errcheck // This connection only verifies the certificate, and carries no data.
	return d.NetDialer.DialContext(ctx, "tcp", verified.RemoteAddr().String())
}
