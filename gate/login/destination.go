package login

import (
	"net/http"
	"time"
)

const (
	// destinationCookie stores the URL that a browser requested before it had signed in. The name is in lower case, like sessionCookie.
	destinationCookie = "destination"
	// destinationLife leaves the user time to find the invitation.
	destinationLife = time.Hour
)

// rememberDestination stores the attempt's URL in a cookie, so that the browser returns there if it later opens an invitation.
func (l *Login) rememberDestination(w http.ResponseWriter, a attempt) {
	if a.forBrowser() && l.o.APIServer != nil {
		l.cookies.Set(w, destinationCookie, attempt{purpose: a.purpose, back: a.back, client: a.client}.String(), destinationLife)
	}
}

// takeDestination deletes the cookie and returns its URL: an environment's URL, or a path of the login service. The default is "/".
func (l *Login) takeDestination(w http.ResponseWriter, r *http.Request) string {
	cookie, err := r.Cookie(l.cookies.Name(destinationCookie))
	if err != nil {
		return "/"
	}
	l.cookies.Set(w, destinationCookie, "", 0)
	a := parseAttempt(cookie.Value)
	if to, _, exposed := l.returnURL(a); exposed {
		return to.String()
	}
	return ownPath(a.back)
}
