package cluster

import (
	"context"

	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
)

// prepare sets up the RoleBinding, ExternalSecret and watches that are needed to read the Context's credential. An inline credential needs
// none of them.
func (e *external) prepare(ctx context.Context, mg *v1alpha1.Cluster) error {
	p := mg.Spec.ForProvider
	if p.Credentials.ExternalSecret == nil {
		if err := e.unrequestOld(ctx, mg); err != nil {
			return err
		}
	}
	if p.Credentials.Age == "" {
		if err := e.readAccess().Grant(ctx, reader(p), p.Identity, framework.ContextClaim(p.Claim)); err != nil {
			return err
		}
	}
	subjects, err := e.offers.Prepare(ctx, claimed(mg))
	e.informed.Of(ctx, mg.Name, subjects...)
	return err
}

// readAccess returns the helper that grants the provider read access to a tenant's namespace while a Context exists there.
func (e *external) readAccess() tenantrefs.Permissions {
	return tenantrefs.Permissions{Provider: names.ProviderRuntime, Client: e.client, Reader: e.reader, Uncached: e.reader, Claims: e.o.Claims}
}

// unrequestOld deletes the ExternalSecret of a Context that no longer specifies an ExternalSecret.
func (e *external) unrequestOld(ctx context.Context, mg *v1alpha1.Cluster) error {
	if mg.Status.AtProvider.Credential == "" || mg.Status.ObservedGeneration == mg.Generation {
		return nil
	}
	return e.offers.Unrequest(ctx, claimed(mg))
}

// reader returns the RoleBinding that lets the provider read a context's credential.
func reader(p v1alpha1.ClusterParameters) *rbacv1.RoleBinding {
	b := tenantrefs.Binding(names.ProviderRuntime, p.Claim.Namespace, names.ContextReader(p.Context), names.ContextCredentialReader, p.Identity)
	b.Labels[names.LabelContext] = p.Context
	return b
}
