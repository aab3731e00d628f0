package cluster

import (
	"cmp"
	"context"
	"net/http"
	"path"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/apis/seal"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/credential"
)

// secretType is the type of stored credentials. The provider may write no other Secrets in steading-system.
const secretType corev1.SecretType = "steading.dev/context-credential" //nolint:gosec // This names a Secret type, and is not a credential.

// The stored Secret has these keys in addition to the credential's.
const (
	keyServer  = "server"
	keyCA      = "ca.crt"
	keyCluster = "cluster"
)

// storedOffer holds a Cluster's last working endpoint, and the Secret in steading-system that stores it.
type storedOffer struct {
	secret *corev1.Secret
	offer
}

// isOther reports whether the given cluster UID differs from the stored cluster UID. It returns false if either UID is unknown.
func (k *storedOffer) isOther(seen types.UID) bool {
	return k.cluster != "" && seen != "" && seen != k.cluster
}

func (k *storedOffer) replaced() *UnreachedError {
	return problem(steading.ReasonWrongAnswer, "the cluster at %s is not the cluster that the context was registered with", k.endpoint.Server)
}

// identityCheck is a transport that verifies the cluster's UID whenever a namespace is not found. Another cluster may just have taken over
// the URL, and a 404 from that cluster would make environments look deleted.
type identityCheck struct {
	http.RoundTripper
	to storedOffer
}

func (f identityCheck) RoundTrip(req *http.Request) (*http.Response, error) {
	res, err := f.RoundTripper.RoundTrip(req)
	if err != nil || res.StatusCode != http.StatusNotFound || path.Dir(req.URL.Path) != "/api/v1/namespaces" {
		return res, err
	}
	seen, err := f.to.endpoint.identify(req.Context(), &http.Client{Transport: f.RoundTripper})
	if err == nil && f.to.isOther(seen) {
		err = f.to.replaced()
	}
	if err != nil {
		res.Body.Close() //nolint:errcheck,gosec // The body is discarded.
		return nil, err
	}
	return res, nil
}

// moves reports whether an offer may lead to another cluster than the stored endpoint. If a UID is unknown, the server URLs decide.
func (k *storedOffer) moves(of *offer) bool {
	if k.cluster == "" || of.cluster == "" {
		return of.endpoint.Server != k.endpoint.Server
	}
	return of.cluster != k.cluster
}

// readStored returns the Cluster's stored endpoint, or nil.
func (e *external) readStored(ctx context.Context, mg *v1alpha1.Cluster) (*storedOffer, error) {
	s, err := e.keeper.Read(ctx, claimed(mg))
	if s == nil {
		return nil, err
	}
	at := Endpoint{Server: seal.NormalServer(string(s.Data[keyServer])), CA: s.Data[keyCA], Policy: e.policy,
		Credential: Credential{token: string(s.Data[keyToken]), cert: s.Data[keyCert], key: s.Data[keyKey]}}
	return &storedOffer{secret: s, offer: offer{endpoint: at, source: s.Annotations[credential.AnnotationSource], cluster: types.UID(s.Data[keyCluster])}}, nil
}

// storeVerified writes the verified endpoint in e.proof to the Cluster's Secret.
func (e *external) storeVerified(ctx context.Context, mg *v1alpha1.Cluster) error {
	at := e.proof.endpoint
	data := at.Credential.data()
	data[keyServer], data[keyCA], data[keyCluster] = []byte(at.Server), at.CA, []byte(e.proof.cluster)
	return e.keeper.Keep(ctx, claimed(mg), cmp.Or(e.stored, &storedOffer{}).secret, credential.Offer{Data: data, Version: e.proof.source})
}
