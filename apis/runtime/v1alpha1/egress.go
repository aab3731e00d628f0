package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// ProxyParameters are the settings of an environment's egress proxy, in addition to the allowlist.
//
// +structType=atomic
type ProxyParameters struct {
	// Stopped is true if all of the environment's Releases have stopped. The proxy then runs only during a backup or a restore.
	// +optional
	Stopped bool `json:"stopped,omitempty"`
	// Hosts are added to the allowlist: a builder's registry, and the inspected entry for the host of the environment's repository.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=4
	Hosts []steading.AllowedHost `json:"hosts,omitempty"`
	// Repository is the credential of the environment's repository, if the proxy holds it instead of the runtime.
	// +optional
	Repository *RepositoryCredential `json:"repository,omitempty"`
}

// A RepositoryCredential is the Secret of a git repository that is cloned over HTTPS.
type RepositoryCredential struct {
	// Host of the repository.
	Host string `json:"host"`
	// Username in the repository's URL. It applies if the Secret has no key "username".
	// +optional
	Username string `json:"username,omitempty"`
	// Secret is the name of the Secret in the tenant's namespace.
	Secret string `json:"secret"`
}

// ProxyObservation is the observed state of an egress proxy.
type ProxyObservation struct {
	// Address is the IP address of the proxy's Service, which is the name server of the restricted pods.
	// +optional
	Address string `json:"address,omitempty"`
	// CA is the certificate with which the proxy signs the certificates of inspected hosts, as PEM.
	// +optional
	CA string `json:"ca,omitempty"`
	// Generation of the resource that reason and message describe.
	// +optional
	Generation int64 `json:"generation,omitempty"`
	// Reason is one of the reasons of the condition EgressReady. Absent if the proxy has loaded its configuration, or is stopped.
	// +optional
	Reason string `json:"reason,omitempty"`
	// Message explains the reason.
	// +optional
	Message string `json:"message,omitempty"`
	// Refusals are the most recently refused hosts, newest first.
	// +optional
	// +listType=atomic
	Refusals []steading.RefusedHost `json:"refusals,omitempty"`
	// RefusalsChangedAt is when refusals were last added.
	// +optional
	RefusalsChangedAt *metav1.Time `json:"refusalsChangedAt,omitempty"`
	// Stores are the routes to the S3 servers of the current backup or restore.
	// +optional
	// +listType=atomic
	Stores []StoreRoute `json:"stores,omitempty"`
}

// A StoreRoute leads through an egress proxy to an S3 server. Only the pods of a Task's steps may use it.
type StoreRoute struct {
	// Host of the S3 server.
	Host string `json:"host"`
	// Port of the S3 server.
	Port int32 `json:"port"`
	// Address is the IP address of the Service that the steps connect to.
	Address string `json:"address"`
	// ProxyPort is the port of the proxy's pod that the Service targets.
	ProxyPort int32 `json:"proxyPort"`
}

// PodEgress holds the settings of pods that connect through an egress proxy. A change replaces the pods.
type PodEgress struct {
	// Nameserver is the IP address of the proxy's Service.
	Nameserver string `json:"nameserver"`
	// CA is the proxy's CA certificate, as PEM. Absent if no host is inspected.
	// +optional
	CA string `json:"ca,omitempty"`
	// Placeholders are the names of the environment variables that get a placeholder instead of a credential.
	// +optional
	// +listType=atomic
	Placeholders []string `json:"placeholders,omitempty"`
}
