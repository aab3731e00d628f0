package catalog

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"time"

	"filippo.io/age"
	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
)

// ErrNoKey indicates that the Secret with an owner's key cannot be used.
var ErrNoKey = errors.New("cannot use from.keySecretRef")

// OwnKeys returns the tenant's own keys if new bundles are encrypted only to them. It returns nil if new bundles are also encrypted to the
// platform's key.
func (c *Catalog) OwnKeys() *v1alpha1.Encryption {
	if c.Encryption == nil && c.Settings.RecipientsOnly {
		return &v1alpha1.Encryption{Recipients: c.Settings.Recipients}
	}
	return c.Encryption
}

// unlock adds the key that an owner has provided to a private bundle. The key is read on every call, so deleting its Secret revokes access.
func (c *Catalog) unlock(ctx context.Context, b *bundle.Bundle) (*bundle.Bundle, error) {
	if !b.Private || c.Key == nil {
		return b, nil
	}
	secret, err := c.catalogs.readSecret(ctx, c.Tenant, c.Key.Name)
	if kerrors.IsNotFound(err) {
		return nil, fmt.Errorf("%w: there is no Secret %s", ErrNoKey, c.Key.Name)
	}
	if err != nil {
		return nil, err
	}
	identities, err := age.ParseIdentities(bytes.NewReader(secret.Data[names.IdentityKey]))
	if err != nil { // Do not wrap err: it would quote the Secret.
		return nil, fmt.Errorf("%w: entry %s of Secret %s has no age private key", ErrNoKey, names.IdentityKey, c.Key.Name)
	}
	return b.With(identities), nil
}

// readSecret reads a Secret of a tenant's namespace.
func (cs *Catalogs) readSecret(ctx context.Context, tenant runtimev1.Identity, name string) (*corev1.Secret, error) {
	key, secret := client.ObjectKey{Namespace: names.TenantNamespace(tenant.Tenant), Name: name}, &corev1.Secret{}
	return secret, cs.withSecrets(ctx, tenant, "owner.key", func() error { return cs.rights.Uncached.Get(ctx, key, secret) })
}

// withSecrets gives the provider access to the Secrets of a tenant's namespace while use runs. purpose is part of the RoleBinding's name.
// It must contain a dot, so that it cannot collide with the name of an environment.
func (cs *Catalogs) withSecrets(ctx context.Context, tenant runtimev1.Identity, purpose string, use func() error) error {
	cs.reading.Lock()
	defer cs.reading.Unlock()
	right := tenantrefs.Binding(names.ProviderBackup, names.TenantNamespace(tenant.Tenant), names.BackupSecrets(purpose), names.BackupSecretsRole, tenant)
	err := cs.rights.Grant(ctx, right, tenant, framework.TenantClaim(runtimev1.ClaimReference{Namespace: names.SystemNamespace, Name: tenant.Tenant}))
	if err == nil {
		// Retry on Forbidden: the API server may have seen the deletion of the previous call's binding, but not yet the new binding.
		err = retry.OnError(wait.Backoff{Steps: 20, Duration: 50 * time.Millisecond}, kerrors.IsForbidden, use)
	}
	return cmp.Or(err, cs.rights.Revoke(ctx, right))
}
