package login

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"strings"

	"golang.org/x/oauth2"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/errorpage"
	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/login/session"
	"github.com/steading-dev/steading/gate/signinproto"
)

// Prefixes that identify the source of a terminal's sign-in code: the OIDC provider, or an invited user's session. An OIDC provider's code
// is passed on unchanged, and only the terminal has its PKCE verifier.
const providerCode, invitedCode = "p.", "i."

// maxRequest is the maximum size of a request body, in bytes. It leaves room for a session with thousands of groups.
const maxRequest = 256 << 10

const errBadCode signinproto.RefusedError = "the code is incomplete, has expired, or is for another terminal: run the command again"

// terminal begins a terminal's sign-in in a browser.
func (l *Login) terminal(w http.ResponseWriter, r *http.Request) {
	query := r.URL.Query()
	a := attempt{purpose: forTerminal, back: query.Get(signinproto.ParamPort), client: query.Get(signinproto.ParamChallenge)}
	if !a.wellFormed() {
		brokenLink.Write(w, r)
		return
	}
	s, err := l.sessionOf(r)
	if err != nil && !session.Refused(err) {
		l.fail(w, r, "", err)
		return
	}
	if err != nil || !s.Invited() {
		l.toProvider(w, r, a)
		return
	}
	sealed, err := l.createDeviceLink(r.Context(), s, inCode(a.client))
	if err != nil {
		l.fail(w, r, "", err)
		return
	}
	codePage(a, invitedCode+sealed, s.User).Write(w, r)
}

// codePage returns the page that passes a sign-in code to the terminal. The page requires a click instead of redirecting: any site can
// begin this sign-in, and the local port may be forwarded to someone else's environment.
func codePage(a attempt, code, user string) errorpage.Page {
	return errorpage.Page{
		Status: http.StatusOK, Tone: errorpage.Locked, Title: "Sign in your terminal", User: user,
		Text:   "Continue only if you have just run kubectl steading login. Do not share this code.",
		Advice: "If the terminal is on this computer, choose Continue. Otherwise paste this code into the terminal:", Command: code,
		Link: errorpage.Link{Label: "Continue", URL: "http://127.0.0.1:" + a.back + "/" + a.client + "?" + url.Values{signinproto.ParamCode: {code}}.Encode()},
	}
}

func (l *Login) describe(w http.ResponseWriter, _ *http.Request) {
	s := l.o.APIServer
	httpproto.WriteJSON(w, http.StatusOK, signinproto.Platform{Server: s.URL, CA: s.CA, ServerName: s.ServerName, Provider: l.o.Provider.Issuer != "", MCP: l.o.MCP != nil})
}

// An operation handles one kind of request from the plugin.
type operation func(context.Context, signinproto.Request, *signinproto.Answer) error

// serve returns the HTTP handler for an operation. It sends the cause of a refusal to the plugin, and only logs any other error.
func (l *Login) serve(do operation) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var (
			q signinproto.Request
			a signinproto.Answer
		)
		if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, maxRequest)).Decode(&q); err != nil {
			httpproto.WriteJSON(w, http.StatusBadRequest, signinproto.Answer{Problem: "the request must be valid JSON of at most 256 KiB"})
			return
		}
		switch err := do(r.Context(), q, &a); {
		case err == nil:
			httpproto.WriteJSON(w, http.StatusOK, a)
		case session.Refused(err):
			l.signIns.refused.Inc()
			httpproto.WriteJSON(w, http.StatusForbidden, signinproto.Answer{Session: a.Session, Problem: l.advise(err)})
		default:
			l.signIns.failed.Inc()
			l.log.Error("Cannot handle a request from the kubectl plugin", "path", r.URL.Path, "error", err)
			httpproto.WriteJSON(w, session.FailureStatus(err), signinproto.Answer{Session: a.Session, Problem: session.FailureText(err)})
		}
	}
}

func (l *Login) advise(err error) string {
	if errors.Is(err, session.ErrEnded) {
		return err.Error() + ": run kubectl steading login " + l.o.URL
	}
	return err.Error()
}

