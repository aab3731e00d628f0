package recoverykit

import (
	"cmp"
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
	clientretry "k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/recovery"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
)

// temporaryAccess returns a recovery.Access that grants the provider access to one tenant's namespace at a time, for the duration of the read. It
// skips a tenant that has no namespace of its own, and therefore nothing to save.
func temporaryAccess(rights tenantrefs.Permissions) recovery.Access {
	return func(ctx context.Context, tenant string, read func() error) error {
		home := &runtimev1.Home{}
		if err := rights.Client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: names.Home(tenant)}, home); err != nil {
			return client.IgnoreNotFound(err)
		}
		id, claim := home.Spec.ForProvider.Identity, runtimev1.ClaimReference{Namespace: names.SystemNamespace, Name: tenant}
		right := tenantrefs.Binding(names.ProviderBackup, names.TenantNamespace(tenant), names.KitSecrets, names.BackupSecretsRole, id)
		err := rights.Grant(ctx, right, id, framework.TenantClaim(claim))
		switch {
		case kerrors.IsNotFound(err), kerrors.HasStatusCause(err, corev1.NamespaceTerminatingCause), kerrors.IsForbidden(err) && !framework.IsReady(home):
			return nil
		case err == nil: // Retry on Forbidden: each API server observes the new binding independently.
			err = clientretry.OnError(wait.Backoff{Steps: 20, Duration: 50 * time.Millisecond}, kerrors.IsForbidden, read)
		}
		return errors.Wrapf(cmp.Or(err, rights.Revoke(ctx, right)), "cannot save tenant %s", tenant)
	}
}
