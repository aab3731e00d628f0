package login

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
	"github.com/steading-dev/steading/gate/signinproto"
	"github.com/steading-dev/steading/gate/ticket"
)

// tokenLife is the lifetime of an API token that is issued for an Account.
const tokenLife = 10 * time.Minute

// Accounts provides the platform's users. The methods without a context query no server, so that unauthenticated clients cause no requests.
type Accounts interface {
	// Tenants returns the Tenants that list the user or one of the groups, and the groups that those Tenants list.
	Tenants(user string, groups []string) (tenants, named []string)
	// Account returns a user's Account, or nil.
	Account(user string) *v1alpha1.Account
	// Current reads a user's Account from the API server. It returns nil if there is none.
	Current(ctx context.Context, user string) (*v1alpha1.Account, error)
	// Invited returns the Account whose invitation has the given digest, or nil.
	Invited(digest string) *v1alpha1.Account
	// SignIn requests a token from provider-runtime. After it succeeds, Account returns the user's Account.
	SignIn(ctx context.Context, who v1alpha1.SignInSpec) (signinproto.Grant, error)
	// Record changes an Account's status. If two replicas write concurrently, the second sees the first one's change. It returns
	// [ErrRevoked] if the Account was deleted or replaced.
	Record(ctx context.Context, a *v1alpha1.Account, change func(*v1alpha1.Account) error) error
}

// Reasons why a session gets no token.
const (
	// ErrNoTenant means that no Tenant lists the user, either by name or through a group.
	ErrNoTenant signinproto.RefusedError = "you do not belong to any Tenant"
	// ErrRevoked means that the user's Account was deleted or replaced.
	ErrRevoked signinproto.RefusedError = "your invitation was revoked: ask the platform's operator for a new one"

	errSessionEnded signinproto.RefusedError = "your session has ended"
	errTaken        signinproto.RefusedError = "your user name belongs to an invitation, or to another account at the identity provider: ask the platform's operator to release the name"
)

// A session identifies a signed-in user. The client stores it in encrypted form.
type session struct {
	ticket.Visitor
	ID string `json:"id"`
	// Account is the result of [bindingOf] for the user's Account. It is empty if the API server trusts the OIDC provider directly.
	Account string `json:"account,omitempty"`
	// Listed is when the session was added to the Account, in seconds since 1970. It stays zero in a session that v0.5.0 issued.
	Listed int64 `json:"listed,omitempty"`

	// Subject identifies the user at the provider. It is empty for an invited user.
	Subject string `json:"subject,omitempty"`
	// Until is when the session must be revalidated with the provider, in seconds since 1970.
	Until int64 `json:"until,omitempty"`
	// Refresh is the provider's refresh token. Only terminals and coding agents have it.
	Refresh string `json:"refresh,omitempty"`
	// UserInfo is true if the provider's UserInfo endpoint has responded for this user.
	UserInfo bool `json:"userInfo,omitempty"`
	// IDToken is the OIDC provider's ID token. It is stored only if the API server accepts such tokens.
	IDToken string `json:"idToken,omitempty"`

	// Agent is set only in a coding agent's session.
	Agent agentGrant `json:"agent,omitzero"`
}

func (s session) invited() bool { return s.Subject == "" }

func (s session) left() time.Duration { return time.Until(time.Unix(s.Until, 0)) }

// bindingOf returns a value that changes when an Account's name is reassigned to someone else. For an invitation, it is the digest that a
// SignIn references.
func bindingOf(a *v1alpha1.Account) string {
	if a.Spec.Invitation != nil {
		return a.Spec.Invitation.Digest
	}
	return string(a.UID)
}

func invitedSession(a *v1alpha1.Account) session {
	return session{Visitor: ticket.Visitor{User: a.Spec.User}, ID: rand.Text(), Account: bindingOf(a)}
}

// providerSession returns the session of a user whom the provider has just authenticated.
func (l *Login) providerSession(v authResult) (session, error) {
	who, err := l.o.Claims.visitor(l.o.Provider.Issuer, v.claims)
	subject, _ := v.claims["sub"].(string)
	if err == nil && subject == "" {
		err = errors.New("the identity provider did not send the \"sub\" claim")
	}
	until := time.Now().Add(l.o.Session)
	s := session{Visitor: who, ID: rand.Text(), Subject: subject, Refresh: v.refresh, UserInfo: v.userInfo}
	if !l.o.issuesAccounts() {
		s.IDToken = v.idToken
		until = slices.MinFunc([]time.Time{until, v.expires}, time.Time.Compare)
	}
	s.Until = until.Unix()
	return s, err
}