// begin exchanges an invitation or a code for a session and its first token.
func (l *Login) begin(ctx context.Context, q signinproto.Request, a *signinproto.Answer) error {
	s, g, err := l.redeem(ctx, q)
	if err != nil {
		return err
	}
	a.Session, err = l.sealer.Seal(ctx, inTerminal, s)
	if err != nil {
		return err
	}
	a.Grant = g
	a.Invited = s.Invited()
	a.Tenants, _ = l.platform.Tenants(s.User, s.Groups)
	if q.Invitation != "" {
		a.Warning = l.expiryWarning(q.Invitation, a.Tenants)
	}
	l.signIns.ok.Inc()
	l.log.Info("User signed in from a terminal", "user", s.User)
	return nil
}

func (l *Login) redeem(ctx context.Context, q signinproto.Request) (s session.Session, g signinproto.Grant, _ error) {
	if q.Invitation != "" {
		a, err := l.invitation(q.Invitation)
		if err != nil {
			return s, g, err
		}
		return l.accept(ctx, a, v1alpha1.SessionTerminal)
	}
	a := attempt{purpose: forTerminal, client: oauth2.S256ChallengeFromVerifier(q.Verifier), verifier: q.Verifier}
	if sealed, ok := strings.CutPrefix(q.Code, invitedCode); ok {
		return l.redeemInvitedCode(ctx, a, sealed)
	}
	code, ok := strings.CutPrefix(q.Code, providerCode)
	if !ok || l.o.Provider.Issuer == "" {
		return s, g, errBadCode
	}
	return l.redeemProviderCode(ctx, a, code)
}

func (l *Login) redeemInvitedCode(ctx context.Context, a attempt, sealed string) (s session.Session, g signinproto.Grant, _ error) {
	link, err := l.openLink(ctx, inCode(a.client), sealed)
	if err == nil {
		s, err = l.redeemLink(ctx, link, v1alpha1.SessionTerminal)
	}
	if session.Refused(err) {
		err = errBadCode
	}
	if err == nil {
		g, err = l.firstGrant(ctx, &s)
	}
	return s, g, err
}

func (l *Login) redeemProviderCode(ctx context.Context, a attempt, code string) (s session.Session, g signinproto.Grant, _ error) {
	s, err := l.identify(ctx, a, code)
	if invalidGrant(err) {
		l.log.Warn("The identity provider rejected the authorization code from a terminal", "error", err)
		err = errBadCode
	}
	if err == nil {
		err = l.bind(ctx, &s)
	}
	if err == nil && s.Account == "" && l.o.issuesAccounts() {
		err = l.noTenant(s)
	}
	if err == nil {
		g, err = l.open(ctx, &s, v1alpha1.SessionTerminal)
	}
	return s, g, err
}

// token issues a new token for a session.
func (l *Login) token(ctx context.Context, q signinproto.Request, a *signinproto.Answer) error {
	s, err := l.sealer.Open(ctx, inTerminal, q.Session)
	if err != nil {
		return err
	}
	if err := l.check(ctx, s); err != nil {
		return err
	}
	s, failed := l.renew(ctx, s)
	a.Session, err = l.sealer.Seal(ctx, inTerminal, s)
	if err != nil || failed != nil {
		return errors.Join(failed, err)
	}
	a.Grant, err = l.grant(ctx, &s)
	return err
}

func (l *Login) browserLink(ctx context.Context, q signinproto.Request, a *signinproto.Answer) error {
	s, err := l.sealer.Open(ctx, inTerminal, q.Session)
	if err == nil {
		err = l.check(ctx, s)
	}
	if err == nil {
		a.Link, err = l.link(ctx, s)
	}
	return err
}

func (l *Login) endTerminal(ctx context.Context, q signinproto.Request, _ *signinproto.Answer) error {
	s, err := l.sealer.Open(ctx, inTerminal, q.Session)
	if err != nil {
		return err
	}
	return l.revokeSession(ctx, s)
}
