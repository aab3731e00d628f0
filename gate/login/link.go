package login

import (
	"context"
	"crypto/rand"
	"net/http"
	"net/url"
	"time"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
	"github.com/steading-dev/steading/gate/errorpage"
	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/login/session"
	"github.com/steading-dev/steading/gate/signinproto"
)

// createDeviceLink returns a sealed, single-use link or code that signs another device in as the same invited user. It expires within minutes.
func (l *Login) createDeviceLink(ctx context.Context, parent session.Session, u session.Use) (string, error) {
	now := time.Now()
	link := session.Session{Visitor: parent.Visitor, ID: rand.Text(), Account: parent.Account, Listed: now.Unix(), Until: now.Add(attemptLife).Unix()}
	err := l.store.Record(ctx, link, func(a *v1alpha1.Account) error {
		entry := l.entryOf(a, link, v1alpha1.SessionLink)
		entry.Parent = parent.ID
		credentialcheck.Add(&a.Status, entry, now)
		return nil
	})
	if err != nil {
		return "", err
	}
	return l.sealer.Seal(ctx, u, link)
}

// openLink returns the link or code that [Login.createDeviceLink] sealed, if it is still valid.
func (l *Login) openLink(ctx context.Context, u session.Use, sealed string) (session.Session, error) {
	link, err := l.sealer.Open(ctx, u, sealed)
	if err != nil {
		return link, err
	}
	return link, l.store.Verify(ctx, link, func(a *v1alpha1.Account) error { return checkLink(link, a) })
}

func checkLink(s session.Session, a *v1alpha1.Account) error {
	if err := s.CheckBinding(a); err != nil {
		return err
	}
	if s.Left() <= 0 || !credentialcheck.AcceptsLink(a, s.ID, time.Now()) {
		return session.ErrEnded
	}
	return nil
}

// redeemLink exchanges a link or code for a new session, which no longer depends on the parent session.
func (l *Login) redeemLink(ctx context.Context, link session.Session, t v1alpha1.SessionType) (session.Session, error) {
	s := session.Session{Visitor: link.Visitor, ID: rand.Text(), Account: link.Account, Listed: time.Now().Unix()}
	return s, l.store.Record(ctx, s, func(a *v1alpha1.Account) error {
		if err := checkLink(link, a); err != nil {
			return err
		}
		credentialcheck.Revoke(&a.Status, link.ID, time.Now())
		credentialcheck.Add(&a.Status, l.entryOf(a, s, t), time.Now())
		return nil
	})
}

// link returns the URL that signs a browser in as the user of a session that the caller has checked.
func (l *Login) link(ctx context.Context, s session.Session) (string, error) {
	if !s.Invited() {
		return l.o.URL + httpproto.LoginSignInPath, nil
	}
	if a := l.platform.Account(s.User); a == nil || session.ForCI(a) {
		return "", errForCI
	}
	sealed, err := l.createDeviceLink(ctx, s, inLink)
	return l.o.URL + signinproto.InvitationPath + "?" + url.Values{signinproto.ParamLink: {sealed}}.Encode(), err
}

// device serves the page on which a signed-in browser can sign in another device. A link is created only for a POST request, so that
// another site cannot trigger its creation.
func (l *Login) device(w http.ResponseWriter, r *http.Request) {
	s, err := l.sessionOf(r)
	if session.Refused(err) {
		signInAt(w, httpproto.LoginDevicePath)
		return
	}
	p := errorpage.Page{Status: http.StatusOK, Tone: errorpage.Locked, Title: "Sign in another device", User: s.User}
	switch {
	case err != nil:
	case s.Invited() && r.Method != http.MethodPost:
		p.Text, p.Submit = "Create a link to sign in from one other browser, for example on your phone.", "Create a link"
		p.Advice, p.Command = "To sign in from a terminal instead, run:", "kubectl steading login "+l.o.URL
	case s.Invited():
		p.Text = "This link signs you in from another browser. It works once, within 15 minutes. Do not share it."
		fallthrough
	default:
		p.Advice = "Open this link on the other device:"
		p.Command, err = l.link(r.Context(), s)
	}
	if err != nil {
		l.fail(w, r, httpproto.LoginDevicePath, err)
		return
	}
	p.Write(w, r)
}
