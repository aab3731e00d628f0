package login

import (
	"context"
	"net/http"

	"golang.org/x/oauth2"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/gate/errorpage"
	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/login/session"
	"github.com/steading-dev/steading/gate/signinproto"
)

var mcpDisabled = errorpage.Page{
	Status: http.StatusNotFound, Tone: errorpage.Locked, Title: "MCP is not enabled on this platform",
	Text:   "Ask the platform's operator to set login.mcp in the Helm chart.",
	Advice: "A coding agent on your computer can instead run:", Command: "kubectl steading mcp",
}

var signInFirst = errorpage.Page{
	Status: http.StatusUnauthorized, Tone: errorpage.Locked, Title: "Sign in first",
	Text: "Sign in from another tab, and then reload this page.", Link: errorpage.Link{Label: "Sign in", URL: httpproto.LoginSignInPath},
}

// handleMCP registers the paths for coding agents. handle adds the protections for pages and forms.
func (l *Login) handleMCP(mux *http.ServeMux, handle func(string, http.HandlerFunc)) {
	if l.agents == nil {
		mux.HandleFunc(names.MCPPath, mcpDisabled.Write)
		mux.HandleFunc(names.MCPPath+"/", mcpDisabled.Write)
		return
	}
	l.agents.Handle(mux, handle)
	handle("POST "+signinproto.AgentPath, l.serve(l.printableToken))
}

func (l *Login) printableToken(ctx context.Context, q signinproto.Request, a *signinproto.Answer) error {
	s, err := l.sealer.Open(ctx, inTerminal, q.Session)
	if err == nil {
		err = l.check(ctx, s)
	}
	if err == nil {
		a.Agent, err = l.agents.PrintableToken(ctx, s, q.Agent)
	}
	return err
}

// agentLogin implements [oauth.Login].
type agentLogin struct{ login *Login }

func (a agentLogin) Browser(r *http.Request) (session.Session, error) { return a.login.sessionOf(r) }

func (agentLogin) SignIn(w http.ResponseWriter, r *http.Request) {
	back := r.URL.RequestURI()
	if ownPath(back) != back {
		signInFirst.Write(w, r)
		return
	}
	signInAt(w, back)
}

func (a agentLogin) Confirm(w http.ResponseWriter, r *http.Request, approval string) {
	a.login.toProvider(w, r, attempt{purpose: forAgent, back: approval, verifier: oauth2.GenerateVerifier()})
}

func (a agentLogin) Fail(w http.ResponseWriter, r *http.Request, retry string, err error) {
	a.login.fail(w, r, retry, err)
}

func (a agentLogin) Renew(ctx context.Context, s session.Session) (session.Session, error) {
	return a.login.renew(ctx, s)
}

func (a agentLogin) Source(s session.Session, check func(context.Context) error) signinproto.Source {
	return a.login.source(s, check)
}
