package login

import (
	"context"
	"errors"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
	"github.com/steading-dev/steading/gate/signinproto"
)

// cacheLag is the longest time for which a replica's cache may be missing a session that another replica has recorded.
const cacheLag = time.Minute

// check returns an error if the Account no longer accepts a session. A session that v0.5.0 issued is not listed in the Account, so check
// adds it on its first use.
func (l *Login) check(ctx context.Context, s session, t v1alpha1.SessionType) error {
	if s.Account == "" {
		return nil
	}
	if a := l.platform.Account(s.User); s.isUnlistedIn(a) {
		return l.migrate(ctx, s, t)
	}
	return l.verify(ctx, s, s.checkIn)
}

// verify runs check on the cached Account. If the check fails for a recently created session, the cache may be stale, so verify repeats it
// with the Account from the API server.
func (l *Login) verify(ctx context.Context, s session, check func(*v1alpha1.Account) error) error {
	err := check(l.platform.Account(s.User))
	if err == nil || time.Since(time.Unix(s.Listed, 0)) > cacheLag {
		return err
	}
	a, err := l.platform.Current(ctx, s.User)
	if err != nil {
		return unavailable(err)
	}
	return check(a)
}

// checkBinding returns an error unless the Account is the one that issued the session, and has not expired.
func (s session) checkBinding(a *v1alpha1.Account) error {
	switch bound := a != nil && bindingOf(a) == s.Account; {
	case !bound && s.invited():
		return ErrRevoked
	case !bound:
		return errSessionEnded
	case forCI(a) && time.Now().After(a.Spec.Invitation.ExpiresAt.Time):
		return errExpired
	}
	return nil
}

func (s session) checkIn(a *v1alpha1.Account) error {
	if err := s.checkBinding(a); err != nil {
		return err
	}
	if !credentialcheck.Accepts(a, s.ID, time.Now()) {
		return errSessionEnded
	}
	return nil
}

// isUnlistedIn reports whether the session or link is from v0.5.0, is valid, and has not been used since the upgrade.
func (s session) isUnlistedIn(a *v1alpha1.Account) bool {
	return s.Listed == 0 && s.checkBinding(a) == nil && credentialcheck.AcceptsUnlisted(a, s.ID, time.Now())
}

func (l *Login) migrate(ctx context.Context, s session, t v1alpha1.SessionType) error {
	return l.record(ctx, s, func(a *v1alpha1.Account) error {
		if !s.isUnlistedIn(a) { // Another replica has already migrated the session.
			return s.checkIn(a)
		}
		entry := l.entryOf(a, s, t)
		entry.Migrated = true
		credentialcheck.Add(&a.Status, entry, time.Now())
		return nil
	})
}

// record changes the status of the Account that issued a session.
func (l *Login) record(ctx context.Context, s session, change func(*v1alpha1.Account) error) error {
	var of *v1alpha1.Account
	err := l.verify(ctx, s, func(a *v1alpha1.Account) error {
		of = a
		return s.checkBinding(a)
	})
	if err != nil {
		return err
	}
	err = l.platform.Record(ctx, of, change)
	if errors.Is(err, ErrRevoked) && !s.invited() {
		return errSessionEnded
	}
	return unavailable(err)
}

// entryOf returns the entry for a session in the Account's status.
func (l *Login) entryOf(a *v1alpha1.Account, s session, t v1alpha1.SessionType) v1alpha1.AccountSession {
	entry := v1alpha1.AccountSession{ID: s.ID, Type: t, ExpiresAt: credentialcheck.Expiry(a)}
	expire := func(at time.Time) { entry.ExpiresAt = new(metav1.NewTime(at)) }
	switch until := time.Unix(s.Until, 0); {
	case t == v1alpha1.SessionLink:
		expire(until)
	case s.invited() && t == v1alpha1.SessionBrowser:
		expire(time.Now().Add(invitedCookieLife))
	// Keep the entry long enough for an environment's cookie that is issued in the session's last second.
	case t == v1alpha1.SessionBrowser:
		expire(until.Add(l.o.Session))
	case !s.invited() && s.Refresh == "":
		expire(until.Add(tokenLife))
	}
	return entry
}

// addToAccount adds a new session to its Account. It does nothing for a user without an Account.
func (l *Login) addToAccount(ctx context.Context, s *session, t v1alpha1.SessionType) error {
	if s.Account == "" {
		return nil
	}
	s.Listed = time.Now().Unix()
	return l.record(ctx, *s, func(a *v1alpha1.Account) error {
		if s.invited() && a.Status.AcceptedAt == nil && a.Status.Epoch == "" {
			credentialcheck.NewEpoch(&a.Status)
		}
		credentialcheck.Add(&a.Status, l.entryOf(a, *s, t), time.Now())
		return nil
	})
}

// revokeInAccount revokes a session.
func (l *Login) revokeInAccount(ctx context.Context, s session) error {
	if s.Account == "" {
		return nil
	}
	if err := l.verify(ctx, s, s.checkIn); err != nil && !s.isUnlistedIn(l.platform.Account(s.User)) {
		return err // Skip the write for a session that is already invalid.
	}
	return l.record(ctx, s, func(a *v1alpha1.Account) error {
		if s.isUnlistedIn(a) {
			credentialcheck.RejectUnlisted(&a.Status, s.ID)
		}
		credentialcheck.Revoke(&a.Status, s.ID, time.Now())
		return nil
	})
}

// open adds a new session to its Account, and returns its first token.
func (l *Login) open(ctx context.Context, s *session, t v1alpha1.SessionType) (signinproto.Grant, error) {
	if tenants, _ := l.platform.Tenants(s.User, s.Groups); len(tenants) == 0 && s.IDToken == "" {
		return signinproto.Grant{}, noTenant(*s) // Skip the write for a user whom no Tenant lists.
	}
	if err := l.addToAccount(ctx, s, t); err != nil {
		return signinproto.Grant{}, err
	}
	return l.firstGrant(ctx, s)
}

// firstGrant returns the first token of a session that was just added to its Account. After a failure, it revokes that session.
func (l *Login) firstGrant(ctx context.Context, s *session) (signinproto.Grant, error) {
	g, err := l.grant(ctx, s)
	if err != nil {
		l.abandon(ctx, *s)
	}
	return g, err
}

// abandon revokes a new session that was never delivered to the user.
func (l *Login) abandon(ctx context.Context, s session) {
	if err := l.revokeInAccount(context.WithoutCancel(ctx), s); err != nil && !refused(err) {
		l.log.Warn("Cannot remove the session of a failed sign-in from the Account", "user", s.User, "error", err)
	}
}
