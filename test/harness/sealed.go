package harness

import (
	"bytes"
	"testing"

	"filippo.io/age"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/seal"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// AgeIdentity gives the platform an age identity until the test ends.
func (s *Suite) AgeIdentity(t *testing.T) *age.X25519Identity {
	t.Helper()
	id, err := age.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	s.Create(t, &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: names.AgeIdentity},
		StringData: map[string]string{"identity.txt": id.String()},
	})
	return id
}

// ForEdge returns the plaintext of a sealed credential, which binds a token of the edge cluster to a tenant's Context.
func (s *Suite) ForEdge(t *testing.T, tenant, context, token string) seal.Plaintext {
	t.Helper()
	hash, err := seal.CASHA256(s.Edge.CA())
	if err != nil {
		t.Fatal(err)
	}
	return seal.Plaintext{Binding: seal.Binding{Tenant: tenant, Context: context, Server: s.Edge.Config().Host, CASHA256: hash}, Token: token}
}

// Sealed encrypts p and returns it as a Context's credentials.
func Sealed(t *testing.T, to *age.X25519Identity, p seal.Plaintext) steading.ContextCredentials {
	t.Helper()
	b := &bytes.Buffer{}
	if err := seal.Seal(b, p, to.Recipient()); err != nil {
		t.Fatal(err)
	}
	return steading.ContextCredentials{Age: b.String()}
}
