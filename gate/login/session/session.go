// Package session defines the sessions of the login service. A client stores its own session, encrypted by a [Sealer]. The session is valid
// while the user's Account lists it, which a [Store] checks and records.
package session

import (
	"time"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
	"github.com/steading-dev/steading/gate/signinproto"
	"github.com/steading-dev/steading/gate/ticket"
)

// TokenLife is the lifetime of an API token that is issued for an Account.
const TokenLife = 10 * time.Minute

// Reasons why a session is invalid.
const (
	// ErrRevoked means that the user's Account was deleted or replaced.
	ErrRevoked signinproto.RefusedError = "your invitation was revoked: ask the platform's operator for a new one"
	// ErrExpired means that the user's invitation has expired.
	ErrExpired signinproto.RefusedError = "this invitation has expired: ask the platform's operator for a new one"
	// ErrEnded means that the session was revoked or has expired.
	ErrEnded signinproto.RefusedError = "your session has ended"
)

// A Session identifies a signed-in user. The client stores it in encrypted form.
type Session struct {
	ticket.Visitor
	ID string `json:"id"`
	// Account is the result of [BindingOf] for the user's Account. It is empty if the API server trusts the OIDC provider directly.
	Account string `json:"account,omitempty"`
	// Listed is when the session was added to the Account, in seconds since 1970.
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
}

// Invited reports whether the user has signed in with an invitation.
func (s Session) Invited() bool { return s.Subject == "" }

// Left returns the time until the session must be revalidated with the provider.
func (s Session) Left() time.Duration { return time.Until(time.Unix(s.Until, 0)) }

// RenewalDue reports whether a new API token would outlive the provider's last confirmation of the session.
func (s Session) RenewalDue() bool { return !s.Invited() && s.Left() <= TokenLife }

// BindingOf returns a value that changes when an Account's name is reassigned to someone else. For an invitation, it is the digest that a
// SignIn references.
func BindingOf(a *v1alpha1.Account) string {
	if a.Spec.Invitation != nil {
		return a.Spec.Invitation.Digest
	}
	return string(a.UID)
}

// ForCI reports whether an Account has an invitation for CI.
func ForCI(a *v1alpha1.Account) bool { return a.Spec.Invitation != nil && a.Spec.Invitation.CI }

// CheckBinding returns an error unless the Account is the one that issued the session, and has not expired.
func (s Session) CheckBinding(a *v1alpha1.Account) error {
	switch bound := a != nil && BindingOf(a) == s.Account; {
	case !bound && s.Invited():
		return ErrRevoked
	case !bound:
		return ErrEnded
	case ForCI(a) && time.Now().After(a.Spec.Invitation.ExpiresAt.Time):
		return ErrExpired
	}
	return nil
}

// CheckIn returns an error unless the Account accepts the session.
func (s Session) CheckIn(a *v1alpha1.Account) error {
	if err := s.CheckBinding(a); err != nil {
		return err
	}
	if !credentialcheck.Accepts(a, s.ID, time.Now()) {
		return ErrEnded
	}
	return nil
}
