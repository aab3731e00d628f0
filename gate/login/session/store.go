package session

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
	"github.com/steading-dev/steading/gate/signinproto"
)

// cacheLag is the longest time for which a replica's cache may be missing a session that another replica has recorded.
const cacheLag = time.Minute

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

// A Store checks and records sessions in their Accounts.
type Store struct {
	Accounts Accounts
	Log      *slog.Logger
}

// Verify runs check on the cached Account. If the check fails for a recently created session, the cache may be stale, so Verify repeats it
// with the Account from the API server.
func (st Store) Verify(ctx context.Context, s Session, check func(*v1alpha1.Account) error) error {
	err := check(st.Accounts.Account(s.User))
	if err == nil || time.Since(time.Unix(s.Listed, 0)) > cacheLag {
		return err
	}
	a, err := st.Accounts.Current(ctx, s.User)
	if err != nil {
		return Unavailable(err)
	}
	return check(a)
}

// Record changes the status of the Account that issued a session.
func (st Store) Record(ctx context.Context, s Session, change func(*v1alpha1.Account) error) error {
	var of *v1alpha1.Account
	err := st.Verify(ctx, s, func(a *v1alpha1.Account) error {
		of = a
		return s.CheckBinding(a)
	})
	if err != nil {
		return err
	}
	err = st.Accounts.Record(ctx, of, change)
	if errors.Is(err, ErrRevoked) && !s.Invited() {
		return ErrEnded
	}
	return Unavailable(err)
}

// Revoke revokes a session.
func (st Store) Revoke(ctx context.Context, s Session) error {
	if s.Account == "" {
		return nil
	}
	if err := st.Verify(ctx, s, s.CheckIn); err != nil {
		return err // Skip the write for a session that is already invalid.
	}
	return st.Record(ctx, s, func(a *v1alpha1.Account) error {
		credentialcheck.Revoke(&a.Status, s.ID, time.Now())
		return nil
	})
}

// Abandon revokes a new session that was never delivered to the user.
func (st Store) Abandon(ctx context.Context, s Session) {
	if err := st.Revoke(context.WithoutCancel(ctx), s); err != nil && !Refused(err) {
		st.Log.Warn("Cannot remove the session of a failed sign-in from the Account", "user", s.User, "error", err)
	}
}
