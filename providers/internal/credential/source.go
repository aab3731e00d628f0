// Package credential reads the credential that a Context refers to, and stores the last one that worked. It handles both clusters and
// machines, and leaves the meaning of the keys to its caller.
package credential

import (
	"bytes"
	"context"
	"encoding/base64"
	"fmt"

	"filippo.io/age"
	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/apis/seal"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
)

// keyIdentity is the Secret key that holds the platform's age identities.
const keyIdentity = "identity.txt"

// A Context holds the fields of a Context claim, as copied into its managed resource.
type Context struct {
	// Owner is the managed resource that the Context's fields were copied into.
	Owner       client.Object
	Identity    v1alpha1.Identity
	Claim       v1alpha1.ClaimReference
	Credentials steading.ContextCredentials
	// Binding is the binding that a ciphertext must have been encrypted for.
	Binding seal.Binding
}

// An Offer holds a credential that was read from its source, but has not been tried yet.
type Offer struct {
	// Data holds the credential by Secret key.
	Data map[string][]byte
	// From names the credential's origin for messages. Version adds the origin's version, for the status.
	From, Version string
}

// A Source reads the credentials of Contexts. The provider needs permission to read Secrets in the Context's namespace, unless the
// credential is an age ciphertext.
type Source struct {
	// Provider is the provider's name.
	Provider string
	Client   client.Client
	// Reader does not cache.
	Reader client.Reader
	Mapper meta.RESTMapper
	Claims *framework.ClaimReporter
}

// Prepare creates the ExternalSecret that the claim specifies, if any. It returns the objects to watch for a new credential.
func (s Source) Prepare(ctx context.Context, c Context) ([]tenantrefs.Subject, error) {
	if c.Credentials.Age != "" {
		return nil, nil
	}
	secret := tenantrefs.Subject{Resource: tenantrefs.Secrets, Key: c.secret()}
	if c.Credentials.ExternalSecret == nil {
		return []tenantrefs.Subject{secret}, nil
	}
	m, err := s.mapping()
	if err != nil {
		return nil, err
	}
	return []tenantrefs.Subject{secret, {Resource: m.Resource, Key: secret.Key}}, s.request(ctx, c, m)
}

// secret returns the key of the credential's Secret in the claim's namespace.
func (c Context) secret() client.ObjectKey {
	if ref := c.Credentials.SecretRef; ref != nil {
		return client.ObjectKey{Namespace: c.Claim.Namespace, Name: ref.Name}
	}
	return client.ObjectKey{Namespace: c.Claim.Namespace, Name: names.ExternalCredential(c.Claim.Name)}
}

// Read returns the credential that the claim provides. An [UnreachedError] must be corrected by the claim's owner; any other error can be
// retried.
func (s Source) Read(ctx context.Context, c Context) (Offer, error) {
	switch {
	case c.Credentials.SecretRef != nil:
		return s.secret(ctx, c.secret(), steading.ReasonCredentialMissing, "create it, or name another Secret in spec.credentials.secretRef"+tenantrefs.KustomizeHint)
	case c.Credentials.ExternalSecret != nil:
		if err := s.fetched(ctx, c); err != nil {
			return Offer{}, err
		}
		return s.secret(ctx, c.secret(), steading.ReasonCredentialPending, "the External Secrets operator has not created it yet")
	case c.Credentials.Age != "":
		return s.open(ctx, c)
	}
	return Offer{}, Problem(steading.ReasonCredentialMissing, "spec.credentials is empty: set one of the fields secretRef, externalSecret or age")
}

func (s Source) secret(ctx context.Context, key client.ObjectKey, absent xpv2.ConditionReason, advice string) (Offer, error) {
	secret := &corev1.Secret{}
	err := s.Reader.Get(ctx, key, secret)
	if kerrors.IsNotFound(err) {
		return Offer{}, Problem(absent, "there is no Secret %s: %s", key, advice)
	}
	if err != nil {
		return Offer{}, errors.Wrapf(err, "cannot read Secret %s", key)
	}
	version := names.CredentialVersion(key.Namespace, key.Name, secret.ResourceVersion)
	return Offer{Data: decodePEM(secret.Data), From: "Secret " + key.String(), Version: version}, nil
}

// decodePEM decodes certificates and keys that are still base64, as when they were copied out of a kubeconfig.
func decodePEM(data map[string][]byte) map[string][]byte {
	for key, value := range data {
		if plain, err := base64.StdEncoding.DecodeString(string(bytes.TrimSpace(value))); err == nil && bytes.Contains(plain, []byte("-----BEGIN ")) {
			data[key] = plain
		}
	}
	return data
}

func (s Source) open(ctx context.Context, c Context) (Offer, error) {
	const from = "the ciphertext in spec.credentials.age"
	ids, err := s.identities(ctx)
	if err != nil {
		return Offer{}, err
	}
	plain, err := seal.Open(c.Credentials.Age, c.Binding, ids...)
	if err != nil {
		return Offer{}, Problem(steading.ReasonCiphertextRefused, "%s is refused: %s", from, err)
	}
	return Offer{Data: decodePEM(plain.Data()), From: from, Version: fmt.Sprintf("age ciphertext of the claim, generation %d", c.Owner.GetGeneration())}, nil
}

// identities reads the platform's age private keys.
func (s Source) identities(ctx context.Context) ([]age.Identity, error) {
	secret := &corev1.Secret{}
	key := client.ObjectKey{Namespace: names.SystemNamespace, Name: names.AgeIdentity}
	err := s.Reader.Get(ctx, key, secret)
	if kerrors.IsNotFound(err) || err == nil && len(secret.Data[keyIdentity]) == 0 {
		return nil, Problem(steading.ReasonCredentialMissing, "this platform has no age identity (key %s of Secret %s), so it cannot decrypt the ciphertext: ask the operator to create an identity, or use secretRef or externalSecret", keyIdentity, key)
	}
	if err != nil {
		return nil, errors.Wrapf(err, "cannot read Secret %s", key)
	}
	ids, err := age.ParseIdentities(bytes.NewReader(secret.Data[keyIdentity]))
	if err != nil {
		// Do not wrap the parser's error, which may quote a line of the private key file.
		return nil, Problem(steading.ReasonCredentialMissing, "key %s of Secret %s does not contain valid age identities: ask the operator to repair it", keyIdentity, key)
	}
	return ids, nil
}
