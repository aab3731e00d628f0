package v1alpha1

// A Machine is a docker host, or a host with systemd and SSH.
//
// +kubebuilder:validation:XValidation:rule="!has(self.hostKeys) || !self.endpoint.startsWith('tcp://')",message="hostKeys are for process:// and ssh:// endpoints only; a tcp:// endpoint is verified with the ca.crt in the credentials"
type Machine struct {
	// Endpoint is ssh://[user@]host[:port][/socket] for docker over SSH, tcp://host:port for a docker daemon that serves TLS, or
	// process://[user@]host[:port] for systemd over SSH. Loopback and link-local IP addresses are rejected unless the operator allows them.
	// While environments are on the context, a new endpoint is used only if it leads to the same machine. An endpoint cannot be changed
	// from docker to systemd or vice versa.
	// +kubebuilder:validation:MaxLength=300
	// +kubebuilder:validation:XValidation:rule="self.matches('^(tcp://[^/@?#]+:[0-9]{1,5}|process://([^/@?#:]+@)?[^/@?#]+|ssh://([^/@?#:]+@)?[^/@?#]+(/[^?#]+)?)$') && isURL(self)",message="write tcp://host:2376 for docker over TLS, ssh://user@host for docker over SSH, or process://user@host for systemd over SSH, without a trailing slash"
	// +kubebuilder:validation:XValidation:rule="self.startsWith('process://') == oldSelf.startsWith('process://')",message="the endpoint cannot be changed from docker to systemd or vice versa; create another Context"
	Endpoint string `json:"endpoint"`

	// HostKeys are the public keys that the SSH server may present, each as "ssh-ed25519 AAAA...". A change applies immediately. Default:
	// none. Without host keys, an ssh:// or process:// endpoint is rejected, and the message shows the key that the server presented.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=4096
	HostKeys []string `json:"hostKeys,omitempty"`

	// Address is the machine's IP address to which the exposed ports of environments are bound. Anyone who can reach this address can
	// connect to those ports without signing in. Default 127.0.0.1. A change replaces the containers that have exposed ports. They keep
	// their volumes and their port numbers.
	// +optional
	// +kubebuilder:default="127.0.0.1"
	// +kubebuilder:validation:MaxLength=45
	// +kubebuilder:validation:XValidation:rule="isIP(self) && !ip(self).isUnspecified()",message="write one IP address of the machine, such as 10.0.8.7, without a port; 0.0.0.0 and host names are not accepted"
	Address string `json:"address,omitempty"`
}

// A PortAddress is the host and port at which an exposed port of an environment on a machine is reached.
type PortAddress struct {
	// Name of the port.
	Name string `json:"name"`
	// Address on the machine, as host:port.
	Address string `json:"address"`
}
