package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// An Account binds a user name to one individual: the holder of an invitation, or the first user who signed in with that name at the
// identity provider. It grants no role; Tenants grant roles. Deleting it revokes the user's sessions, tokens and open connections, and
// frees the name.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Cluster
// +kubebuilder:printcolumn:name="USER",type="string",JSONPath=".spec.user"
// +kubebuilder:printcolumn:name="ISSUER",type="string",JSONPath=".spec.provider.issuer"
// +kubebuilder:printcolumn:name="ACCEPTED",type="date",JSONPath=".status.acceptedAt"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type Account struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   AccountSpec   `json:"spec"`
	Status AccountStatus `json:"status,omitempty"`
}

// AccountSpec specifies to whom a user name belongs. It cannot be changed.
// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="spec cannot be changed: delete the Account to free its name"
// +kubebuilder:validation:XValidation:rule="has(self.provider) != has(self.invitation)",message="set either provider or invitation"
type AccountSpec struct {
	// User is the user name that the API server sees. It has the prefix "login:".
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^login:.+$`
	User string `json:"user"`
	// Provider identifies the user at the identity provider.
	// +optional
	Provider *ProviderSubject `json:"provider,omitempty"`
	// Invitation is the invitation that kubectl steading invite created.
	// +optional
	Invitation *Invitation `json:"invitation,omitempty"`
}

// A ProviderSubject is a user's permanent identity at an OIDC provider. It does not change with the user's email address.
type ProviderSubject struct {
	// Issuer is the provider's URL.
	// +kubebuilder:validation:MaxLength=512
	Issuer string `json:"issuer"`
	// Subject is the value of the OIDC claim sub.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	Subject string `json:"subject"`
}

// An Invitation lets anyone who has its code sign in.
type Invitation struct {
	// Digest of the invitation code. The code itself is not stored.
	// +kubebuilder:validation:MinLength=22
	// +kubebuilder:validation:MaxLength=22
	Digest string `json:"digest"`
	// ExpiresAt is when the code expires. A user who has accepted the invitation by then stays signed in.
	ExpiresAt metav1.Time `json:"expiresAt"`
	// CI allows the code to be used any number of times until it expires, but not in a browser. Default: the code can be used once.
	// +optional
	CI bool `json:"ci,omitempty"`
}

// AccountStatus is written by the login service and by provider-runtime.
type AccountStatus struct {
	// AcceptedAt is when the invitation was used.
	// +optional
	AcceptedAt *metav1.Time `json:"acceptedAt,omitempty"`
	// Sessions are the user's sessions and unused sign-in links. A session that is not listed here is not valid.
	// +optional
	// +listType=map
	// +listMapKey=id
	// +kubebuilder:validation:MaxItems=512
	Sessions []AccountSession `json:"sessions,omitempty"`
	// Epoch is a random value that is replaced when all sessions are revoked. It may be empty before the first such revocation.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Epoch string `json:"epoch,omitempty"`
	// Groups are all groups for which the user has received a token. They determine the environments in which the user may have
	// open connections.
	// +optional
	// +listType=atomic
	Groups []string `json:"groups,omitempty"`
	// Ended lists the IDs of the sessions and sign-in links that v0.5.0 issued and that are no longer valid. Only releases up to
	// v0.10.0 read it, for example after a rollback.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=32
	Ended []string `json:"ended,omitempty"`
	// ServiceAccounts lists the ServiceAccounts in steading-accounts that may impersonate the user. Each belongs to one session and one
	// list of groups. A ServiceAccount is deleted with its session, or after a day without use.
	// +optional
	// +listType=map
	// +listMapKey=name
	ServiceAccounts []AccountUse `json:"serviceAccounts,omitempty"`
	// Consents are the user's last choices on the consent page for each recently authorized coding agent, oldest first. They only fill in
	// that page, and grant nothing.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Consents []AgentConsent `json:"consents,omitempty"`
}

// An AgentConsent holds the choices with which a user has authorized a coding agent.
type AgentConsent struct {
	// Agent is a digest that identifies the MCP client.
	Agent string `json:"agent"`
	// Session is the ID of the resulting grant.
	Session string `json:"session"`
	// Tenant that the agent works in.
	Tenant string `json:"tenant"`
	// Lent lists the names of the selected environments that the agent did not create.
	// +optional
	// +listType=atomic
	Lent []string `json:"lent,omitempty"`
	// Kept lists the UIDs of the selected environments that the agent created under earlier grants.
	// +optional
	// +listType=atomic
	Kept []string `json:"kept,omitempty"`
	// MaxEnvironments is how many environments the agent may own.
	MaxEnvironments int64 `json:"maxEnvironments"`
	// CPU of each new environment.
	CPU string `json:"cpu"`
	// Memory of each new environment.
	Memory string `json:"memory"`
	// Storage of each new environment.
	Storage string `json:"storage"`
	// Hosts are the entries of the new environments' allowlist.
	// +optional
	// +listType=atomic
	Hosts []string `json:"hosts,omitempty"`
}

// An AccountSession is a signed-in terminal or browser, a link that signs one in, or the grant of a coding agent.
type AccountSession struct {
	// ID identifies the session in the credentials that are derived from it. It is not secret.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=32
	ID string `json:"id"`
	// Type is Terminal, Browser, Link or Agent.
	Type SessionType `json:"type"`
	// CreatedAt is when the session was added to the list.
	CreatedAt metav1.Time `json:"createdAt"`
	// ExpiresAt is when the session expires. Default: it is valid until it is revoked.
	// +optional
	ExpiresAt *metav1.Time `json:"expiresAt,omitempty"`
	// RevokedAt is when the session was revoked. provider-runtime removes the entry after it has closed the session's connections.
	// +optional
	RevokedAt *metav1.Time `json:"revokedAt,omitempty"`
	// Parent is set for a sign-in link. It is the ID of the session that created the link. The link is valid only while that session is
	// valid.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Parent string `json:"parent,omitempty"`
	// Migrated is true for a session that v0.5.0 issued.
	// +optional
	Migrated bool `json:"migrated,omitempty"`
	// Environments for which a member has requested a token in this session, as TENANT-ENVIRONMENT.
	// +optional
	// +listType=atomic
	Environments []string `json:"environments,omitempty"`
	// Agent describes the grant of a session of type Agent.
	// +optional
	Agent *AgentSession `json:"agent,omitempty"`
}

// An AgentSession describes the grant with which a coding agent uses the MCP server of the login service. The limits that the server
// enforces are encrypted in the agent's tokens.
type AgentSession struct {
	// Client is the name of the MCP client, as the client or the user has specified it.
	// +kubebuilder:validation:MaxLength=200
	Client string `json:"client"`
	// Scope is the tenant that the agent works in, or TENANT/NAME if the grant is for a single environment.
	// +kubebuilder:validation:MaxLength=127
	Scope string `json:"scope"`
	// Exchanges counts how often the client has exchanged its authorization code or a refresh token. Each of them is valid for only one
	// value, except that the previous refresh token stays valid for ten minutes.
	// +optional
	Exchanges int64 `json:"exchanges,omitempty"`
	// ExchangedAt is when exchanges last increased.
	// +optional
	ExchangedAt *metav1.Time `json:"exchangedAt,omitempty"`
	// Renewal is the identity provider's last confirmation of the user, encrypted with the session key. It supersedes the confirmation in
	// the client's refresh token.
	// +optional
	Renewal string `json:"renewal,omitempty"`
	// LockedUntil is set while a replica of the login service queries the identity provider. Other refreshes of the grant wait meanwhile.
	// +optional
	LockedUntil *metav1.Time `json:"lockedUntil,omitempty"`
}

// A SessionType is the kind of client that holds a session.
// +kubebuilder:validation:Enum=Terminal;Browser;Link;Agent
type SessionType string

// Types of sessions.
const (
	SessionTerminal SessionType = "Terminal"
	SessionBrowser  SessionType = "Browser"
	SessionLink     SessionType = "Link"
	SessionAgent    SessionType = "Agent"
)

// OpensConnections reports whether a session of this type can connect to containers.
func (t SessionType) OpensConnections() bool { return t == SessionTerminal || t == SessionAgent }

// An AccountUse is a ServiceAccount of an Account.
type AccountUse struct {
	// Name of the ServiceAccount.
	Name string `json:"name"`
	// UsedAt is when a token was last issued for the ServiceAccount, accurate to the hour.
	UsedAt metav1.Time `json:"usedAt"`
	// Origin is the ID of the session, or of the Account's epoch, that the ServiceAccount's tokens depend on. It is empty if v0.5.0 created
	// the ServiceAccount.
	// +optional
	Origin string `json:"origin,omitempty"`
}

// AccountList is a list of accounts.
//
// +kubebuilder:object:root=true
type AccountList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Account `json:"items"`
}

func init() { SchemeBuilder.Register(&Account{}, &AccountList{}) }
