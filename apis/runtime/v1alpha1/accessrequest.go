package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// An AccessRequest asks for a way into an environment of its namespace. kubectl steading creates it. The provider answers it once,
// and deletes it after five minutes.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced
// +kubebuilder:printcolumn:name="ENVIRONMENT",type="string",JSONPath=".spec.environment"
// +kubebuilder:printcolumn:name="TYPE",type="string",JSONPath=".spec.type"
// +kubebuilder:printcolumn:name="REFUSAL",type="string",JSONPath=".status.refusal"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type AccessRequest struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   AccessRequestSpec   `json:"spec"`
	Status AccessRequestStatus `json:"status,omitempty"`
}

// AccessRequestSpec is what is asked for. It cannot be changed.
// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="spec cannot be changed: create another AccessRequest"
// +kubebuilder:validation:XValidation:rule="has(self.recipient) == (self.type == 'Token')",message="set recipient for type Token, and only for that"
type AccessRequestSpec struct {
	// Environment by name.
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Environment string `json:"environment"`
	// Type is Token for a token of the environment's namespace, or Relay for a connection through a provider.
	Type AccessType `json:"type"`
	// Recipient is the age public key to which the token is encrypted.
	// +optional
	// +kubebuilder:validation:MaxLength=62
	Recipient string `json:"recipient,omitempty"`
}

// AccessType is what an AccessRequest asks for.
// +kubebuilder:validation:Enum=Token;Relay
type AccessType string

// Types of access.
const (
	AccessToken AccessType = "Token"
	AccessRelay AccessType = "Relay"
)

// AccessRequestStatus has exactly one field once the request is answered.
type AccessRequestStatus struct {
	// Token answers a request of type Token.
	// +optional
	Token *IssuedToken `json:"token,omitempty"`
	// Relay answers a request of type Relay. It is an API group that is served while the request exists.
	// +optional
	Relay string `json:"relay,omitempty"`
	// Refusal says why there is no access, and what to do.
	// +optional
	Refusal string `json:"refusal,omitempty"`
}

// Answered reports whether the provider has answered.
func (s AccessRequestStatus) Answered() bool { return s != AccessRequestStatus{} }

// An IssuedToken has the rights of steading:environment-owner in one environment's namespace.
type IssuedToken struct {
	// Ciphertext is the bearer token, encrypted with age.
	Ciphertext []byte `json:"ciphertext"`
	// ExpiresAt is when the token ends, unless the environment is deleted before.
	ExpiresAt metav1.Time `json:"expiresAt"`
	// Server is the URL of the Context's API server. Absent on the platform's own cluster.
	// +optional
	Server string `json:"server,omitempty"`
	// CABundle verifies that server, in PEM.
	// +optional
	CABundle string `json:"caBundle,omitempty"`
}

// AccessRequestList is a list of access requests.
//
// +kubebuilder:object:root=true
type AccessRequestList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []AccessRequest `json:"items"`
}

func init() { SchemeBuilder.Register(&AccessRequest{}, &AccessRequestList{}) }
