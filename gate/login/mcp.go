package login

import (
	"context"
	"fmt"
	"net/http"
	"strings"

	"github.com/modelcontextprotocol/go-sdk/oauthex"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/gate/agentgrant"
	"github.com/steading-dev/steading/gate/errorpage"
	"github.com/steading-dev/steading/gate/signinproto"
)

// Paths of the OAuth authorization server for MCP clients.
const (
	serverMetadataPath   = "/.well-known/oauth-authorization-server"
	resourceMetadataPath = "/.well-known/oauth-protected-resource"
	registerPath         = "/oauth/register"
	authorizePath        = "/oauth/authorize"
	exchangePath         = "/oauth/token"
	revokePath           = "/oauth/revoke"
)

// MCP configures the login service as an MCP server, and as the OAuth authorization server of its clients.
type MCP struct {
	// Tools serves a request whose token is valid.
	Tools func(http.ResponseWriter, *http.Request, Agent)
	// Documents fetches client ID metadata documents. If it is nil, clients have to use dynamic client registration.
	Documents *http.Client
}

// An Agent is a coding agent that has presented a valid token.
type Agent struct {
	// Session is the ID of the grant in the user's Account. It is not secret.
	Session string
	// User and Groups identify the user at the API server.
	User   string
	Groups []string
	// Client is the name of the MCP client. It is not verified.
	Client string
	Limits agentgrant.Limits
	// Source provides API tokens for the user, which must never reach the client. It can be used for later requests of the same session.
	Source signinproto.Source
	// Revoked reports whether the grant has been revoked or has expired since the request.
	Revoked func(context.Context) bool
}

var mcpDisabled = errorpage.Page{
	Status: http.StatusNotFound, Tone: errorpage.Locked, Title: "MCP is not enabled on this platform",
	Text:   "Ask the platform's operator to set login.mcp in the Helm chart.",
	Advice: "A coding agent on your computer can instead run:", Command: "kubectl steading mcp",
}

// handleMCP registers the paths for coding agents. handle adds the protections for pages and forms.
func (l *Login) handleMCP(mux *http.ServeMux, handle func(string, http.HandlerFunc)) {
	serve := mcpDisabled.Write
	if l.o.MCP != nil {
		serve = l.serveMCP
	}
	mux.HandleFunc(names.MCPPath, serve)
	mux.HandleFunc(names.MCPPath+"/", serve)
	if l.o.MCP == nil {
		return
	}
	mux.HandleFunc("GET "+serverMetadataPath, l.describeServer)
	mux.HandleFunc("GET "+resourceMetadataPath+"/", l.describeResource)
	handle("POST "+registerPath, register)
	handle("GET "+authorizePath, l.authorize)
	handle("POST "+authorizePath, l.approve)
	handle("POST "+exchangePath, l.exchange)
	handle("POST "+revokePath, l.revokeToken)
	handle("POST "+signinproto.AgentPath, l.serve(l.printableToken))
}

// serverMetadata is the metadata of an authorization server (RFC 8414). The MCP SDK's type would add an empty jwks_uri.
type serverMetadata struct {
	Issuer                string   `json:"issuer"`
	AuthorizationEndpoint string   `json:"authorization_endpoint"`
	TokenEndpoint         string   `json:"token_endpoint"`
	RegistrationEndpoint  string   `json:"registration_endpoint"`
	RevocationEndpoint    string   `json:"revocation_endpoint"`
	ResponseTypes         []string `json:"response_types_supported"`
	GrantTypes            []string `json:"grant_types_supported"`
	ChallengeMethods      []string `json:"code_challenge_methods_supported"`
	TokenAuthMethods      []string `json:"token_endpoint_auth_methods_supported"`
	RevocationAuthMethods []string `json:"revocation_endpoint_auth_methods_supported"`
	IssuerInResponse      bool     `json:"authorization_response_iss_parameter_supported"`
	MetadataDocuments     bool     `json:"client_id_metadata_document_supported"`
}

