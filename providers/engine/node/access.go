package node

import (
	"context"
	"crypto/sha256"
	"fmt"
	"net/url"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/internal/addressfilter"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// errCredential marks a Secret that is missing or unusable.
var errCredential = errors.New("cannot use the credentials")

// access holds the endpoint, credentials and settings that are needed to connect to a node.
type access struct {
	endpoint *url.URL
	hostKeys []string
	// secret is nil for an operator's node without credentials.
	secret map[string][]byte
	config v1alpha1.ProviderConfigSpec
	policy addressfilter.Policy
	// ofTenant is true for a tenant's machine, whose EngineNode belongs to a Context.
	ofTenant bool
}

// accessTo reads a node's Secret and provider config.
func (e *Engines) accessTo(ctx context.Context, n *v1alpha1.EngineNode) (access, error) {
	secret, key := &corev1.Secret{}, secretOf(n)
	if key.Name == "" {
		return e.accessWith(ctx, n, nil)
	}
	if err := e.client.Get(ctx, key, secret); kerrors.IsNotFound(err) || (err == nil && len(secret.Data) == 0) {
		return access{}, fmt.Errorf("%w: create Secret %s with the keys ca.crt, tls.crt and tls.key (for TLS), or with the key ssh-privatekey (for SSH)", errCredential, key)
	} else if err != nil {
		return access{}, errors.Wrapf(err, "cannot read Secret %s", key)
	}
	return e.accessWith(ctx, n, secret.Data)
}

// secretOf returns the key of a node's credentials Secret. The name is empty for a node without credentials.
func secretOf(n *v1alpha1.EngineNode) client.ObjectKey {
	if n.Spec.ForProvider.Context != nil {
		return contextOf(n).Kept()
	}
	return client.ObjectKey{Namespace: n.Namespace, Name: ptr.Deref(n.Spec.ForProvider.CredentialsSecretRef, xpv2.LocalSecretReference{}).Name}
}

func (e *Engines) accessWith(ctx context.Context, n *v1alpha1.EngineNode, secret map[string][]byte) (a access, err error) {
	a.secret, a.hostKeys = secret, n.Spec.ForProvider.HostKeys
	a.policy = addressfilter.Policy{What: "engine node", Setting: "spec.forProvider.endpoint", AllowedBy: "spec.allowedEndpoints"}
	if n.Spec.ForProvider.Context != nil {
		a.ofTenant = true
		a.policy.What, a.policy.Setting = "context", "spec.machine.endpoint"
	}
	if a.endpoint, err = url.Parse(n.Spec.ForProvider.Endpoint); err != nil {
		return a, errors.Wrap(err, "cannot read the endpoint")
	}
	if a.config, err = ConfigOf(ctx, e.client, n); err != nil {
		return a, err
	}
	a.policy.Allowed, err = addressfilter.ParseAllowed(a.policy.AllowedBy, a.config.AllowedEndpoints)
	if err != nil {
		return a, err
	}
	a.policy.ControlPlane, err = addressfilter.Of(ctx, e.controlPlane)
	return a, err
}

// ConfigOf returns an object's provider config. The default config need not exist. For a tenant's machine, the result has only the settings
// that are safe to expose to the tenant.
func ConfigOf(ctx context.Context, c client.Client, obj client.Object) (v1alpha1.ProviderConfigSpec, error) {
	config, err := framework.ConfigOf[v1alpha1.ProviderConfigSpec](ctx, c, obj)
	if _, key := framework.ConfigRef(obj); key == (client.ObjectKey{Name: names.DefaultProviderConfig}) {
		err = client.IgnoreNotFound(err)
	}
	if n, ok := obj.(*v1alpha1.EngineNode); ok && n.Spec.ForProvider.Context != nil {
		config = v1alpha1.ProviderConfigSpec{
			AllowedEndpoints: config.AllowedEndpoints, StopTimeoutSeconds: config.StopTimeoutSeconds,
			Process: v1alpha1.ProcessConfig{PlainHTTPRegistries: config.Process.PlainHTTPRegistries},
		}
	}
	return config, err
}

// digest returns a hash that changes when the connection must be reopened.
func (a access) digest() [sha256.Size]byte {
	if a.endpoint.Scheme == "mock" { // Reopening a mock engine would lose its workloads.
		return sha256.Sum256([]byte(a.endpoint.String()))
	}
	c := a.config
	return sha256.Sum256(fmt.Appendf(nil, "%q %q %q %q %q %#v %#v", a.endpoint, a.hostKeys, a.secret, a.policy.Key(), c.PlaintextEndpoints, c.Docker, c.Process))
}
