package credentialcheck

import (
	"crypto/rand"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

const (
	// MaxSessions is how many valid sessions an Account can have. Adding another session revokes the oldest.
	MaxSessions = 256
	// maxLinks is how many unused sign-in links an Account can have. It is separate from MaxSessions, so that creating links never revokes
	// a session.
	maxLinks = 16
	// maxEntries and maxEnded are the limits of status.sessions and status.ended in the schema.
	maxEntries, maxEnded = 512, 256
)

// Retry returns the backoff for an update of an Account's status. Parallel CI jobs share one Account, so conflicts are common.
func Retry() wait.Backoff {
	return wait.Backoff{Steps: 14, Duration: 10 * time.Millisecond, Factor: 1.5, Jitter: 1}
}

// Find returns the entry with an ID, whether it is valid or not, or nil.
func Find(status *v1alpha1.AccountStatus, id string) *v1alpha1.AccountSession {
	for i := range status.Sessions {
		if status.Sessions[i].ID == id {
			return &status.Sessions[i]
		}
	}
	return nil
}

func isOpen(s *v1alpha1.AccountSession, now time.Time) bool {
	return s.RevokedAt == nil && !reached(s.ExpiresAt, now)
}

// EndOf returns when a session was revoked or has expired, or nil if neither has happened.
func EndOf(s *v1alpha1.AccountSession, now time.Time) *metav1.Time {
	switch {
	case s.RevokedAt != nil:
		return s.RevokedAt
	case reached(s.ExpiresAt, now):
		return s.ExpiresAt
	}
	return nil
}

// Add appends a session or a link. At the limit, it revokes the oldest entry of the same category.
func Add(status *v1alpha1.AccountStatus, added v1alpha1.AccountSession, now time.Time) {
	isLink, limit := added.Type == v1alpha1.SessionLink, MaxSessions
	if isLink {
		limit = maxLinks
	}
	var open []string
	for _, s := range status.Sessions {
		if isOpen(&s, now) && isLink == (s.Type == v1alpha1.SessionLink) {
			open = append(open, s.ID)
		}
	}
	if len(open) >= limit {
		Revoke(status, open[0], now)
	}
	// If the list is full, drop a revoked or expired entry. The list fills up only while provider-runtime is not removing such entries.
	ended := slices.IndexFunc(status.Sessions, func(s v1alpha1.AccountSession) bool { return !isOpen(&s, now) })
	if len(status.Sessions) >= maxEntries && ended >= 0 {
		Remove(status, status.Sessions[ended].ID)
	}
	added.CreatedAt = metav1.NewTime(now)
	status.Sessions = append(status.Sessions, added)
}

// Revoke revokes a session or a link, if it is listed.
func Revoke(status *v1alpha1.AccountStatus, id string, now time.Time) {
	s := Find(status, id)
	switch {
	case s == nil || s.RevokedAt != nil:
	case s.Type == v1alpha1.SessionLink: // Remove a link immediately: it has no connections to close.
		Remove(status, id)
	default:
		s.RevokedAt = new(metav1.NewTime(now))
	}
}

// Remove removes an entry from status.sessions.
func Remove(status *v1alpha1.AccountStatus, id string) {
	if s := Find(status, id); s != nil && s.Migrated {
		recordEnded(status, id)
	}
	status.Sessions = slices.DeleteFunc(status.Sessions, func(s v1alpha1.AccountSession) bool { return s.ID == id })
}

// recordEnded keeps a session of v0.5.0 invalid after a rollback to v0.10.0, which accepts such a session unless it is in status.ended or
// the Account has an epoch. Remove it in v0.12.0.
func recordEnded(status *v1alpha1.AccountStatus, id string) {
	switch {
	case status.Epoch != "", slices.Contains(status.Ended, id):
	case len(status.Ended) >= maxEnded:
		status.Epoch = rand.Text()
	default:
		status.Ended = append(status.Ended, id)
	}
}

// RevokeAll revokes every credential of an Account, except its invitation. The new epoch revokes the credentials that name no session.
func RevokeAll(status *v1alpha1.AccountStatus) {
	status.Sessions = nil // The new epoch closes all connections, so the entries are not needed for that.
	status.Epoch = rand.Text()
}
