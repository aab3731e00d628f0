package login

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
	"github.com/steading-dev/steading/gate/errorpage"
	"github.com/steading-dev/steading/gate/login/session"
	"github.com/steading-dev/steading/gate/signinproto"
	"github.com/steading-dev/steading/gate/ticket"
)

// Reasons for rejecting an invitation or a link.
const (
	errUnknown signinproto.RefusedError = "this invitation is incomplete or was revoked: copy the whole link, or ask the platform's operator for a new one"
	errUsed    signinproto.RefusedError = "this invitation was used before: if you did not use it, contact the platform's operator"
	errForCI   signinproto.RefusedError = "this invitation is for CI, and cannot be used in a browser"
	errOldLink signinproto.RefusedError = "this link has expired or was used before: to get a new link, select \"Add device\" in the web UI, or run kubectl steading login --link"
)

// invitation returns the Account that a code belongs to, and an error if the code cannot be used.
func (l *Login) invitation(code string) (*v1alpha1.Account, error) {
	switch a := l.platform.Invited(ticket.Digest(code)); {
	case a == nil:
		return nil, errUnknown
	case a.Status.AcceptedAt != nil && !session.ForCI(a):
		return a, errUsed
	case time.Now().After(a.Spec.Invitation.ExpiresAt.Time):
		return a, session.ErrExpired
	default:
		return a, nil
	}
}

// expiryWarning returns a warning if a code belongs to a CI invitation that expires soon, and "" otherwise.
func (l *Login) expiryWarning(code string, tenants []string) string {
	a := l.platform.Invited(ticket.Digest(code))
	if a == nil {
		return ""
	}
	return credentialcheck.ExpiryWarning(a, tenants, time.Now())
}

// accept redeems an invitation. It obtains the API token before it marks the invitation as accepted, so that a failure leaves the
// invitation usable.
func (l *Login) accept(ctx context.Context, a *v1alpha1.Account, t v1alpha1.SessionType) (session.Session, signinproto.Grant, error) {
	s := invitedSession(a)
	g, err := l.open(ctx, &s, t)
	if err != nil || a.Status.AcceptedAt != nil && session.ForCI(a) {
		return s, g, err
	}
	err = l.store.Record(ctx, s, func(a *v1alpha1.Account) error {
		if a.Status.AcceptedAt != nil && !session.ForCI(a) {
			return errUsed
		}
		a.Status.AcceptedAt = new(metav1.Now())
		return nil
	})
	if err != nil {
		l.store.Abandon(ctx, s)
	}
	return s, g, err
}

// An offer is an invitation or a link that a browser has opened.
type offer struct {
	user   string
	accept func() (session.Session, error)
}

func (l *Login) offer(ctx context.Context, query url.Values) (offer, error) {
	if query.Has(signinproto.ParamLink) {
		return l.offerLink(ctx, query.Get(signinproto.ParamLink))
	}
	a, err := l.invitation(query.Get(signinproto.ParamCode))
	switch {
	case a == nil:
		return offer{}, err
	case session.ForCI(a):
		return offer{}, errForCI
	}
	return offer{user: a.Spec.User, accept: func() (session.Session, error) {
		s, _, err := l.accept(ctx, a, v1alpha1.SessionBrowser)
		return s, err
	}}, err
}

func (l *Login) offerLink(ctx context.Context, sealed string) (offer, error) {
	link, err := l.openLink(ctx, inLink, sealed)
	return offer{user: link.User, accept: func() (session.Session, error) {
		s, err := l.redeemLink(ctx, link, v1alpha1.SessionBrowser)
		return s, asOldLink(err)
	}}, asOldLink(err)
}

func asOldLink(err error) error {
	if errors.Is(err, session.ErrEnded) {
		return errOldLink
	}
	return err
}

// showInvitation asks for confirmation before it signs a browser in, so that following a link cannot sign a user in as someone else.
func (l *Login) showInvitation(w http.ResponseWriter, r *http.Request) {
	o, err := l.offer(r.Context(), r.URL.Query())
	switch s, signedOut := l.sessionOf(r); {
	case err == nil:
	case signedOut == nil && s.User == o.user:
		errorpage.Redirect(w, "/") // Already signed in: users often reopen the link that they were sent.
		return
	case signedOut == nil && session.Refused(err):
		l.signIns.refused.Inc()
		unusableLink(s.User, err).Write(w, r)
		return
	default:
		l.fail(w, r, "", err)
		return
	}
	p := errorpage.Page{Status: http.StatusOK, Tone: errorpage.Locked, Title: "Sign in as " + o.user, Text: "This link works once.", Submit: "Sign in this browser"}
	if !r.URL.Query().Has(signinproto.ParamLink) {
		p.Title = "You are invited as " + o.user
		p.Text = "This link works once. Use it in either a browser or a terminal. You can then use that session to sign in from the other."
		p.Advice, p.Command = "In a terminal:", "kubectl steading login '"+signinproto.InvitationLink(l.o.URL, r.URL.Query().Get(signinproto.ParamCode))+"'"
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
	l.setSessionCookie(w, r, s, l.takeDestination(w, r))
}
