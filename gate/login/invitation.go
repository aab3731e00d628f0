package login

import (
	"context"
	"crypto/rand"
	"errors"
	"net/http"
	"net/url"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/page"
	"github.com/steading-dev/steading/gate/signin"
	"github.com/steading-dev/steading/gate/site"
	"github.com/steading-dev/steading/gate/ticket"
)

// Causes for which an invitation or a link is refused.
const (
	errUnknown signin.RefusedError = "this invitation is incomplete or was revoked: copy the whole link, or ask the platform's operator for a new one"
	errExpired signin.RefusedError = "this invitation has expired: ask the platform's operator for a new one"
	errUsed    signin.RefusedError = "this invitation was used before: if that was not you, tell the platform's operator"
	errForCI   signin.RefusedError = "this invitation is for CI, and signs no browser in"
	errOldLink signin.RefusedError = "this link has expired or was used before: kubectl steading login --link prints another"
)

func forCI(a *v1alpha1.Account) bool { return a.Spec.Invitation != nil && a.Spec.Invitation.CI }

// invitation returns the account that a code would open.
func (l *Login) invitation(code string) (*v1alpha1.Account, error) {
	switch a := l.platform.Invited(ticket.Digest(code)); {
	case a == nil:
		return nil, errUnknown
	case a.Status.AcceptedAt != nil && !forCI(a):
		return a, errUsed
	case time.Now().After(a.Spec.Invitation.ExpiresAt.Time):
		return a, errExpired
	default:
		return a, nil
	}
}

// accept spends an invitation. The token comes first, so that a failure leaves the invitation as it was.
func (l *Login) accept(ctx context.Context, a *v1alpha1.Account) (session, signin.Grant, error) {
	s := invitedSession(a)
	g, err := l.grant(ctx, &s)
	if err != nil || a.Status.AcceptedAt != nil && forCI(a) {
		return s, g, err
	}
	return s, g, l.platform.Record(ctx, a, func(status *v1alpha1.AccountStatus) error {
		if status.AcceptedAt != nil && !forCI(a) {
			return errUsed
		}
		status.AcceptedAt = new(metav1.Now())
		return nil
	})
}

// handOver seals a new session for the same invited person, which has to be taken up within minutes.
func (l *Login) handOver(ctx context.Context, s session, u use) (string, error) {
	next := session{Visitor: s.Visitor, ID: rand.Text(), Account: s.Account, Until: time.Now().Add(attemptLife).Unix()}
	return l.sealer.seal(ctx, u, next)
}

// link returns the URL that signs a browser in as a terminal's person.
func (l *Login) link(ctx context.Context, s session) (string, error) {
	if err := l.check(s); err != nil || !s.invited() {
		return l.o.URL + site.LoginSignInPath, err
	}
	if a := l.platform.Account(s.User); a == nil || forCI(a) {
		return "", errForCI
	}
	sealed, err := l.handOver(ctx, s, inLink)
	return l.o.URL + signin.InvitationPath + "?" + url.Values{signin.ParamLink: {sealed}}.Encode(), err
}

// An offer is an invitation or a link that a browser has opened.
type offer struct {
	user   string
	accept func() (session, error)
}

func (l *Login) offer(ctx context.Context, query url.Values) (offer, error) {
	if query.Has(signin.ParamLink) {
		return l.offerLink(ctx, query.Get(signin.ParamLink))
	}
	a, err := l.invitation(query.Get(signin.ParamCode))
	switch {
	case a == nil:
		return offer{}, err
	case forCI(a):
		return offer{}, errForCI
	}
	return offer{user: a.Spec.User, accept: func() (session, error) {
		s, _, err := l.accept(ctx, a)
		return s, err
	}}, err
}

func (l *Login) offerLink(ctx context.Context, sealed string) (offer, error) {
	s, err := l.sealer.open(ctx, inLink, sealed)
	if err == nil {
		err = l.check(s)
	}
	if errors.Is(err, errEnded) || err == nil && s.left() <= 0 {
		err = errOldLink
	}
	return offer{user: s.User, accept: func() (session, error) {
		return session{Visitor: s.Visitor, ID: rand.Text(), Account: s.Account}, l.spend(ctx, s)
	}}, err
}

// showInvitation asks before it signs a browser in, so that nobody becomes somebody else by following a link.
func (l *Login) showInvitation(w http.ResponseWriter, r *http.Request) {
	o, err := l.offer(r.Context(), r.URL.Query())
	if s, ok := l.sessionOf(r); ok && err != nil && s.User == o.user {
		page.Redirect(w, "/") // People return by the link that they were sent.
		return
	}
	if err != nil {
		l.fail(w, r, "", err)
		return
	}
	p := page.Page{Status: http.StatusOK, Tone: page.Locked, Title: "Sign in as " + o.user, Text: "This link works once.", Submit: "Sign in this browser"}
	if !r.URL.Query().Has(signin.ParamLink) {
		p.Title = "You are invited as " + o.user
		p.Text = "This link works once. Whichever you sign in first, browser or terminal, can then sign in the other."
		p.Advice, p.Command = "In a terminal:", "kubectl steading login '"+signin.InvitationLink(l.o.URL, r.URL.Query().Get(signin.ParamCode))+"'"
	}
	p.Write(w, r)
}

func (l *Login) acceptInvitation(w http.ResponseWriter, r *http.Request) {
	o, err := l.offer(r.Context(), r.URL.Query())
	if err != nil {
		l.fail(w, r, "", err)
		return
	}
	s, err := o.accept()
	if err != nil {
		l.fail(w, r, "", err)
		return
	}
	l.enter(w, r, s, "/")
}