// grant returns an API token for a session that the caller has checked. If the user has no Account yet, grant creates one and binds the
// session to it.
func (l *Login) grant(ctx context.Context, s *session) (signinproto.Grant, error) {
	if s.IDToken != "" {
		return signinproto.Grant{User: s.User, Token: s.IDToken, Seconds: int(s.left().Seconds())}, nil
	}
	tenants, groups := l.platform.Tenants(s.User, s.Groups)
	if len(tenants) == 0 {
		return signinproto.Grant{}, noTenant(*s)
	}
	who := v1alpha1.SignInSpec{User: s.User, Invitation: s.Account}
	if !s.invited() {
		who = v1alpha1.SignInSpec{User: s.User, Groups: groups, Provider: l.subject(*s)}
	}
	if s.Account != "" {
		who.Session = s.ID
	}
	g, err := l.platform.SignIn(ctx, who)
	g.Session = who.Session
	if err != nil || s.Account != "" {
		return g, unavailable(err)
	}
	a := l.platform.Account(s.User)
	if a == nil {
		return g, fmt.Errorf("the Account %s no longer exists", names.Account(s.User))
	}
	s.Account = bindingOf(a)
	return g, nil
}

func noTenant(s session) error {
	return fmt.Errorf("%w: ask the platform's operator to add the user %s, or one of your groups", ErrNoTenant, s.User)
}

func (l *Login) subject(s session) *v1alpha1.ProviderSubject {
	return &v1alpha1.ProviderSubject{Issuer: l.o.Provider.Issuer, Subject: s.Subject}
}

// bind binds a user name from the OIDC provider to the first identity that used it, and returns an error if the name belongs to another
// identity. No name is bound for a user whom no Tenant lists.
func (l *Login) bind(ctx context.Context, s *session) error {
	if !l.o.issuesAccounts() {
		return nil
	}
	a := l.platform.Account(s.User)
	if a == nil {
		_, err := l.grant(ctx, s)
		if errors.Is(err, ErrNoTenant) {
			return nil
		}
		return err
	}
	if a.Spec.Provider == nil || *a.Spec.Provider != *l.subject(*s) {
		return errTaken
	}
	s.Account = bindingOf(a)
	if !credentialcheck.AwaitsEpoch(a) {
		return nil
	}
	// Set the missing epoch here. The Account was recovered from a recovery kit, or its first sign-in was interrupted. provider-runtime
	// would set the epoch when it issues a token, but a sign-in for an environment's URL requests no token.
	return l.record(ctx, *s, func(a *v1alpha1.Account) error {
		credentialcheck.EnsureEpoch(a)
		return nil
	})
}

// renew revalidates a session with the OIDC provider if a new API token would outlive the provider's last confirmation of the session.
func (l *Login) renew(ctx context.Context, s session) (session, error) {
	switch {
	case s.invited(), s.left() > tokenLife, s.Refresh == "" && s.left() > 0:
		return s, nil
	case s.Refresh == "", l.o.Provider.Issuer == "":
		return s, errSessionEnded
	}
	client, err := l.provider.client(ctx)
	if err != nil {
		return s, err
	}
	v, err := client.refresh(ctx, s)
	if v.refresh != "" {
		s.Refresh = v.refresh
	}
	if err != nil {
		return s, err
	}
	next, err := l.providerSession(v)
	switch {
	case err != nil:
		return s, err
	case next.User != s.User, next.Subject != s.Subject, s.IDToken != "" && next.IDToken == "":
		return s, errSessionEnded
	}
	next.ID, next.Account, next.Refresh = s.ID, s.Account, s.Refresh
	next.Listed = s.Listed
	return next, nil
}

// revokeSession revokes a session, with all its copies and derived credentials. A session that is already invalid is not an error.
func (l *Login) revokeSession(ctx context.Context, s session) error {
	if err := l.revokeInAccount(ctx, s); err != nil && !refused(err) {
		return err
	}
	// Do not revoke the refresh token of a session with an Account: some OIDC providers would revoke all of the user's tokens.
	if s.Refresh == "" || s.Account != "" {
		return nil
	}
	client, err := l.provider.client(ctx)
	if err != nil {
		return err
	}
	return client.revoke(ctx, s.Refresh)
}
