package login

import (
	"errors"
	"net/http"

	"github.com/steading-dev/steading/gate/errorpage"
	"github.com/steading-dev/steading/gate/login/session"
)

var nothingHere = errorpage.Page{
	Status: http.StatusNotFound, Tone: errorpage.Locked, Title: "This is the platform's login service",
	Text: "This platform has no hosted web UI. Open the URL of an environment. You are redirected here if you need to sign in.",
}

var invalidReturnURL = errorpage.Page{
	Status: http.StatusBadRequest, Tone: errorpage.Broken, Title: "Invalid return URL",
	Text: "The URL to return to after sign-in does not belong to an environment of this platform.",
}

var noAttempt = errorpage.Page{
	Status: http.StatusBadRequest, Tone: errorpage.Locked, Title: "This sign-in attempt has expired",
	Text: "The sign-in took too long, was already completed, or began in another browser. Open the environment's URL again.",
}

var brokenLink = errorpage.Page{
	Status: http.StatusBadRequest, Tone: errorpage.Broken, Title: "This link is incomplete",
	Text: "Copy the whole URL that kubectl steading login has printed.",
}

var notInvited = errorpage.Page{
	Status: http.StatusForbidden, Tone: errorpage.Locked, Title: "This browser is not signed in",
	Text: "If you have a new invitation, open its link in this browser. If you are signed in on another device, select \"Add device\" in the web UI there, " +
		"and open that link in this browser. Otherwise, ask the platform's operator for an invitation. " +
		"If you use a kubeconfig instead of an invitation, run \"kubectl steading open\" to get a sign-in link for an environment.",
	Advice: "If you accepted your invitation in a terminal, this command prints a link for the browser:", Command: "kubectl steading login --link",
}

// noOtherAccount returns the page for a user who wants to change accounts on a platform without an identity provider.
func noOtherAccount(user string) errorpage.Page {
	return errorpage.Page{
		Status: http.StatusOK, Tone: errorpage.Locked, Title: "You are signed in as " + user,
		Text: "On this platform, users sign in by invitation. To use another account, open its invitation in this browser. " +
			"If that account is signed in on another device, select \"Add device\" in the web UI there, and open that link in this browser.",
		Link: errorpage.Link{Label: "Go to the web UI", URL: "/"},
	}
}

// unusableLink returns the page for a signed-in user who opens an invitation or a link that is refused.
func unusableLink(user string, refusal error) errorpage.Page {
	return errorpage.Page{
		Status: http.StatusForbidden, Tone: errorpage.Locked, Title: "This link cannot be used",
		Text: "The link was refused: " + refusal.Error() + ". You are still signed in as " + user + ".", Link: errorpage.Link{Label: "Go to the web UI", URL: "/"},
	}
}

// fail shows a page that explains why a sign-in has failed. Unless retry is empty, the page has a button that links to that URL. Causes
// that concern the operator are only logged.
func (l *Login) fail(w http.ResponseWriter, r *http.Request, retry string, err error) {
	l.log.Error("Cannot sign in a user", "error", err)
	p := errorpage.Page{
		Status: session.FailureStatus(err), Tone: errorpage.Broken, Title: "The login service is unavailable",
		Text: "If the problem persists, contact the platform's operator. The cause is in the login service's log.", Link: errorpage.Link{Label: "Try again", URL: retry},
	}
	if errors.Is(err, session.ErrNoToken) {
		p.Title, p.Text = "The platform is unavailable", "Sign-in failed, because "+session.FailureText(err)+"."
	}
	if session.Refused(err) {
		p.Status, p.Tone, p.Title, p.Text = http.StatusForbidden, errorpage.Locked, "You are not signed in", "Sign-in failed: "+err.Error()+"."
		l.signIns.refused.Inc()
	} else {
		l.signIns.failed.Inc()
	}
	p.Write(w, r)
}
