package pool

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/forgejo/serverpoll"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
)

func claimOf(r *forgejov1.Runner) framework.Claim {
	return framework.RunnerPoolClaim(r.Spec.ForProvider.Claim)
}

// tokenReader is the RoleBinding that lets the provider read a pool's token.
func tokenReader(r *forgejov1.Runner) *rbacv1.RoleBinding {
	p := r.Spec.ForProvider
	return tenantrefs.Binding(names.ProviderForgejo, p.Claim.Namespace, names.TokenReader(p.Claim.Name), names.TokenReaderRole, p.Identity)
}

// connect watches the token's Secret, and subscribes to a session that uses the current token. If the token or server is unusable, it
// stores the error in sessionErr instead of returning it, and the previous session keeps tracking the runners.
func (p *reconciliation) connect(ctx context.Context) error {
	f := p.pool.Spec.ForProvider
	if err := p.giveRight(ctx); err != nil {
		return err
	}
	secret := client.ObjectKey{Namespace: f.Claim.Namespace, Name: f.Settings.Forge().TokenSecretRef.Name}
	p.watches.Of(ctx, p.key.Name, tenantrefs.Subject{Resource: tenantrefs.Secrets, Key: secret})

	session, err := p.renew(ctx)
	known := (*serverpoll.UnusableError)(nil)
	if err != nil && !errors.As(err, &known) {
		// Recreate the RoleBinding and reread the token in the next reconcile, because the RoleBinding may have been deleted.
		p.memory.right = false
		p.memory.token.Store(true)
		return err
	}
	p.sessionErr, p.memory.sessionErr = err, err
	if err == nil {
		p.subscribe(session)
	}
	p.session = p.memory.session
	return nil
}

// giveRight creates the token's RoleBinding, unless this process has done so already.
func (p *reconciliation) giveRight(ctx context.Context) error {
	if p.memory.right {
		return nil
	}
	if err := p.rights.Grant(ctx, tokenReader(p.pool), p.pool.Spec.ForProvider.Identity, claimOf(p.pool)); err != nil {
		return err
	}
	p.memory.right = true
	return nil
}

// renew returns the pool's session. It rereads the token if that may have changed.
func (p *reconciliation) renew(ctx context.Context) (*serverpoll.Session, error) {
	f := p.pool.Spec.ForProvider
	if p.memory.token.Swap(false) || p.memory.sessionErr != nil {
		return p.servers.Current(ctx, f.Settings.Forge(), f.Claim.Namespace)
	}
	return p.servers.Latest(ctx, f.Settings.Forge(), f.Claim.Namespace)
}

// subscribe moves the pool's subscription to s.
func (p *reconciliation) subscribe(s *serverpoll.Session) {
	if before := p.memory.session; before != nil && before != s {
		before.Unsubscribe(p.key)
		p.memory.replaced = p.memory.replaced || !before.SameToken(s)
	}
	p.memory.session = s
	settings := p.pool.Spec.ForProvider.Settings
	s.Subscribe(p.key, time.Duration(settings.PollIntervalSeconds)*time.Second, settings.Labels...)
}

// listing returns the last poll's result. It is nil if that poll failed, or the current token and settings have no session.
func (p *reconciliation) listing() (*serverpoll.Listing, ListingID) {
	if p.session == nil || p.sessionErr != nil {
		return nil, ListingID{}
	}
	l, ok := p.session.Listing()
	if !ok {
		return nil, ListingID{}
	}
	return &l, ListingID{Session: p.session.ID(), Number: l.Number}
}
