package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// An Account binds a user's name to one person: to an invitation, or to whoever first signed in with that name at the identity
// provider. It gives no role; Tenants do. Deleting it ends the user's sessions and tokens, and frees the name.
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

// AccountSpec says whose a name is. It cannot be changed.
// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="spec cannot be changed: delete the Account to free its name"
// +kubebuilder:validation:XValidation:rule="has(self.provider) != has(self.invitation)",message="set either provider or invitation"
type AccountSpec struct {
	// User is the name at the API server. It begins with login:.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^login:.+$`
	User string `json:"user"`
	// Provider is the person at the identity provider.
	// +optional
	Provider *ProviderSubject `json:"provider,omitempty"`
	// Invitation is what kubectl steading invite has written.
	// +optional
	Invitation *Invitation `json:"invitation,omitempty"`
}

// A ProviderSubject is a person as an OIDC provider knows them for good, whatever their address becomes.
type ProviderSubject struct {
	// Issuer is the provider's URL.
	// +kubebuilder:validation:MaxLength=512
	Issuer string `json:"issuer"`
	// Subject is the claim sub.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	Subject string `json:"subject"`
}

// An Invitation lets whoever has its code sign in.
type Invitation struct {
	// Digest of the code. The code itself is stored nowhere.
	// +kubebuilder:validation:MinLength=22
	// +kubebuilder:validation:MaxLength=22
	Digest string `json:"digest"`
	// ExpiresAt is when the code ends. A person who has accepted it by then stays signed in.
	ExpiresAt metav1.Time `json:"expiresAt"`
	// CI makes the code work any number of times until it expires, and in no browser. Default: it works once.
	// +optional
	CI bool `json:"ci,omitempty"`
}

// AccountStatus is written by the login, and its serviceAccounts by provider-runtime.
type AccountStatus struct {
	// AcceptedAt is when the invitation was used.
	// +optional
	AcceptedAt *metav1.Time `json:"acceptedAt,omitempty"`
	// Ended has the IDs of the latest sessions that were signed out of, and of the links for browsers that were used.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=32
	Ended []string `json:"ended,omitempty"`
	// ServiceAccounts in steading-accounts may act as the user, each with one list of groups. One goes after a day without use.
	// +optional
	// +listType=map
	// +listMapKey=name
	ServiceAccounts []AccountUse `json:"serviceAccounts,omitempty"`
}

// An AccountUse is a ServiceAccount of an Account.
type AccountUse struct {
	// Name of the ServiceAccount.
	Name string `json:"name"`
	// UsedAt is when it last got a token, to the hour.
	UsedAt metav1.Time `json:"usedAt"`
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
