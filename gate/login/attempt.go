package login

import (
	"encoding/base64"
	"regexp"
	"strings"
	"time"

	"golang.org/x/oauth2"

	"github.com/steading-dev/steading/gate/site"
	"github.com/steading-dev/steading/gate/ticket"
)

// attemptLife is the time that somebody has at the OIDC provider.
const attemptLife = 15 * time.Minute

// maxOrigin is the longest scheme, host and port.
const maxOrigin = 270

var (
	digest    = regexp.MustCompile(`^[-_A-Za-z0-9]{22}$`)
	challenge = regexp.MustCompile(`^[-_A-Za-z0-9]{43}$`)
	port      = regexp.MustCompile(`^[1-9][0-9]{0,4}$`)
)

// A purpose says what an attempt signs in.
type purpose string

const (
	forAddress  purpose = "address"
	forPage     purpose = "page"
	forTerminal purpose = "terminal"
)

// An attempt is a login in progress. It waits in a cookie that is named after OAuth's state, so each tab has its own.
type attempt struct {
	purpose purpose
	// back is the URL of the address, the path of the page, or the port of the terminal.
	back string
	// client is what the gate knows the browser by, or the terminal's challenge.
	client string
	// verifier is PKCE's. A terminal keeps its own until the end.
	verifier string
}

func (a attempt) String() string {
	return strings.Join([]string{string(a.purpose), a.verifier, a.client, base64.RawURLEncoding.EncodeToString([]byte(a.back))}, ".")
}

// parseAttempt returns the zero value for a damaged cookie.
func parseAttempt(cookie string) attempt {
	parts := strings.Split(cookie, ".")
	if len(parts) != 4 {
		return attempt{}
	}
	back, err := base64.RawURLEncoding.DecodeString(parts[3])
	if err != nil {
		return attempt{}
	}
	return attempt{purpose: purpose(parts[0]), verifier: parts[1], client: parts[2], back: string(back)}
}

// wellFormed requires the browser's digest for an address: a ticket without one would work in any browser.
func (a attempt) wellFormed() bool {
	switch a.purpose {
	case forAddress:
		return digest.MatchString(a.client) && len(a.back) <= maxOrigin+site.MaxReturn
	case forPage:
		return a.back == ownPath(a.back)
	case forTerminal:
		return challenge.MatchString(a.client) && port.MatchString(a.back)
	}
	return false
}

func (a attempt) challenge() string {
	if a.purpose == forTerminal {
		return a.client
	}
	return oauth2.S256ChallengeFromVerifier(a.verifier)
}

// nonce ties the ID token to this attempt, also at a provider that ignores PKCE.
func (a attempt) nonce() string { return ticket.Digest(string(a.purpose) + " " + a.challenge()) }

// retry is where a browser can begin the attempt again, or "".
func (a attempt) retry() string {
	if a.purpose == forTerminal {
		return ""
	}
	return a.back
}
