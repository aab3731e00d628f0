package contexts

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/internal/client"
)

// tokens returns the Secrets of the account's tokens. Deleting such a Secret revokes its token.
func (a account) tokens(ctx context.Context, cluster *client.Client) (refs []client.Ref, _ error) {
	ref := secrets.Named(a.Namespace, "")
	ref.Fields = "type=" + string(corev1.SecretTypeServiceAccountToken)
	all, err := client.List[metav1.PartialObjectMetadata](ctx, cluster, ref)
	if err != nil {
		return nil, fmt.Errorf("cannot list the tokens of the ServiceAccount %s/%s: %w", a.Namespace, a.Name, err)
	}
	for _, s := range all {
		if s.Annotations[corev1.ServiceAccountNameKey] == a.Name {
			one := secrets.Named(a.Namespace, s.Name)
			one.UID = s.UID
			refs = append(refs, one)
		}
	}
	return refs, nil
}

// issueToken returns a new token of the account. The token comes from a Secret and does not expire, because the platform does not renew
// tokens. The Secret has the account's name, with a suffix if an earlier token has that name.
func (a account) issueToken(ctx context.Context, cluster *client.Client) (token []byte, _ error) {
	ref := secrets.Named(a.Namespace, "")
	secret := &corev1.Secret{ObjectMeta: a.ObjectMeta, Type: corev1.SecretTypeServiceAccountToken}
	secret.Annotations = map[string]string{corev1.ServiceAccountNameKey: a.Name}
	err := cluster.Create(ctx, ref, secret)
	if kerrors.IsAlreadyExists(err) {
		secret.Name = ""
		secret.GenerateName = a.Name + "-"
		err = cluster.Create(ctx, ref, secret)
	}
	if err != nil {
		return nil, fmt.Errorf("cannot create secrets/%s on the cluster: %w", a.Name, err)
	}
	ref.Name = secret.Name
	err = client.Poll(ctx, 0, func() (bool, error) {
		filled, err := client.Get[corev1.Secret](ctx, cluster, ref)
		if err == nil {
			token = filled.Data[corev1.ServiceAccountTokenKey]
		}
		return len(token) > 0, err
	})
	if err != nil {
		return nil, fmt.Errorf("the cluster issued no token in the Secret %s/%s; check that its kube-controller-manager runs: %w", ref.Namespace, ref.Name, err)
	}
	return token, nil
}
