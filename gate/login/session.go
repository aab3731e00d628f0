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
	"github.com/steading-dev/steading/gate/login/session"
	"github.com/steading-dev/steading/gate/signinproto"
	"github.com/steading-dev/steading/gate/ticket"
)

// The uses for which the login service seals a session.
const (
	inTerminal session.Use = "terminal"
	inCookie   session.Use = "cookie"
	inLink     session.Use = "link"
)

// inCode returns the [session.Use] value that binds an invited user's code to the terminal that has the challenge's verifier.
func inCode(challenge string) session.Use { return session.Use("code " + challenge) }

// Reasons why a session gets no token.
const (
	// ErrNoTenant means that no Tenant lists the user, either by name or through a group.
	ErrNoTenant signinproto.RefusedError = "you do not belong to any Tenant"

	errTaken signinproto.RefusedError = "your user name belongs to an invitation, or to another account at the identity provider: ask the platform's operator to release the name"
)

func invitedSession(a *v1alpha1.Account) session.Session {
	return session.Session{Visitor: ticket.Visitor{User: a.Spec.User}, ID: rand.Text(), Account: session.BindingOf(a)}
}

// providerSession returns the session of a user whom the provider has just authenticated.
func (l *Login) providerSession(v authResult) (session.Session, error) {
	who, err := l.o.Claims.visitor(l.o.Provider.Issuer, v.claims)
	subject, _ := v.claims["sub"].(string)
	if err == nil && subject == "" {
		err = errors.New("the identity provider did not send the \"sub\" claim")
	}
	until := time.Now().Add(l.o.Session)
	s := session.Session{Visitor: who, ID: rand.Text(), Subject: subject, Refresh: v.refresh, UserInfo: v.userInfo}
	if !l.o.issuesAccounts() {
		s.IDToken = v.idToken
		until = slices.MinFunc([]time.Time{until, v.expires}, time.Time.Compare)
	}
	s.Until = until.Unix()
	return s, err
}

// grant returns an API token for a session that the caller has checked. If the user has no Account yet, grant creates one and binds the
// session to it.
func (l *Login) grant(ctx context.Context, s *session.Session) (signinproto.Grant, error) {
	if s.IDToken != "" {
		return signinproto.Grant{User: s.User, Token: s.IDToken, Seconds: int(s.Left().Seconds())}, nil
	}
	tenants, groups := l.platform.Tenants(s.User, s.Groups)
	if len(tenants) == 0 {
		return signinproto.Grant{}, l.noTenant(*s)
	}
	who := v1alpha1.SignInSpec{User: s.User, Invitation: s.Account}
	if !s.Invited() {
		who = v1alpha1.SignInSpec{User: s.User, Groups: groups, Provider: l.subject(*s)}
	}
	if s.Account != "" {
		who.Session = s.ID
	}
	g, err := l.platform.SignIn(ctx, who)
	g.Session = who.Session
	if err != nil || s.Account != "" {
		return g, session.Unavailable(err)
	}
	a := l.platform.Account(s.User)
	if a == nil {
		return g, fmt.Errorf("the Account %s no longer exists", names.Account(s.User))
	}
	s.Account = session.BindingOf(a)
	return g, nil
}

func (l *Login) noTenant(s session.Session) error {
	if listed := l.platform.ListedInOtherCase(s.User, s.Groups); listed != "" {
		return fmt.Errorf("%w: you are signed in as %s, and a Tenant lists %s, which differs in case from your name or from one of your groups. "+
			"Names are case-sensitive, so ask the platform's operator to correct the Tenant", ErrNoTenant, s.User, listed)
	}
	return fmt.Errorf("%w: ask the platform's operator to add the user %s, or one of your groups", ErrNoTenant, s.User)
}

func (l *Login) subject(s session.Session) *v1alpha1.ProviderSubject {
	return &v1alpha1.ProviderSubject{Issuer: l.o.Provider.Issuer, Subject: s.Subject}
}

// bind binds a user name from the OIDC provider to the first identity that used it, and returns an error if the name belongs to another
// identity. No name is bound for a user whom no Tenant lists.
func (l *Login) bind(ctx context.Context, s *session.Session) error {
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
	s.Account = session.BindingOf(a)
	return nil
}

// renew revalidates a session with the OIDC provider if that is due.
func (l *Login) renew(ctx context.Context, s session.Session) (session.Session, error) {
	switch {
	case !s.RenewalDue(), s.Refresh == "" && s.Left() > 0:
		return s, nil
	case s.Refresh == "", l.o.Provider.Issuer == "":
		return s, session.ErrEnded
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
		return s, session.ErrEnded
	}
	next.ID, next.Account, next.Refresh = s.ID, s.Account, s.Refresh
	next.Listed = s.Listed
	return next, nil
}

// revokeSession revokes a session, with all its copies and derived credentials. A session that is already invalid is not an error.
func (l *Login) revokeSession(ctx context.Context, s session.Session) error {
	if err := l.store.Revoke(ctx, s); err != nil && !session.Refused(err) {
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