func (l *Login) describeServer(w http.ResponseWriter, _ *http.Request) {
	writeJSON(w, http.StatusOK, serverMetadata{
		Issuer: l.o.URL, AuthorizationEndpoint: l.o.URL + authorizePath, TokenEndpoint: l.o.URL + exchangePath,
		RegistrationEndpoint: l.o.URL + registerPath, RevocationEndpoint: l.o.URL + revokePath,
		ResponseTypes: []string{"code"}, GrantTypes: []string{grantByCode, grantByRefresh}, ChallengeMethods: []string{"S256"},
		TokenAuthMethods: []string{publicClient}, RevocationAuthMethods: []string{publicClient},
		IssuerInResponse: true, MetadataDocuments: l.o.MCP.Documents != nil,
	})
}

// describeResource serves the protected resource metadata of an MCP endpoint (RFC 9728). It does not reveal whether an environment exists.
// The resource keeps a trailing slash, because a client rejects metadata whose resource differs from the URL that its user has entered.
func (l *Login) describeResource(w http.ResponseWriter, r *http.Request) {
	path := strings.TrimPrefix(r.URL.Path, resourceMetadataPath)
	if _, ok := agentgrant.ForPath(strings.TrimSuffix(path, "/")); !ok {
		http.NotFound(w, r)
		return
	}
	writeJSON(w, http.StatusOK, oauthex.ProtectedResourceMetadata{
		Resource: l.o.URL + path, ResourceName: "Steading", AuthorizationServers: []string{l.o.URL}, BearerMethodsSupported: []string{"header"},
	})
}

// serveMCP authenticates a request to an MCP endpoint. Cookies are ignored.
func (l *Login) serveMCP(w http.ResponseWriter, r *http.Request) {
	path := strings.TrimSuffix(r.URL.Path, "/")
	if _, ok := agentgrant.ForPath(path); !ok {
		http.Error(w, "There is no MCP endpoint at this path. Use "+l.o.URL+names.MCPPath+", or append /TENANT/NAME for one environment.", http.StatusNotFound)
		return
	}
	if origin := r.Header.Get("Origin"); origin != "" && origin != strings.TrimSuffix(l.o.URL, ":443") {
		http.Error(w, "Cross-origin requests are not allowed.", http.StatusForbidden)
		return
	}
	challenge := fmt.Sprintf("Bearer resource_metadata=%q", l.o.URL+resourceMetadataPath+r.URL.Path)
	scheme, token, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	if !strings.EqualFold(scheme, "Bearer") {
		w.Header().Set("WWW-Authenticate", challenge)
		http.Error(w, "This is an MCP endpoint. Add its URL to your MCP client, which then asks you to sign in.", http.StatusUnauthorized)
		return
	}
	switch agent, err := l.agentOf(r.Context(), strings.TrimSpace(token), path); {
	case refused(err):
		w.Header().Set("WWW-Authenticate", challenge+`, error="invalid_token"`)
		writeJSON(w, http.StatusUnauthorized, oauthError{"invalid_token", err.Error()})
	case err != nil:
		l.failOAuth(w, r, err)
	default:
		l.o.MCP.Tools(w, r, agent)
	}
}

// agentOf returns the coding agent that holds an access token, if the token is valid at the path.
func (l *Login) agentOf(ctx context.Context, token, path string) (Agent, error) {
	s, err := l.openGrant(ctx, inAccessToken, token)
	if err != nil {
		return Agent{}, err
	}
	if own := s.Agent.Limits.Path(); own != path {
		return Agent{}, signinproto.RefusedError("this token is valid only at " + l.o.URL + own)
	}
	check := func(ctx context.Context) error { return l.checkGrant(ctx, s) }
	return Agent{
		Session: s.ID, User: s.User, Groups: s.Groups, Client: s.Agent.Client, Limits: s.Agent.Limits,
		Source: l.source(s, check), Revoked: func(ctx context.Context) bool { return refused(check(ctx)) },
	}, check(ctx)
}
