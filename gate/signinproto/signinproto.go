// Package signinproto defines the protocol between the login service and the plugin for signing in to the platform's API server.
//
// The plugin begins a session with an invitation, or with a code from a browser. It then exchanges the session for short-lived tokens.
package signinproto

import (
	"encoding/json"
	"net/url"
	"strconv"
	"time"
)

// Paths of the login service for browsers.
const (
	// InvitationPath takes [ParamCode] or [ParamLink]. Opening it redeems neither, because mail scanners open links.
	InvitationPath = "/invitation"
	// TerminalPath takes [ParamChallenge] and [ParamPort], and ends with a code for the plugin.
	TerminalPath = "/terminal"
)

// Paths of the login service for the plugin. PlatformPath responds to a GET with a [Platform]. The others respond to the POST of a
// [Request] with an [Answer].
const (
	PlatformPath = "/.well-known/steading"
	BeginPath    = "/session/begin"
	TokenPath    = "/session/token" //nolint:gosec,nolintlint // This is a URL path, not a credential.
	LinkPath     = "/session/link"
	EndPath      = "/session/end"
	// AgentPath is served only if [Platform.MCP] is true.
	AgentPath = "/session/agent"
)

// Parameters of queries.
const (
	// ParamCode is an invitation's code. In a request to the kubectl plugin's local port, it is the sign-in code from the browser.
	ParamCode = "code"
	// ParamLink transfers an invited user's sign-in from a terminal to a browser.
	ParamLink = "link"
	// ParamChallenge is the PKCE challenge, with the method S256.
	ParamChallenge = "challenge"
	// ParamPort is where the plugin listens, on 127.0.0.1.
	ParamPort = "port"
)

// A Platform describes how to connect to the API server.
type Platform struct {
	Server string `json:"server"`
	// CA contains the PEM certificates that verify the server. If it is empty, the system's certificate authorities are used.
	CA string `json:"ca,omitempty"`
	// ServerName is the name in the server's certificate, if the certificate does not include the URL's host.
	ServerName string `json:"serverName,omitempty"`
	// Provider is true if users can sign in without an invitation.
	Provider bool `json:"provider,omitempty"`
	// MCP is true if the login service serves the tools for coding agents.
	MCP bool `json:"mcp,omitempty"`
}

// A Request to [BeginPath] contains an invitation, or a code with its verifier. A request to any other path contains a session.
type Request struct {
	Invitation string `json:"invitation,omitempty"`
	Code       string `json:"code,omitempty"`
	Verifier   string `json:"verifier,omitempty"`
	Session    string `json:"session,omitempty"`
	// Agent is set for [AgentPath].
	Agent AgentRequest `json:"agent,omitzero"`
}

// An AgentRequest requests a bearer token for a coding agent.
type AgentRequest struct {
	// Limits are decoded with agentgrant.Parse, and only after the session is checked.
	Limits json.RawMessage `json:"limits"`
	// Client is the name under which the agent's session is listed.
	Client string `json:"client"`
	// Seconds is the token's lifetime.
	Seconds int64 `json:"seconds"`
}

// An AgentToken is the response to an [AgentRequest].
type AgentToken struct {
	Token string `json:"token"`
	// URL is the only MCP endpoint that accepts the token.
	URL string `json:"url"`
	// Session is the ID under which the user's Account lists the token.
	Session   string    `json:"session"`
	ExpiresAt time.Time `json:"expiresAt"`
}

// An Answer is the response to a [Request]. Problem is set unless the status is 200. With status 403, the problem is a [RefusedError].
type Answer struct {
	// Session replaces the request's session even if Problem is set, because an OIDC provider may accept each refresh token only once.
	Session string `json:"session,omitempty"`
	Grant   Grant  `json:"grant,omitzero"`
	// Tenants are the Tenants that list the user.
	Tenants []string `json:"tenants,omitempty"`
	// Invited is true for an invited user, who has no identity provider at which to sign in again.
	Invited bool `json:"invited,omitempty"`
	// Warning is a message for the user of a new session, such as that the invitation expires soon.
	Warning string `json:"warning,omitempty"`
	// Link signs a browser in.
	Link    string     `json:"link,omitempty"`
	Agent   AgentToken `json:"agent,omitzero"`
	Problem string     `json:"problem,omitempty"`
}

// A RefusedError is an error that may be shown to the user, and that a retry does not fix.
type RefusedError string

func (e RefusedError) Error() string { return string(e) }

// InvitationLink returns the URL that an invited user opens, or passes to the plugin.
func InvitationLink(login, code string) string {
	return login + InvitationPath + "?" + url.Values{ParamCode: {code}}.Encode()
}

// TerminalLink returns the URL at which a browser signs a terminal in.
func TerminalLink(login, challenge string, port int) string {
	return login + TerminalPath + "?" + url.Values{ParamChallenge: {challenge}, ParamPort: {strconv.Itoa(port)}}.Encode()
}
