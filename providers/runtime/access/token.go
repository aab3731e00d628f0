package access

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"

	"filippo.io/age"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

const (
	// tokenSeconds is the shortest token lifetime that Kubernetes allows.
	tokenSeconds int64 = 600
	// maxToken is the maximum size in bytes of a token from a tenant's cluster. It limits how much data that cluster can put into an
	// AccessRequest's status.
	maxToken = 16 << 10
)

var errNoRecipient = errors.New("spec.recipient is not an age public key: generate a key with age-keygen")

// issue returns a Kubernetes token for an environment on the context with the given name, encrypted to the recipient.
func (r *reconciler) issue(ctx context.Context, id v1alpha1.Identity, on, recipient string) (*v1alpha1.IssuedToken, error) {
	to, err := age.ParseX25519Recipient(recipient)
	if err != nil {
		return nil, errNoRecipient
	}
	t, err := r.clusterSet.Get(ctx, clusterclient.NameOf(id.Tenant, on))
	if err != nil {
		return nil, err
	}
	token, err := visitorToken(ctx, t, id)
	if kerrors.IsForbidden(err) && on != steading.PlatformContext {
		return nil, fmt.Errorf("the credential of context %s is not permitted to create the ServiceAccount %s or its tokens: %w", on, names.Visitor, err)
	}
	if err != nil {
		return nil, err
	}
	issued := &v1alpha1.IssuedToken{ExpiresAt: token.ExpirationTimestamp}
	if on != steading.PlatformContext {
		at, err := r.endpoints.Of(ctx, id.Tenant, on)
		if err != nil {
			return nil, err
		}
		issued.Server, issued.CABundle = at.Server, string(at.CA)
	}
	issued.Ciphertext, err = encrypt(token.Token, to)
	return issued, err
}

// visitorToken returns a token for the environment's visitor ServiceAccount. It creates the ServiceAccount on demand, so that environments
// that are never accessed do not need one. Deleting the namespace deletes the ServiceAccount and revokes its tokens.
func visitorToken(ctx context.Context, t *clusterclient.Cluster, id v1alpha1.Identity) (*authenticationv1.TokenRequestStatus, error) {
	namespace := &corev1.Namespace{}
	if err := t.Client.Get(ctx, client.ObjectKey{Name: names.EnvironmentNamespace(id.Tenant, id.Environment)}, namespace); err != nil {
		return nil, fmt.Errorf("cannot read the environment's namespace: %w", err)
	}
	if err := framework.Ours(namespace, id, ""); err != nil {
		return nil, err
	}
	named := metav1.ObjectMeta{Namespace: namespace.Name, Name: names.Visitor}
	account := &corev1.ServiceAccount{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: rbacv1.ServiceAccountKind}, ObjectMeta: named, AutomountServiceAccountToken: new(false)}
	binding := &rbacv1.RoleBinding{
		TypeMeta: metav1.TypeMeta{APIVersion: rbacv1.SchemeGroupVersion.String(), Kind: "RoleBinding"}, ObjectMeta: named,
		RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: names.EnvironmentOwnerRole},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: namespace.Name, Name: names.Visitor}},
	}
	for _, obj := range []client.Object{binding, account} {
		framework.Stamp(obj, id)
		if err := ensure.Apply(ctx, t.Client, obj, names.ProviderRuntime); err != nil {
			return nil, err
		}
	}
	request := &authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{ExpirationSeconds: new(tokenSeconds)}}
	if err := t.Client.SubResource("token").Create(ctx, account, request); err != nil {
		return nil, fmt.Errorf("cannot get a token: %w", err)
	}
	if len(request.Status.Token) > maxToken || request.Status.ExpirationTimestamp.IsZero() {
		return nil, fmt.Errorf("the cluster's token has no expiry, or is larger than %d bytes", maxToken)
	}
	return &request.Status, nil
}

func encrypt(token string, to age.Recipient) ([]byte, error) {
	var ciphertext bytes.Buffer
	w, err := age.Encrypt(&ciphertext, to)
	if err == nil {
		_, err = io.WriteString(w, token)
		err = errors.Join(err, w.Close())
	}
	return ciphertext.Bytes(), err
}
