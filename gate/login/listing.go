package login

import (
	"context"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
	"github.com/steading-dev/steading/gate/login/session"
	"github.com/steading-dev/steading/gate/signinproto"
)

// check returns an error unless the Account accepts a session.
func (l *Login) check(ctx context.Context, s session.Session) error {
	if s.Account == "" {
		return nil
	}
	return l.store.Verify(ctx, s, s.CheckIn)
}

// entryOf returns the entry for a session in the Account's status.
func (l *Login) entryOf(a *v1alpha1.Account, s session.Session, t v1alpha1.SessionType) v1alpha1.AccountSession {
	entry := v1alpha1.AccountSession{ID: s.ID, Type: t, ExpiresAt: credentialcheck.Expiry(a)}
	expire := func(at time.Time) { entry.ExpiresAt = new(metav1.NewTime(at)) }
	switch until := time.Unix(s.Until, 0); {
	case t == v1alpha1.SessionLink:
		expire(until)
	case s.Invited() && t == v1alpha1.SessionBrowser:
		expire(time.Now().Add(invitedCookieLife))
	// Keep the entry long enough for an environment's cookie that is issued in the session's last second.
	case t == v1alpha1.SessionBrowser:
		expire(until.Add(l.o.Session))
	case !s.Invited() && s.Refresh == "":
		expire(until.Add(session.TokenLife))
	}
	return entry
}

// addToAccount adds a new session to its Account. It does nothing for a user without an Account.
func (l *Login) addToAccount(ctx context.Context, s *session.Session, t v1alpha1.SessionType) error {
	if s.Account == "" {
		return nil
	}
	s.Listed = time.Now().Unix()
	return l.store.Record(ctx, *s, func(a *v1alpha1.Account) error {
		credentialcheck.Add(&a.Status, l.entryOf(a, *s, t), time.Now())
		return nil
	})
}

// open adds a new session to its Account, and returns its first token.
func (l *Login) open(ctx context.Context, s *session.Session, t v1alpha1.SessionType) (signinproto.Grant, error) {
	if tenants, _ := l.platform.Tenants(s.User, s.Groups); len(tenants) == 0 && s.IDToken == "" {
		return signinproto.Grant{}, l.noTenant(*s) // Skip the write for a user whom no Tenant lists.
	}
	if err := l.addToAccount(ctx, s, t); err != nil {
		return signinproto.Grant{}, err
	}
	return l.firstGrant(ctx, s)
}

// firstGrant returns the first token of a session that was just added to its Account. After a failure, it revokes that session.
func (l *Login) firstGrant(ctx context.Context, s *session.Session) (signinproto.Grant, error) {
	g, err := l.grant(ctx, s)
	if err != nil {
		l.store.Abandon(ctx, *s)
	}
	return g, err
}
