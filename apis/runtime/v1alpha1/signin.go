package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// A SignIn is the login service's assertion of a user's identity, in steading-system. If a Tenant lists that user, the provider responds
// with a token that may impersonate the user. The provider deletes the SignIn after a minute.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced
// +kubebuilder:printcolumn:name="USER",type="string",JSONPath=".spec.user"
// +kubebuilder:printcolumn:name="REFUSAL",type="string",JSONPath=".status.refusal"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type SignIn struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   SignInSpec   `json:"spec"`
	Status SignInStatus `json:"status,omitempty"`
}

// SignInSpec specifies who has signed in, and how. It cannot be changed.
// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="spec cannot be changed: create another SignIn"
// +kubebuilder:validation:XValidation:rule="has(self.provider) != has(self.invitation)",message="set either provider or invitation"
// +kubebuilder:validation:XValidation:rule="has(self.provider) || !has(self.groups)",message="'groups' can be set only together with 'provider'"
type SignInSpec struct {
	// User is the user name that the API server sees. It has the prefix "login:".
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^login:.+$`
	User string `json:"user"`
	// Groups of the user, each with the prefix "login:". Groups that no Tenant lists are ignored.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=512
	// +kubebuilder:validation:items:MaxLength=253
	// +kubebuilder:validation:items:Pattern=`^login:.+$`
	Groups []string `json:"groups,omitempty"`
	// Provider identifies the user at the identity provider. The first SignIn binds the user name to this identity.
	// +optional
	Provider *ProviderSubject `json:"provider,omitempty"`
	// Invitation is the invitation digest in the user's Account.
	// +optional
	// +kubebuilder:validation:MaxLength=22
	Invitation string `json:"invitation,omitempty"`
	// Session is the ID of a session in the Account's status. The token is revoked with that session. Default: the token is revoked with
	// the Account.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Session string `json:"session,omitempty"`
	// Recipient is the age public key to which the token is encrypted.
	// +kubebuilder:validation:MaxLength=62
	Recipient string `json:"recipient"`
}

// SignInStatus holds the provider's response: a token, a refusal or a failure.
type SignInStatus struct {
	// Token is a bearer token, encrypted with age. It may impersonate the user and the groups, and do nothing else.
	// +optional
	Token []byte `json:"token,omitempty"`
	// ExpiresAt is when the token expires.
	// +optional
	ExpiresAt *metav1.Time `json:"expiresAt,omitempty"`
	// Groups that the token may impersonate.
	// +optional
	// +listType=atomic
	Groups []string `json:"groups,omitempty"`
	// Refusal explains to the user why no token was issued, and what to do.
	// +optional
	Refusal string `json:"refusal,omitempty"`
	// Failure explains to the operator why a token could not be created.
	// +optional
	Failure string `json:"failure,omitempty"`
}

// Answered reports whether the provider has answered.
func (s SignInStatus) Answered() bool { return len(s.Token) > 0 || s.Refusal != "" || s.Failure != "" }

// SignInList is a list of sign-ins.
//
// +kubebuilder:object:root=true
type SignInList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []SignIn `json:"items"`
}

func init() { SchemeBuilder.Register(&SignIn{}, &SignInList{}) }
