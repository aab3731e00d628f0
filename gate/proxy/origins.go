package proxy

import (
	"strings"
	"time"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/gate/ticket"
)

// originGrace is how long a new credential is accepted although its origin (its session or Account) is not yet in the list of valid
// origins. A browser can reach the gate before the updated list does.
const originGrace = 30 * time.Second

// SetOrigins replaces the set of valid sessions and Accounts, and closes the open requests of all others. Nil means that
// provider-runtime has not written the set.
func (g *Gate) SetOrigins(origins route.Origins) {
	g.origins.Store(&origins)
	g.mu.RLock()
	defer g.mu.RUnlock()
	for _, e := range g.byName {
		e.endRevoked()
	}
}

// checkOrigin returns [ticket.ErrRevoked] if the session or the Account that a credential depends on is no longer valid.
func (g *Gate) checkOrigin(p *ticket.Pass) error {
	var origins route.Origins
	if known := g.origins.Load(); known != nil {
		origins = *known
	}
	valid := origins.Has(p.OriginID) || time.Since(time.Unix(p.IssuedAt, 0)).Abs() < originGrace
	if p.OriginID == "" { // Reject the credentials that v0.5.0 issued to users with an Account, because they cannot be revoked.
		valid = p.IssuedAt != 0 || !strings.HasPrefix(p.User, names.AccountPrefix)
	}
	if !valid {
		return ticket.ErrRevoked
	}
	return nil
}

// revoked reports whether the request's credential has been revoked since the request began.
func (v *visit) revoked() bool { return v.credential != nil && v.gate.checkOrigin(v.credential) != nil }

func (e *environment) endRevoked() {
	e.mu.Lock()
	defer e.mu.Unlock()
	for v, end := range e.open {
		if v.revoked() {
			end()
		}
	}
}

// recheckAfterGrace calls the end callback if the session or Account of the request's credential is still not listed as valid when
// [originGrace] has elapsed.
func (v *visit) recheckAfterGrace(end func()) (stop func() bool) {
	var left time.Duration
	if v.credential != nil && v.credential.OriginID != "" {
		left = time.Until(time.Unix(v.credential.IssuedAt, 0).Add(originGrace))
	}
	if left <= 0 {
		return func() bool { return false }
	}
	return time.AfterFunc(left, func() {
		if v.revoked() {
			end()
		}
	}).Stop
}
