package login

import (
	"encoding/base64"
	"regexp"
	"strings"
	"time"

	"github.com/steading-dev/steading/gate/site"
	"github.com/steading-dev/steading/gate/ticket"
)

// attemptLife is the time that somebody has at the OIDC provider.
const attemptLife = 15 * time.Minute

// maxOrigin is the longest scheme, host and port.
const maxOrigin = 270

var digest = regexp.MustCompile(`^[-_A-Za-z0-9]{22}$`)

// An attempt is a login in progress. It waits in a cookie that is named after OAuth's state, so each tab has its own.
type attempt struct {
	// back is the URL that was asked for, and browser is what the gate knows the browser by.
	back, browser string
	// verifier is PKCE's.
	verifier string
}

func (a attempt) String() string {
	return a.verifier + "." + a.browser + "." + base64.RawURLEncoding.EncodeToString([]byte(a.back))
}

// parseAttempt returns the zero value for a damaged cookie.
func parseAttempt(cookie string) attempt {
	parts := strings.Split(cookie, ".")
	if len(parts) != 3 {
		return attempt{}
	}
	back, err := base64.RawURLEncoding.DecodeString(parts[2])
	if err != nil {
		return attempt{}
	}
	return attempt{verifier: parts[0], browser: parts[1], back: string(back)}
}

// wellFormed requires the browser's digest: a ticket without one would work in any browser.
func (a attempt) wellFormed() bool {
	return digest.MatchString(a.browser) && len(a.back) <= maxOrigin+site.MaxReturn
}

// nonce ties the ID token to this attempt.
func (a attempt) nonce() string { return ticket.Digest("nonce " + a.verifier) }
