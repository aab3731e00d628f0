// Package credentialcheck decides which credentials an Account accepts, and edits the Account's list of sessions.
//
// Every credential has an origin: the ID of a session, or the [AccountID] if no session is known. The credential is valid only while
// the Account accepts its origin. The login service, provider-runtime, the relays and the plugin all use this package, so they agree.
// The gates receive the result of [Origins].
package credentialcheck

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/ticket"
)

// AccountID returns the origin of credentials that name no session. It changes when the Account is replaced, and with [RevokeAll].
func AccountID(a *v1alpha1.Account) string {
	return ticket.Digest(string(a.UID) + " " + a.Status.Epoch)
}

// InUse reports whether a user has signed in with the Account, and may still use it. The Account may be nil.
func InUse(a *v1alpha1.Account, now time.Time) bool {
	return usable(a, now) && (a.Spec.Invitation == nil || a.Status.AcceptedAt != nil)
}

func usable(a *v1alpha1.Account, now time.Time) bool {
	return a != nil && a.DeletionTimestamp == nil && !IsVoid(a) && !reached(Expiry(a), now)
}

// Expiry returns when the Account stops accepting any credential, or nil. Only a CI invitation has such a time.
func Expiry(a *v1alpha1.Account) *metav1.Time {
	if a.Spec.Invitation == nil || !a.Spec.Invitation.CI {
		return nil
	}
	return &a.Spec.Invitation.ExpiresAt
}

func reached(t *metav1.Time, now time.Time) bool { return t != nil && !now.Before(t.Time) }

// Accepts reports whether a credential with the origin is valid.
func Accepts(a *v1alpha1.Account, origin string, now time.Time) bool {
	switch {
	case !usable(a, now):
		return false
	case origin == AccountID(a):
		return InUse(a, now)
	}
	s := Find(&a.Status, origin)
	return s != nil && s.Type != v1alpha1.SessionLink && isOpen(s, now)
}

// AcceptsLink reports whether a sign-in link is unused, and the session that created it is valid.
func AcceptsLink(a *v1alpha1.Account, id string, now time.Time) bool {
	link := Find(&a.Status, id)
	return link != nil && link.Type == v1alpha1.SessionLink && isOpen(link, now) && link.Parent != "" && Accepts(a, link.Parent, now)
}

// Sessions returns the valid sessions, oldest first and without links.
func Sessions(a *v1alpha1.Account, now time.Time) []v1alpha1.AccountSession {
	return slices.DeleteFunc(slices.Clone(a.Status.Sessions), func(s v1alpha1.AccountSession) bool {
		return !usable(a, now) || s.Type == v1alpha1.SessionLink || !isOpen(&s, now)
	})
}

// Origins returns all origins that the Account accepts, in the form that gates use.
func Origins(a *v1alpha1.Account, now time.Time) (origins []string) {
	if InUse(a, now) {
		origins = append(origins, AccountID(a))
	}
	for _, s := range Sessions(a, now) {
		origins = append(origins, s.ID)
	}
	return origins
}

// NextExpiry returns the time until the Account or one of its sessions expires, or zero if nothing will expire.
func NextExpiry(a *v1alpha1.Account, now time.Time) time.Duration {
	next := Until(Expiry(a), now)
	for _, s := range a.Status.Sessions {
		next = Sooner(next, Until(s.ExpiresAt, now))
	}
	return next
}

// Until returns the time that is left until t, or zero if t is nil or past.
func Until(t *metav1.Time, now time.Time) time.Duration {
	if t == nil {
		return 0
	}
	return max(t.Sub(now), 0)
}

// Sooner returns the shorter of two delays, where zero means never.
func Sooner(a, b time.Duration) time.Duration {
	if a == 0 || b == 0 {
		return max(a, b)
	}
	return min(a, b)
}
