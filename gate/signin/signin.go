// Package signin has what the login and the plugin agree on when somebody signs in to the platform's API server.
//
// The plugin begins a session with an invitation, or with a code from a browser. It then trades the session for short tokens.
package signin

import (
	"net/url"
	"strconv"
)

// Paths of the login for browsers.
const (
	// InvitationPath takes [ParamCode] or [ParamLink]. Opening it spends neither, since mail scanners open links.
	InvitationPath = "/invitation"
	// TerminalPath takes [ParamChallenge] and [ParamPort], and ends with a code for the plugin.
	TerminalPath = "/terminal"
)

// Paths of the login for the plugin. The first answers a GET with a [Platform]. The others answer the POST of a [Request] with an [Answer].
const (
	PlatformPath = "/.well-known/steading"
	BeginPath    = "/session/begin"
	TokenPath    = "/session/token" //nolint:gosec,nolintlint // A path, and no credential.
	LinkPath     = "/session/link"
	EndPath      = "/session/end"
)

// Parameters of queries.
const (
	// ParamCode is an invitation's code. At the plugin's port it is the code from the browser.
	ParamCode = "code"
	// ParamLink carries an invited person's sign-in from a terminal to a browser.
	ParamLink = "link"
	// ParamChallenge is PKCE's, by S256.
	ParamChallenge = "challenge"
	// ParamPort is where the plugin listens, on 127.0.0.1.
	ParamPort = "port"
)

// A Platform says how to reach the API server.
type Platform struct {
	Server string `json:"server"`
	// CA verifies the server, in PEM. Empty: the system's authorities do.
	CA string `json:"ca,omitempty"`
	// ServerName is the name in the server's certificate, if that lacks the host.
	ServerName string `json:"serverName,omitempty"`
	// Provider is whether people can sign in without an invitation.
	Provider bool `json:"provider,omitempty"`
}

// A Request to [BeginPath] has an invitation, or a code with its verifier. Any other has a session.
type Request struct {
	Invitation string `json:"invitation,omitempty"`
	Code       string `json:"code,omitempty"`
	Verifier   string `json:"verifier,omitempty"`
	Session    string `json:"session,omitempty"`
}

// An Answer has a problem unless its status is 200. Status 403 makes that a [RefusedError].
type Answer struct {
	// Session replaces the request's, even beside a problem: a provider may accept each refresh token only once.
	Session string `json:"session,omitempty"`
	Grant   Grant  `json:"grant,omitzero"`
	// Tenants name the person.
	Tenants []string `json:"tenants,omitempty"`
	// Invited is true for a person who has no provider to sign in at again.
	Invited bool `json:"invited,omitempty"`
	// Link signs a browser in.
	Link    string `json:"link,omitempty"`
	Problem string `json:"problem,omitempty"`
}

// A RefusedError is a cause that the person may read, and that no further attempt mends.
type RefusedError string

func (e RefusedError) Error() string { return string(e) }

// InvitationLink returns what an invited person opens, or gives to the plugin.
func InvitationLink(login, code string) string {
	return login + InvitationPath + "?" + url.Values{ParamCode: {code}}.Encode()
}

// TerminalLink returns where a browser signs a terminal in.
func TerminalLink(login, challenge string, port int) string {
	return login + TerminalPath + "?" + url.Values{ParamChallenge: {challenge}, ParamPort: {strconv.Itoa(port)}}.Encode()
}
