package v1alpha1

// Network restricts the destinations that the pods of an environment can connect to.
//
// +kubebuilder:validation:XValidation:rule="!has(self.allow) || has(self.isolated) && self.isolated",message="the field 'allow' applies only to an isolated environment; set 'isolated: true', or remove 'allow'"
// +kubebuilder:validation:XValidation:rule="!has(self.egress) || has(self.isolated) && self.isolated",message="the field 'egress' applies only to an isolated network; set 'isolated: true', or remove 'egress'"
type Network struct {
	// Isolated pods can connect only to each other, DNS, public IPv4 addresses and the destinations in allow. They cannot connect to other
	// environments or private networks. Default false.
	// +optional
	// +kubebuilder:default=false
	Isolated bool `json:"isolated,omitempty"`

	// Allow lists additional destinations for isolated pods, such as a git server with a private IP address. The metadata services of
	// clouds stay blocked. Default: none.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Allow []Destination `json:"allow,omitempty"`

	// Egress replaces the access to DNS and to all public IP addresses with an allowlist of hosts. Adding or removing the field restarts
	// the pods. Default: the Tenant's spec.network.default.egress, or else no allowlist.
	// +optional
	Egress *Egress `json:"egress,omitempty"`
}

// GetEgress returns the allowlist, or nil if n is nil or has none.
func (n *Network) GetEgress() *Egress {
	if n == nil {
		return nil
	}
	return n.Egress
}

// A Destination is a network or a namespace that isolated pods may connect to.
//
// +kubebuilder:validation:XValidation:rule="has(self.cidr) != has(self.__namespace__)",message="set either cidr or namespace"
type Destination struct {
	// CIDR is a network outside the cluster: 10.0.8.0/24, or 10.0.8.7/32 for one address.
	// +optional
	// +kubebuilder:validation:MaxLength=43
	// +kubebuilder:validation:XValidation:rule="isCIDR(self)",message="write a network such as 10.0.8.0/24, or 10.0.8.7/32 for one address"
	CIDR string `json:"cidr,omitempty"`

	// Namespace selects all pods of that namespace on the environment's cluster. Their own network policies still apply.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Namespace string `json:"namespace,omitempty"`

	// Port is a TCP port. In a namespace it is the pod's port, not the Service's. Default: all ports and protocols.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	Port int32 `json:"port,omitempty"`
}
