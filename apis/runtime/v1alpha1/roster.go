package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// A Roster lists who has access to an environment: the owners, and every user who appears in both members and workers.
type Roster struct {
	// Owners of the tenant.
	// +optional
	Owners Principals `json:"owners,omitempty"`
	// Members of the tenant. Empty if there are no workers.
	// +optional
	Members Principals `json:"members,omitempty"`
	// Workers are the user in the Environment's spec.person, and the users and groups in its spec.sharedWith that have the permission Work.
	// +optional
	Workers Principals `json:"workers,omitempty"`
	// Accounts identifies the Accounts of the users who have access, each with its epoch. If one of these Accounts is deleted or replaced,
	// all connections to the environment are closed.
	// +optional
	// +listType=atomic
	Accounts []string `json:"accounts,omitempty"`
}

// Principals are users and groups.
type Principals struct {
	// Users as kubectl auth whoami prints them.
	// +optional
	// +listType=atomic
	Users []string `json:"users,omitempty"`
	// Groups by name.
	// +optional
	// +listType=atomic
	Groups []string `json:"groups,omitempty"`
}

// A Revocation revokes an environment's tokens, and then closes its connections.
type Revocation struct {
	// Next is the next step: Tokens or Connections.
	Next RevocationStep `json:"next"`
	// Due is when the next step is due.
	Due metav1.Time `json:"due"`
}

// A RevocationStep is one step of a revocation.
// +kubebuilder:validation:Enum=Tokens;Connections
type RevocationStep string

// Steps of a revocation, in their order.
const (
	RevokeTokens      RevocationStep = "Tokens"
	RevokeConnections RevocationStep = "Connections"
)
