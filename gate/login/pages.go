package login

import (
	"errors"
	"net/http"

	"github.com/steading-dev/steading/gate/page"
)

var nothingHere = page.Page{
	Status: http.StatusNotFound, Tone: page.Locked, Title: "This is the platform's login",
	Text: "Open the address of an environment, and it sends you here if you have to sign in.",
}

var foreignWayBack = page.Page{
	Status: http.StatusBadRequest, Tone: page.Broken, Title: "This login leads nowhere",
	Text: "The address to return to does not belong to an environment of this platform.",
}

var noAttempt = page.Page{
	Status: http.StatusBadRequest, Tone: page.Locked, Title: "This login has expired",
	Text: "It took too long, was finished before, or began in another browser. Open the environment's address again.",
}

// A refusedError is a cause that the user may read.
type refusedError string

func (e refusedError) Error() string { return string(e) }

// fail shows why an attempt, whose way back was checked, has failed. Causes that concern the operator go only to the log.
func (l *login) fail(w http.ResponseWriter, r *http.Request, a attempt, err error) {
	l.log.Error("Cannot sign somebody in", "error", err)
	p := page.Page{
		Status: http.StatusBadGateway, Tone: page.Broken, Title: "The login does not work now",
		Text: "If this goes on, tell the platform's operator. The login's log has the cause.", Link: page.Link{Label: "Try again", URL: a.back},
	}
	if refused, ok := errors.AsType[refusedError](err); ok {
		p.Status, p.Tone, p.Title, p.Text = http.StatusForbidden, page.Locked, "You are not signed in", "The login failed: "+refused.Error()+"."
		l.signIns.refused.Inc()
	} else {
		l.signIns.failed.Inc()
	}
	p.Write(w, r)
}
