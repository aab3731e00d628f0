package proxy

import (
	"fmt"
	"net/http"
	"net/url"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/gate/errorpage"
	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/internal/claimstatus"
)

var unknownHost = errorpage.Page{
	Status: http.StatusNotFound, Tone: errorpage.Broken, Title: "No environment serves this URL",
	Text: "The environment was deleted, or no longer exposes this service.",
}

var crossOriginRejected = errorpage.Page{
	Status: http.StatusForbidden, Tone: errorpage.Locked, Title: "Another site sent this request",
	Text: "Your session is valid only for links that you follow, and for requests from this environment's own pages.",
}

var needsTLS = errorpage.Page{
	Status: http.StatusServiceUnavailable, Tone: errorpage.Broken, Title: "Sign-in needs https",
	Text: "This request came without TLS. If https does not work for this URL, ask the platform's operator for a certificate.",
}

// remedies words each action for a visitor, who may be unable to take it.
var remedies = map[claimstatus.Action]string{
	claimstatus.ActionWait:         "The platform keeps trying to start the environment.",
	claimstatus.ActionFreeQuota:    "The environment starts when another environment of its tenant stops.",
	claimstatus.ActionEdit:         "The environment may need a change before it can start.",
	claimstatus.ActionFollowAdvice: "The environment needs its owners' attention before it can start.",
}

func remedyFor(reason xpv2.ConditionReason) string {
	return remedies[claimstatus.ActionFor(reason, reason == "" || claimstatus.Of(reason).Plugin == claimstatus.Wait)]
}

func restoring() errorpage.Page {
	return errorpage.Page{
		Status: http.StatusServiceUnavailable, Tone: errorpage.Busy, Title: "A restore is in progress",
		Text: "This URL will be available again when the restore has finished.", Watch: httpproto.WaitPath,
	}
}

func tooManyWaiting() errorpage.Page {
	return errorpage.Page{
		Status: http.StatusServiceUnavailable, Tone: errorpage.Paused, Title: "Too many requests are waiting",
		Text: "The environment is not ready yet. Your request was not forwarded, so you can send it again.",
	}
}

// timedOut returns the page for a held request that timed out before the environment was ready.
func (v *visit) timedOut() errorpage.Page {
	p := v.waiting()
	p.Tone, p.Title = errorpage.Paused, v.route.Environment+" is not ready yet"
	p.Text = "Your request was not forwarded, so you can send it again."
	return p
}

func stopped(r *routeSnapshot) errorpage.Page {
	return errorpage.Page{
		Status: http.StatusServiceUnavailable, Tone: errorpage.Paused, Title: r.Environment + " is stopped", Detail: r.Message,
		Text: "Opening this URL does not start the environment.", Advice: "Its owners can start it with:", Command: r.command("start"),
		Link: r.webUILink("Start it in the web UI"),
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
		Text: "Keep this tab open. Your page appears as soon as the app responds.", Watch: watch,
	}
	switch r.State {
	case route.Asleep:
		p.Step = 1
	case route.Starting:
		p.Step = 2
	case route.Running:
		if r.Message != "" {
			p.Tone, p.Title = errorpage.Paused, r.Environment+" is not responding"
			p.Text = "Your page appears here as soon as the app responds."
			p.Advice, p.Command = "Its owners can get details with:", r.command("why")
			p.Link = r.webUILink("See why in the web UI")
			break
		}
		p.Step, p.Title = 3, r.Environment+" is not responding yet"
		p.Text = "The environment is running, but nothing accepts connections on this service's port. Your page appears as soon as the app responds."
		p.Advice, p.Command = "A server has to listen on 0.0.0.0, not only on 127.0.0.1. The environment's owners can get details with:", r.command("status")
	case route.Blocked:
		p.Tone, p.Title = errorpage.Paused, r.Environment+" cannot start now"
		p.Text = remedyFor(xpv2.ConditionReason(r.Reason)) + " Your page appears here as soon as it has started."
		p.Advice, p.Command = "Its owners can get details with:", r.command("why")
		p.Link = r.webUILink("See why in the web UI")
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
		Status: http.StatusUnauthorized, Tone: errorpage.Locked, Title: "This URL requires sign-in", Text: problem,
		Advice: "Open the URL in a browser, or send the header " + httpproto.HeaderToken + " with the output of:", Command: r.command("token"),
	}
}

// needsPlugin returns the page for a browser on a platform without an OIDC provider.
func needsPlugin(r *routeSnapshot) errorpage.Page {
	return errorpage.Page{
		Status: http.StatusUnauthorized, Tone: errorpage.Locked, Title: "This URL requires sign-in",
		Advice: "This command prints a link that signs you in:", Command: r.command("open"),
	}
}

func (v *visit) notInvited(path string) errorpage.Page {
	p := errorpage.Page{
		Status: http.StatusForbidden, Tone: errorpage.Locked, Title: "You do not have access to this URL",
		Text: fmt.Sprintf("Your account has no access to this environment of the tenant %s. Contact the user who sent you the link.", v.route.Tenant),
		Link: v.signInLink("Use another account", url.Values{httpproto.ParamReturn: {path}, httpproto.ParamAgain: {"true"}}),
	}
	// A ticket has only the groups that match exactly, so only the user's name can be compared.
	for _, subjects := range []route.Subjects{v.route.Owners, v.route.Team.All, v.route.Team.Invited} {
		if listed := subjects.InOtherCase(v.visitor.User, nil); listed != "" {
			p.Text += fmt.Sprintf(" You are signed in as %s, but the tenant or the environment lists %s. Names are case-sensitive.", v.visitor.User, listed)
			break
		}
	}
	return p
}

func (v *visit) badTicket(problem error) errorpage.Page {
	p := errorpage.Page{
		Status: http.StatusForbidden, Tone: errorpage.Locked, Title: "This link does not sign you in",
		Text: fmt.Sprintf("The link was refused: %s.", problem), Link: v.signInLink("Sign in", nil),
	}
	if v.route.Login == "" {
		p.Advice, p.Command = "This command prints a new link:", v.route.command("open")
	}
	return p
}

func (v *visit) signedOut() errorpage.Page {
	return errorpage.Page{
		Status: http.StatusOK, Tone: errorpage.Locked, Title: "You are signed out",
		Text: "You signed out of this environment's URLs only. You are still signed in to other environments and to your identity provider.", Link: v.signInLink("Sign in", nil),
	}
}

func (v *visit) signInLink(label string, query url.Values) errorpage.Link {
	if v.route.Login == "" {
		return errorpage.Link{}
	}
	return errorpage.Link{Label: label, URL: (&url.URL{Path: httpproto.SignInPath, RawQuery: query.Encode()}).String()}
}

// webUILink returns a link to the environment's page in the hosted web UI, or no link if the route names no login service.
func (r *routeSnapshot) webUILink(label string) errorpage.Link {
	if r.Login == "" {
		return errorpage.Link{}
	}
	return errorpage.Link{Label: label, URL: r.Login + "/environments/" + r.Tenant + "/" + r.Environment}
}

func (r *routeSnapshot) command(verb string) string {
	return fmt.Sprintf("kubectl steading %s %s/%s", verb, r.Tenant, r.Environment)
}
