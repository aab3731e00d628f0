package v1alpha1

// Outbound configures outbound connections of pods in a company that has its own CA or an HTTP proxy.
type Outbound struct {
	// CABundle contains the certificates to trust in addition to the public roots, as PEM. Default: none.
	// +optional
	// +kubebuilder:validation:MaxLength=65536
	// +kubebuilder:validation:XValidation:rule="self.contains('-----BEGIN CERTIFICATE-----') && !self.contains('PRIVATE KEY')",message="caBundle must contain PEM certificates without extra base64 encoding, and must not contain a private key"
	CABundle string `json:"caBundle,omitempty"`

	// Proxy for http and https, such as http://proxy.example.com:3128. Every tenant can read it, so it cannot contain a password. Default:
	// none.
	// +optional
	// +kubebuilder:validation:MaxLength=300
	// +kubebuilder:validation:Pattern=`^https?://([-A-Za-z0-9.]+|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?/?$`
	Proxy string `json:"proxy,omitempty"`

	// NoProxy lists additional hosts, domains and networks that bypass the proxy, such as .corp.example.com and 10.0.0.0/8. The loopback
	// address, the cluster's hostnames and an environment's own services always bypass it.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=253
	// +kubebuilder:validation:items:Pattern=`^[-A-Za-z0-9.:/*_]+$`
	NoProxy []string `json:"noProxy,omitempty"`
}
