package cluster

import (
	"context"

	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/apis/seal"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/credential"
)

// An offer holds the endpoint that the Context specifies, and the source of its credential.
type offer struct {
	endpoint Endpoint
	source   string
	// cluster is the UID of the cluster's namespace kube-system, as found by the probe; see [answer].
	cluster types.UID
}

// claimed returns the credential.Context of a Cluster. Its Binding.CASHA256 is empty if spec.caBundle contains no certificate.
func claimed(mg *v1alpha1.Cluster) credential.Context {
	p := mg.Spec.ForProvider
	hash, _ := seal.CASHA256(p.CABundle)
	return credential.Context{
		Owner: mg, Identity: p.Identity, Claim: p.Claim, Credentials: p.Credentials,
		Binding: seal.Binding{Tenant: p.Identity.Tenant, Context: p.Context, Server: p.Server, CASHA256: hash},
	}
}

// readOffer reads the endpoint that the Context specifies. An [UnreachedError] means that the endpoint is invalid. Any other error means
// that the read failed.
func (e *external) readOffer(ctx context.Context, mg *v1alpha1.Cluster) (offer, error) {
	p := mg.Spec.ForProvider
	sealed := p.Credentials.Age != ""
	if _, err := roots(p.CABundle); err != nil && sealed {
		return offer{}, err
	}
	of, err := e.offers.Read(ctx, claimed(mg))
	if err != nil {
		return offer{}, err
	}
	c, err := credentialOf(of.Data)
	switch {
	case err != nil && sealed:
		return offer{}, problem(steading.ReasonCiphertextRefused, "%s is refused: %s", of.From, err)
	case err != nil:
		return offer{}, problem(steading.ReasonCredentialMissing, "%s: %s", of.From, err)
	}
	endpoint, err := NewEndpoint(p.Server, p.CABundle, c, e.policy)
	return offer{endpoint: endpoint, source: of.Version}, err
}
