package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Cluster represents the cluster behind a Context: its last working credential, its reachability, and the admission policies on it. Its
// deletion waits until no environment is placed on it.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,managed,steading,runtime}
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="SERVER",type="string",JSONPath=".spec.forProvider.server"
// +kubebuilder:printcolumn:name="VERSION",type="string",JSONPath=".status.atProvider.version"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type Cluster struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   ClusterSpec   `json:"spec"`
	Status ClusterStatus `json:"status,omitempty"`
}

// ClusterSpec is the desired state of a Cluster.
type ClusterSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// ForProvider is the desired state, taken from the context's claim.
	ForProvider ClusterParameters `json:"forProvider"`
}

// ClusterParameters is the desired state of a Cluster, taken from the context's claim.
type ClusterParameters struct {
	// Identity of the tenant, with the UID of the context's composite.
	Identity Identity `json:"identity"`
	// Claim references the Context that the Cluster belongs to. The Secrets with the credentials are read from the Context's namespace.
	Claim ClaimReference `json:"claim"`
	// Context is the name of the Context.
	Context string `json:"context"`
	// Server is the URL of the API server.
	Server string `json:"server"`
	// CABundle that the server's certificate is verified against, PEM.
	CABundle []byte `json:"caBundle"`
	// Credentials for the API server.
	Credentials steading.ContextCredentials `json:"credentials"`
	// MaxEnvironments is the maximum number of environments on the cluster.
	MaxEnvironments int32 `json:"maxEnvironments"`
	// Ingress specifies how exposed services are reached.
	// +optional
	Ingress *steading.ContextIngress `json:"ingress,omitempty"`
	// Zone is the DNS zone of the exposed services' hostnames.
	// +optional
	Zone string `json:"zone,omitempty"`
	// Drain stops new environments from being placed on the cluster.
	// +optional
	Drain bool `json:"drain,omitempty"`
}

// ClusterStatus is the observed state of a Cluster.
type ClusterStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// AtProvider is the observed state.
	// +optional
	AtProvider ClusterObservation `json:"atProvider,omitempty"`
}

// ClusterObservation is the observed state of a Cluster.
type ClusterObservation struct {
	// Version of the API server.
	// +optional
	Version string `json:"version,omitempty"`
	// Reachable is true if the API server responds and accepts the stored credential.
	// +optional
	Reachable bool `json:"reachable,omitempty"`
	// Guarded is true if the admission policies are installed.
	// +optional
	Guarded bool `json:"guarded,omitempty"`
	// GuardMessage explains why the admission policies are not installed.
	// +optional
	GuardMessage string `json:"guardMessage,omitempty"`
	// Credential identifies the source of the stored credential, and the generation of that source. It never contains the credential
	// itself.
	// +optional
	Credential string `json:"credential,omitempty"`
	// RejectedCredential identifies the spec's credential in the same way, if it was tried and cannot replace the stored credential.
	// +optional
	RejectedCredential string `json:"rejectedCredential,omitempty"`
	// CredentialWarning reports that the stored credential expires soon, and how to replace it.
	// +optional
	CredentialWarning string `json:"credentialWarning,omitempty"`
	// CredentialExpiresAt is when the credential expires. It is set only together with credentialWarning.
	// +optional
	CredentialExpiresAt *metav1.Time `json:"credentialExpiresAt,omitempty"`
	// Environments that are placed on the cluster. Written by admission.
	// +optional
	Environments *steading.ContextUse `json:"environments,omitempty"`
	// Unclaimed describes what the cluster holds of the tenant's environments that the platform has no record of, for example after a
	// restore of etcd. Steading never deletes it.
	// +optional
	Unclaimed *Unclaimed `json:"unclaimed,omitempty"`
}

// Unclaimed lists objects on a cluster that have no claim.
type Unclaimed struct {
	// Namespaces lists up to 100 namespaces of environments.
	// +listType=atomic
	Namespaces []string `json:"namespaces"`
}

// GetNamespaces returns the namespaces, or nil if u is nil.
func (u *Unclaimed) GetNamespaces() []string {
	if u == nil {
		return nil
	}
	return u.Namespaces
}

// ClusterList is a list of clusters.
//
// +kubebuilder:object:root=true
type ClusterList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Cluster `json:"items"`
}

func init() { SchemeBuilder.Register(&Cluster{}, &ClusterList{}) }
