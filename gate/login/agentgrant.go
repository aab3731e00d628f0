package login

import (
	"context"
	"crypto/rand"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/agentgrant"
	"github.com/steading-dev/steading/gate/credentialcheck"
	"github.com/steading-dev/steading/gate/signinproto"
)

const (
	// codeLife is how long a client has to exchange its authorization code.
	codeLife = 2 * time.Minute
	// accessLife is the lifetime of an access token that a client can refresh.
	accessLife = time.Hour
	// grantLife is how long a grant lasts after its last refresh.
	grantLife = 30 * 24 * time.Hour
	// maxPrintedLife and maxProviderPrintedLife limit the lifetime of a printed token. Such a token is never refreshed, so it stays valid
	// after the identity provider has disabled its user.
	maxPrintedLife, maxProviderPrintedLife = 365 * 24 * time.Hour, 24 * time.Hour
	// maxToken is the maximum length of an access token. Many ingress controllers reject a header of more than 8 KiB.
	maxToken = 7000
)

const (
	errBadToken  signinproto.RefusedError = "the token is incomplete, has expired, or was issued for another purpose: authorize the client again"
	errNoAccount signinproto.RefusedError = "the platform keeps no sessions for your user, so it could not revoke a coding agent's access: " +
		"run kubectl steading mcp on your computer, or ask the platform's operator for an invitation"
	errLargeGrant signinproto.RefusedError = "the agent's settings and your groups do not fit into a token: list fewer hosts and environments"
)

// An agentGrant is the part of a session that only a coding agent has.
type agentGrant struct {
	Limits agentgrant.Limits `json:"limits"`
	// Client is the client's name, and ClientID is the digest of its OAuth client ID. A printed token has no ClientID.
	Client   string `json:"client"`
	ClientID string `json:"clientID,omitempty"`
	// Exchanges must equal [v1alpha1.AgentSession.Exchanges] for a code or a refresh token to be valid.
	Exchanges int64 `json:"exchanges,omitempty"`
	// Expires is when the sealed form expires, in seconds since 1970.
	Expires int64 `json:"expires"`
	// Request is set until the authorization code is exchanged.
	Request authorization `json:"request,omitzero"`
}

// An authorization holds the parameters of a client's authorization request.
type authorization struct {
	RedirectURI string `json:"redirectURI"`
	State       string `json:"state,omitempty"`
	Challenge   string `json:"challenge"`
	// Publisher is the host of the client's metadata document, if it has one.
	Publisher string `json:"publisher,omitempty"`
}

// sealGrant seals a coding agent's session until the given time.
func (l *Login) sealGrant(ctx context.Context, u use, s session, expires time.Time) (string, error) {
	s.Agent.Expires = expires.Unix()
	_, s.Groups = l.platform.Tenants(s.User, s.Groups)
	if u == inAccessToken {
		s.Refresh = ""
	}
	sealed, err := l.sealer.seal(ctx, u, s)
	if u == inAccessToken && len(sealed) > maxToken {
		return "", errLargeGrant
	}
	return sealed, err
}

// openGrant reverses sealGrant. It does not check the Account.
func (l *Login) openGrant(ctx context.Context, u use, sealed string) (session, error) {
	s, err := l.sealer.open(ctx, u, sealed)
	if refused(err) || err == nil && time.Now().Unix() >= s.Agent.Expires {
		return session{}, errBadToken
	}
	return s, err
}

// checkGrant returns an error unless the Account accepts a coding agent's session, and the user still has a role in the grant's tenant.
func (l *Login) checkGrant(ctx context.Context, s session) error {
	if err := l.verify(ctx, s, s.checkIn); err != nil {
		return err
	}
	return l.checkTenant(s, s.Agent.Limits.Tenant)
}

func (l *Login) checkTenant(s session, tenant string) error {
	if tenants, _ := l.platform.Tenants(s.User, s.Groups); !slices.Contains(tenants, tenant) {
		return signinproto.RefusedError(fmt.Sprintf("%s has no role in the tenant %s: ask the platform's operator for one", s.User, tenant))
	}
	return nil
}

// addGrant gives a coding agent's session a new ID, and adds it to the Account until the given time. parent is the session in which the user
// has approved the grant. The grant does not depend on it afterwards.
func (l *Login) addGrant(ctx context.Context, parent session, s *session, ends time.Time) error {
	s.ID = rand.Text()
	s.Listed = time.Now().Unix()
	return l.record(ctx, *s, func(a *v1alpha1.Account) error {
		if err := parent.checkIn(a); err != nil {
			return err
		}
		credentialcheck.Add(&a.Status, v1alpha1.AccountSession{
			ID: s.ID, Type: v1alpha1.SessionAgent, ExpiresAt: new(metav1.NewTime(ends)),
			Agent: &v1alpha1.AgentSession{Client: s.Agent.Client, Scope: s.Agent.Limits.Scope()},
		}, time.Now())
		return nil
	})
}

// printableToken issues an access token to a terminal, for a client that has no browser. The token cannot be refreshed.
func (l *Login) printableToken(ctx context.Context, q signinproto.Request, a *signinproto.Answer) error {
	terminal, err := l.sealer.open(ctx, inTerminal, q.Session)
	if err != nil {
		return err
	}
	if err := l.check(ctx, terminal, v1alpha1.SessionTerminal); err != nil {
		return err
	}
	limits, err := agentgrant.Parse(q.Agent.Limits)
	if err != nil {
		return signinproto.RefusedError(err.Error())
	}
	ends, err := l.checkPrintable(terminal, limits.Tenant, q.Agent.Seconds)
	if err != nil {
		return err
	}
	s := terminal
	s.Agent = agentGrant{Limits: limits, Client: displayName(q.Agent.Client)}
	if err := l.addGrant(ctx, terminal, &s, ends); err != nil {
		return err
	}
	token, err := l.sealGrant(ctx, inAccessToken, s, ends)
	if err != nil {
		l.abandon(ctx, s)
		return err
	}
	a.Agent = signinproto.AgentToken{Token: token, URL: l.o.URL + s.Agent.Limits.Path(), Session: s.ID, ExpiresAt: ends}
	l.log.Info("Issued a token for a coding agent", "user", s.User, "client", s.Agent.Client, "session", s.ID)
	return nil
}

// checkPrintable validates a terminal's request for a token, and returns when the token expires.
func (l *Login) checkPrintable(s session, tenant string, seconds int64) (time.Time, error) {
	longest := maxPrintedLife
	if !s.invited() {
		longest = maxProviderPrintedLife
	}
	switch {
	case s.Account == "":
		return time.Time{}, errNoAccount
	case !s.invited() && s.left() < -tokenLife: // The identity provider's confirmation is older than any valid API token.
		return time.Time{}, errSessionEnded
	case seconds < 60 || seconds > int64(longest.Seconds()):
		return time.Time{}, signinproto.RefusedError(fmt.Sprintf("the token's lifetime is out of range: choose between 1m and %dd", longest/(24*time.Hour)))
	}
	ends := time.Now().Add(time.Duration(seconds) * time.Second).Truncate(time.Second)
	if a := l.platform.Account(s.User); a != nil && forCI(a) && ends.After(a.Spec.Invitation.ExpiresAt.Time) {
		ends = a.Spec.Invitation.ExpiresAt.Time
	}
	return ends, l.checkTenant(s, tenant)
}
