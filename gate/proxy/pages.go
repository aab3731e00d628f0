package proxy

import (
	"fmt"
	"net/http"
	"net/url"

	"github.com/steading-dev/steading/gate/errorpage"
	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/route"
)

var unknownHost = errorpage.Page{
	Status: http.StatusNotFound, Tone: errorpage.Broken, Title: "Nothing is at this address",
	Text: "Its environment was deleted, or no longer exposes this service.",
}

var crossOriginRejected = errorpage.Page{
	Status: http.StatusForbidden, Tone: errorpage.Locked, Title: "Another site sent this request",
	Text: "Your login counts only for links that you follow, and for requests from this environment's own pages.",
}

var needsTLS = errorpage.Page{
	Status: http.StatusServiceUnavailable, Tone: errorpage.Broken, Title: "The login needs https",
	Text: "This request came without TLS. If https does not work at this address, ask the platform's operator for a certificate.",
}

func restoring() errorpage.Page {
	return errorpage.Page{
		Status: http.StatusServiceUnavailable, Tone: errorpage.Busy, Title: "A restore is in progress",
		Text: "This address answers again when the restore has ended.", Watch: httpproto.WaitPath,
	}
}

func tooManyWaiting() errorpage.Page {
	return errorpage.Page{
		Status: http.StatusServiceUnavailable, Tone: errorpage.Paused, Title: "Too many requests are waiting",
		Text: "The environment is not ready yet. Your request was not passed on, so you can send it again.",
	}
}

// timedOut returns the page for a held request that timed out before the environment was ready.
func (v *visit) timedOut() errorpage.Page {
	p := v.waiting()
	p.Tone, p.Title = errorpage.Paused, v.route.Environment+" is not ready yet"
	p.Text = "Your request was not passed on, so you can send it again."
	return p
}

func stopped(r *routeSnapshot) errorpage.Page {
	return errorpage.Page{
		Status: http.StatusServiceUnavailable, Tone: errorpage.Paused, Title: r.Environment + " is stopped", Detail: r.Message,
		Text: "Opening this address does not start it.", Advice: "Its owners can start it with:", Command: r.command("start"),
	}
}

func (v *visit) waiting() errorpage.Page {
	r := v.route
	watch := httpproto.WaitPath + "?seen=" + r.progress()
	if prefix := v.matchedPath().Prefix; prefix != "/" {
		watch += "&" + httpproto.ParamPrefix + "=" + prefix
	}
	p := errorpage.Page{
		Status: http.StatusServiceUnavailable, Tone: errorpage.Busy, Title: r.Environment + " is starting", Detail: r.Message,
		Text: "Keep this tab open. Your page appears as soon as the app answers.", Watch: watch,
	}
	switch r.State {
	case route.Asleep:
		p.Step = 1
	case route.Starting:
		p.Step = 2
	case route.Running:
		p.Step, p.Title = 3, r.Environment+" does not answer yet"
		p.Text = "The environment runs, but nothing accepts connections on this service's port. Your page appears when that changes."
		p.Advice, p.Command = "A server has to listen on 0.0.0.0, not only on 127.0.0.1. Its owners learn more with:", r.command("status")
	case route.Blocked:
		p.Tone, p.Title = errorpage.Paused, r.Environment+" cannot start now"
		p.Text = "Your page appears here as soon as it can."
		p.Advice, p.Command = "Its owners learn more with:", r.command("why")
	default:
		p = stopped(r)
		p.Watch = watch
	}
	return p
}

// needsToken returns the page for a client that cannot follow a sign-in redirect. problem describes why the client's token was rejected, if
// it sent one.
func needsToken(r *routeSnapshot, problem string) errorpage.Page {
	return errorpage.Page{
		Status: http.StatusUnauthorized, Tone: errorpage.Locked, Title: "This address needs a login", Text: problem,
		Advice: "Open it in a browser, or send the header " + httpproto.HeaderToken + " with the output of:", Command: r.command("token"),
	}
}

// needsPlugin returns the page for a browser on a platform without an OIDC provider.
func needsPlugin(r *routeSnapshot) errorpage.Page {
	return errorpage.Page{
		Status: http.StatusUnauthorized, Tone: errorpage.Locked, Title: "This address needs a login",
		Advice: "This command prints a link that signs you in:", Command: r.command("open"),
	}
}

func (v *visit) notInvited(path string) errorpage.Page {
	return errorpage.Page{
		Status: http.StatusForbidden, Tone: errorpage.Locked, Title: "This address is not open to you",
		Text: fmt.Sprintf("Your account has no access to this environment of the tenant %s. Ask whoever sent you the link.", v.route.Tenant),
		Link: v.signInLink("Use another account", url.Values{httpproto.ParamReturn: {path}, httpproto.ParamAgain: {"true"}}),
	}
}

func (v *visit) badTicket(problem error) errorpage.Page {
	p := errorpage.Page{
		Status: http.StatusForbidden, Tone: errorpage.Locked, Title: "This link does not sign you in",
		Text: fmt.Sprintf("The link was refused: %s.", problem), Link: v.signInLink("Sign in", nil),
	}
	if v.route.Login == "" {
		p.Advice, p.Command = "This command prints a new one:", v.route.command("open")
	}
	return p
}

func (v *visit) signedOut() errorpage.Page {
	return errorpage.Page{
		Status: http.StatusOK, Tone: errorpage.Locked, Title: "You are signed out",
		Text: "This holds for the addresses of this environment. You stay signed in at others, and at your identity provider.", Link: v.signInLink("Sign in", nil),
	}
}

func (v *visit) signInLink(label string, query url.Values) errorpage.Link {
	if v.route.Login == "" {
		return errorpage.Link{}
	}
	return errorpage.Link{Label: label, URL: (&url.URL{Path: httpproto.SignInPath, RawQuery: query.Encode()}).String()}
}

func (r *routeSnapshot) command(verb string) string {
	return fmt.Sprintf("kubectl steading %s %s/%s", verb, r.Tenant, r.Environment)
}
