package login

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"strings"

	"golang.org/x/oauth2"

	"github.com/steading-dev/steading/gate/page"
	"github.com/steading-dev/steading/gate/signin"
)

// A code for a terminal begins with where it is from. That of a provider is passed on as it is, and only the terminal has its verifier.
const providerCode, invitedCode = "p.", "i."

// maxRequest leaves room for a session with thousands of groups.
const maxRequest = 256 << 10

const errBadCode signin.RefusedError = "the code is incomplete, has expired, or is for another terminal: run the command again"

// terminal begins a terminal's sign-in in a browser.
func (l *Login) terminal(w http.ResponseWriter, r *http.Request) {
	query := r.URL.Query()
	a := attempt{purpose: forTerminal, back: query.Get(signin.ParamPort), client: query.Get(signin.ParamChallenge)}
	if !a.wellFormed() {
		brokenLink.Write(w, r)
		return
	}
	s, ok := l.sessionOf(r)
	if !ok || !s.invited() {
		l.toProvider(w, r, a)
		return
	}
	sealed, err := l.handOver(r.Context(), s, inCode(a.client))
	if err != nil {
		l.fail(w, r, "", err)
		return
	}
	codePage(a, invitedCode+sealed, s.User).Write(w, r)
}

// codePage waits for a click. Any site can begin this sign-in, and a local port may be forwarded to somebody's environment.
func codePage(a attempt, code, user string) page.Page {
	return page.Page{
		Status: http.StatusOK, Tone: page.Locked, Title: "Sign in your terminal", User: user,
		Text:   "Go on only if you have just run kubectl steading login. Give this code to nobody.",
		Advice: "If the terminal is on this computer, choose Continue. Otherwise paste this into it:", Command: code,
		Link: page.Link{Label: "Continue", URL: "http://127.0.0.1:" + a.back + "/" + a.client + "?" + url.Values{signin.ParamCode: {code}}.Encode()},
	}
}

func (l *Login) describe(w http.ResponseWriter, _ *http.Request) {
	s := l.o.APIServer
	writeJSON(w, http.StatusOK, signin.Platform{Server: s.URL, CA: s.CA, ServerName: s.ServerName, Provider: l.o.Provider.Issuer != ""})
}

// An operation answers the plugin.
type operation func(context.Context, signin.Request, *signin.Answer) error

// serve sends the cause of a refusal to the plugin, and any other only to the log.
func (l *Login) serve(do operation) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var (
			q signin.Request
			a signin.Answer
		)
		if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, maxRequest)).Decode(&q); err != nil {
			writeJSON(w, http.StatusBadRequest, signin.Answer{Problem: "the request is no JSON of at most 256 KiB"})
			return
		}
		switch err := do(r.Context(), q, &a); {
		case err == nil:
			writeJSON(w, http.StatusOK, a)
		case refused(err):
			l.signIns.refused.Inc()
			writeJSON(w, http.StatusForbidden, signin.Answer{Session: a.Session, Problem: l.advise(err)})
		default:
			l.signIns.failed.Inc()
			l.log.Error("Cannot answer a terminal", "path", r.URL.Path, "error", err)
			const problem = "the login does not work now: if this goes on, tell the platform's operator, who finds the cause in its log"
			writeJSON(w, http.StatusBadGateway, signin.Answer{Session: a.Session, Problem: problem})
		}
	}
}

func (l *Login) advise(err error) string {
	if errors.Is(err, errEnded) {
		return err.Error() + ": run kubectl steading login " + l.o.URL
	}
	return err.Error()
}

func writeJSON(w http.ResponseWriter, status int, value any) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(value) //nolint:errchkjson // It fails only if the client has left.
}

// begin answers an invitation or a code with a session and its first token.
func (l *Login) begin(ctx context.Context, q signin.Request, a *signin.Answer) error {
	s, g, err := l.redeem(ctx, q)
	if err != nil {
		return err
	}
	a.Session, err = l.sealer.seal(ctx, inTerminal, s)
	if err != nil {
		return err
	}
	a.Grant = g
	a.Invited = s.invited()
	a.Tenants, _ = l.platform.Tenants(s.User, s.Groups)
	l.signIns.ok.Inc()
	l.log.Info("Signed a terminal in", "user", s.User)
	return nil
}

func (l *Login) redeem(ctx context.Context, q signin.Request) (s session, g signin.Grant, _ error) {
	if q.Invitation != "" {
		a, err := l.invitation(q.Invitation)
		if err != nil {
			return s, g, err
		}
		return l.accept(ctx, a)
	}
	s, err := l.redeemCode(ctx, q.Code, q.Verifier)
	if err != nil {
		return s, g, err
	}
	g, err = l.grant(ctx, &s)
	return s, g, err
}

func (l *Login) redeemCode(ctx context.Context, code, verifier string) (session, error) {
	a := attempt{purpose: forTerminal, client: oauth2.S256ChallengeFromVerifier(verifier), verifier: verifier}
	if sealed, ok := strings.CutPrefix(code, invitedCode); ok {
		s, err := l.sealer.open(ctx, inCode(a.client), sealed)
		if refused(err) || err == nil && s.left() <= 0 {
			err = errBadCode
		}
		return s, err
	}
	code, ok := strings.CutPrefix(code, providerCode)
	if !ok || l.o.Provider.Issuer == "" {
		return session{}, errBadCode
	}
	s, err := l.identify(ctx, a, code)
	if invalidGrant(err) {
		l.log.Warn("The identity provider refuses a terminal's code", "error", err)
		err = errBadCode
	}
	return s, err
}

// token answers a session with a new token.
func (l *Login) token(ctx context.Context, q signin.Request, a *signin.Answer) error {
	s, err := l.sealer.open(ctx, inTerminal, q.Session)
	if err != nil {
		return err
	}
	if err := l.check(s); err != nil {
		return err
	}
	s, failed := l.renew(ctx, s)
	a.Session, err = l.sealer.seal(ctx, inTerminal, s)
	if err != nil || failed != nil {
		return errors.Join(failed, err)
	}
	a.Grant, err = l.grant(ctx, &s)
	return err
}

func (l *Login) browserLink(ctx context.Context, q signin.Request, a *signin.Answer) error {
	s, err := l.sealer.open(ctx, inTerminal, q.Session)
	if err == nil {
		a.Link, err = l.link(ctx, s)
	}
	return err
}

func (l *Login) endTerminal(ctx context.Context, q signin.Request, _ *signin.Answer) error {
	s, err := l.sealer.open(ctx, inTerminal, q.Session)
	if err != nil {
		return err
	}
	return l.end(ctx, s)
}
