package login

import (
	"net/http"

	"github.com/steading-dev/steading/gate/errorpage"
)

var nothingHere = errorpage.Page{
	Status: http.StatusNotFound, Tone: errorpage.Locked, Title: "This is the platform's login",
	Text: "Open the address of an environment, and it sends you here if you have to sign in.",
}

var invalidReturnURL = errorpage.Page{
	Status: http.StatusBadRequest, Tone: errorpage.Broken, Title: "This login leads nowhere",
	Text: "The address to return to does not belong to an environment of this platform.",
}

var noAttempt = errorpage.Page{
	Status: http.StatusBadRequest, Tone: errorpage.Locked, Title: "This login has expired",
	Text: "It took too long, was finished before, or began in another browser. Open the environment's address again.",
}

var brokenLink = errorpage.Page{
	Status: http.StatusBadRequest, Tone: errorpage.Broken, Title: "This link is incomplete",
	Text: "Copy the whole address that kubectl steading login has printed.",
}

var notInvited = errorpage.Page{
	Status: http.StatusForbidden, Tone: errorpage.Locked, Title: "This browser is not signed in",
	Text: "Open the link of your invitation in this browser, which then returns here. The platform's operator can invite you. " +
		"With a kubeconfig of the cluster's own, kubectl steading open signs you in at an environment.",
	Advice: "If your terminal is signed in, this prints a link for the browser:", Command: "kubectl steading login --link",
}

// fail shows a page that explains why a sign-in has failed. Unless retry is empty, the page has a button that links to that URL. Causes
// that concern the operator are only logged.
func (l *Login) fail(w http.ResponseWriter, r *http.Request, retry string, err error) {
	l.log.Error("Cannot sign somebody in", "error", err)
	p := errorpage.Page{
		Status: failureStatus(err), Tone: errorpage.Broken, Title: "The login does not work now",
		Text: "If this goes on, tell the platform's operator. The login's log has the cause.", Link: errorpage.Link{Label: "Try again", URL: retry},
	}
	if refused(err) {
		p.Status, p.Tone, p.Title, p.Text = http.StatusForbidden, errorpage.Locked, "You are not signed in", "The login failed: "+err.Error()+"."
		l.signIns.refused.Inc()
	} else {
		l.signIns.failed.Inc()
	}
	p.Write(w, r)
}
