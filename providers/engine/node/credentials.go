package node

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/seal"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/credential"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
)

const (
	// storedCredentialType is the type of the Secrets that store the last working credential. It is the only type of Secret that this provider may
	// write.
	storedCredentialType corev1.SecretType = "steading.dev/machine-credential" //nolint:gosec // The name of a type, not a credential.
	// tryTimeout is the timeout for testing a new credential. It leaves the reconcile enough time to fall back to the last working
	// credential.
	tryTimeout = 20 * time.Second
)

// credentials reads and stores the credentials of Contexts' nodes.
type credentials struct {
	source  credential.Source
	keeper  credential.Keeper
	rights  tenantrefs.Permissions
	watches *tenantrefs.Watches
	claims  *framework.ClaimReporter
}

func newCredentials(mgr manager.Manager, claims *framework.ClaimReporter, watches *tenantrefs.Watches) credentials {
	c, r := mgr.GetClient(), mgr.GetAPIReader()
	return credentials{
		source:  credential.Source{Provider: names.ProviderEngine, Client: c, Reader: r, Mapper: mgr.GetRESTMapper(), Claims: claims},
		keeper:  credential.Keeper{Type: storedCredentialType, Client: c, Reader: r, Claims: claims},
		rights:  tenantrefs.Permissions{Provider: names.ProviderEngine, Client: c, Reader: r, Uncached: r, Claims: claims},
		watches: watches,
		claims:  claims,
	}
}

// contextOf returns the Context that a composed node belongs to.
func contextOf(n *v1alpha1.EngineNode) credential.Context {
	p, c := n.Spec.ForProvider, n.Spec.ForProvider.Context
	return credential.Context{
		Owner: n, Identity: c.Identity, Claim: c.Claim, Credentials: c.Credentials,
		Binding: seal.ForMachine(c.Identity.Tenant, c.Claim.Name, p.Endpoint, p.HostKeys),
	}
}

// readerBindingOf returns the RoleBinding that lets the provider read in the tenant's namespace.
func readerBindingOf(n *v1alpha1.EngineNode) *rbacv1.RoleBinding {
	c := n.Spec.ForProvider.Context
	return tenantrefs.Binding(names.ProviderEngine, c.Claim.Namespace, names.MachineReader(c.Claim.Name), names.MachineReaderRole, c.Identity)
}

// renew reads the Context's credential, and stores it if it has changed and the machine accepts it.
func (e *tenantNode) renew(ctx context.Context, n *v1alpha1.EngineNode) error {
	c := contextOf(n)
	of, refused := e.readCredential(ctx, n)
	if refused == nil && (e.kept == nil || !maps.EqualFunc(of.Data, e.kept.Data, bytes.Equal)) {
		refused = e.testCredential(ctx, n, of)
		if refused == nil {
			return e.keep(ctx, n, of)
		}
	}
	// Rewrite the stored credential Secret in two cases: if it was adopted and does not have this Context's identity yet, and if it was
	// deleted.
	if e.kept != nil && (!framework.Stamped(e.kept, c.Identity) || meta.WasDeleted(e.kept) && !meta.WasDeleted(n)) {
		return cmp.Or(e.keeper.Keep(ctx, c, e.kept, credential.Offer{Data: e.kept.Data, Version: e.kept.Annotations[credential.AnnotationSource]}), refused)
	}
	return refused
}

// keep stores a credential that works, and updates e.kept.
func (e *tenantNode) keep(ctx context.Context, n *v1alpha1.EngineNode, of credential.Offer) (err error) {
	if err := e.keeper.Keep(ctx, contextOf(n), e.kept, of); err != nil {
		return err
	}
	e.kept, err = e.keeper.Read(ctx, contextOf(n))
	return err
}

// readCredential reads the Context's credential, and watches its source for changes. The result has only the keys that the endpoint needs.
func (e *tenantNode) readCredential(ctx context.Context, n *v1alpha1.EngineNode) (of credential.Offer, _ error) {
	c := contextOf(n)
	// Always create the RoleBinding. An encrypted credential in the Context can be read without it, but the variables of the tenant's
	// environments cannot.
	if err := e.rights.Grant(ctx, readerBindingOf(n), c.Identity, claimOf(n)); err != nil {
		return of, err
	}
	if c.Credentials.ExternalSecret == nil && n.GetCondition(steading.ConditionReachable).ObservedGeneration != n.Generation {
		if err := e.source.Unrequest(ctx, c); err != nil {
			return of, err
		}
	}
	subjects, err := e.source.Prepare(ctx, c)
	e.watches.Of(ctx, n.Name, subjects...)
	if err != nil {
		return of, err
	}
	if of, err = e.source.Read(ctx, c); err != nil {
		return of, err
	}
	keys := []string{corev1.SSHAuthPrivateKey}
	if strings.HasPrefix(n.Spec.ForProvider.Endpoint, "tcp://") {
		keys = []string{"ca.crt", corev1.TLSCertKey, corev1.TLSPrivateKeyKey}
	}
	maps.DeleteFunc(of.Data, func(key string, _ []byte) bool { return !slices.Contains(keys, key) })
	if missing := slices.DeleteFunc(keys, func(key string) bool { return len(of.Data[key]) > 0 }); len(missing) > 0 {
		return of, credential.Problem(steading.ReasonCredentialMissing, "%s is missing keys that this endpoint requires: add %s", of.From, strings.Join(missing, ", "))
	}
	return of, nil
}

// testCredential tests a credential on a separate connection, without affecting the connection that is in use.
func (e *tenantNode) testCredential(ctx context.Context, n *v1alpha1.EngineNode, of credential.Offer) error {
	a, err := e.engines.accessWith(ctx, n, of.Data)
	if err != nil {
		return err
	}
	on, err := a.open()
	if err != nil {
		return err
	}
	defer on.Close() //nolint:errcheck // The connection was only a probe.
	ctx, cancel := context.WithTimeout(ctx, tryTimeout)
	defer cancel()
	return on.Ping(ctx)
}

// release deletes all objects that were created to read and store the credential.
func (e *tenantNode) release(ctx context.Context, n *v1alpha1.EngineNode) error {
	e.watches.Of(ctx, n.Name)
	if err := e.source.Unrequest(ctx, contextOf(n)); err != nil {
		return err
	}
	if err := e.rights.Revoke(ctx, readerBindingOf(n)); err != nil || e.kept == nil {
		return err
	}
	return e.keeper.Forget(ctx, e.kept)
}
