package v1alpha1

import (
	"encoding/json"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// A Context is a cluster or a machine on which a tenant's environments can be placed. It specifies the endpoint, how to verify its
// identity, a credential, and the maximum number of environments. It is created in its tenant's namespace.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=ctx,categories=steading
// +kubebuilder:printcolumn:name="PHASE",type="string",JSONPath=".status.phase"
// +kubebuilder:printcolumn:name="USED",type="integer",JSONPath=".status.environments.used"
// +kubebuilder:printcolumn:name="FREE",type="integer",JSONPath=".status.environments.free"
// +kubebuilder:printcolumn:name="GUARDED",type="boolean",JSONPath=".status.guarded"
// +kubebuilder:printcolumn:name="VERSION",type="string",JSONPath=".status.version"
// +kubebuilder:printcolumn:name="SERVER",type="string",JSONPath=".spec.server",priority=1
// +kubebuilder:printcolumn:name="MESSAGE",type="string",JSONPath=".status.message"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type Context struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   ContextSpec   `json:"spec"`
	Status ContextStatus `json:"status,omitempty"`
}

// ContextSpec specifies how to connect to the cluster or machine, and how it is used.
//
// +kubebuilder:validation:XValidation:rule="!has(self.ingress) || has(self.zone)",message="'ingress' needs 'zone', the DNS zone under which exposed services get their hostnames"
// +kubebuilder:validation:XValidation:rule="has(self.machine) ? !has(self.server) && !has(self.caBundle) : has(self.server) && has(self.caBundle)",message="set 'server' and 'caBundle' for a cluster, or set 'machine' for a host without Kubernetes"
// +kubebuilder:validation:XValidation:rule="has(self.machine) == has(oldSelf.machine)",message="a Context cannot be changed from a cluster to a machine or vice versa; create another Context"
// +kubebuilder:validation:XValidation:rule="!has(self.machine) || !(has(self.ingress) || has(self.zone))",message="the fields 'ingress' and 'zone' need a cluster; remove them, and set machine.address to the IP address on which ports are published"
type ContextSpec struct {
	// Server is the API server's URL, https://host:port, without a path. Loopback and link-local IP addresses are rejected unless the
	// operator allows them. Redirects are not followed. While environments are on the context, a new URL must lead to the same cluster.
	// Default: none; set either spec.server or spec.machine.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^(?i)https://(\[[0-9a-f:.]+\]|[^/?#@\s:\[\]]+)(:[0-9]{1,5})?(/.*)?$')`,message="write the server as https://host or https://host:port, without user or query"
	// +kubebuilder:validation:XValidation:rule="!self.matches('://[^/]*/.')",message="a server with a path, as behind Rancher's proxy, is not supported; write the API server's direct URL, https://host:port"
	// +kubebuilder:validation:XValidation:rule="!isURL(self) || url(self).getPort() == '' || (int(url(self).getPort()) >= 1 && int(url(self).getPort()) <= 65535)",message="the port in the server's URL must be a number from 1 to 65535"
	Server string `json:"server,omitempty"`

	// CABundle is the CA that signed the API server's certificate, as PEM, or as PEM in base64. The server is always verified against it.
	// If a new bundle does not work, the last working bundle stays in use. Default: none; it is required with server.
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=262144
	CABundle []byte `json:"caBundle,omitempty"`

	// Machine describes a host without Kubernetes. Only environments that name this Context in spec.contextRef are placed on a machine.
	// Default: none; set either spec.machine or spec.server. The field cannot be added or removed later.
	// +optional
	Machine *Machine `json:"machine,omitempty"`

	// Credentials for the cluster or machine. Set exactly one of secretRef, externalSecret and age. If a new credential does not work, the
	// last working credential stays in use.
	Credentials ContextCredentials `json:"credentials"`

	// MaxEnvironments is the maximum number of environments on the context. If it is lowered below the current number, the existing
	// environments stay, and no new ones are placed. Default 20.
	// +optional
	// +kubebuilder:default=20
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=100000
	MaxEnvironments *int32 `json:"maxEnvironments,omitempty"`

	// Ingress specifies the ingress class or Gateway, and its addresses, through which exposed services are reached. It requires spec.zone.
	// Default: none, and nothing is exposed on this context. A change also applies to services that are already exposed. If spec.ingress is
	// removed, however, those services stay exposed until their Environment's spec.expose.enabled is false.
	// +optional
	Ingress *ContextIngress `json:"ingress,omitempty"`

	// Zone is the DNS zone of exposed services, such as services.example.com. Their hostnames are <service>.<tenant>-<environment>.<zone>,
	// unless spec.ingress.wildcardCertificate is set. The platform's external-dns and certificate issuer must serve the zone. Default:
	// none, and nothing is exposed on this context. After a change, services that are already exposed get new hostnames and certificates,
	// and the old hostnames are removed. Case and a trailing dot are ignored.
	// +optional
	// +kubebuilder:validation:MaxLength=180
	// +kubebuilder:validation:XValidation:rule="self.matches('^[A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?([.][A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?)+[.]?$')",message="write a DNS name such as services.example.com, without https:// or a wildcard; write an internationalized name in Punycode (xn--)"
	Zone string `json:"zone,omitempty"`

	// Drain stops new environments from being placed on the context while it is true. Existing environments stay: unlike kubectl drain, it
	// evicts nothing. Default false.
	// +optional
	Drain bool `json:"drain,omitempty"`
}

// UnmarshalJSON decodes caBundle as base64, ignoring white space, or else uses the text unchanged.
func (s *ContextSpec) UnmarshalJSON(raw []byte) error {
	type fields ContextSpec
	written := struct {
		*fields
		CABundle *string `json:"caBundle"`
	}{fields: (*fields)(s)}
	if err := json.Unmarshal(raw, &written); err != nil || written.CABundle == nil {
		return err
	}
	s.CABundle = caBundleOf(*written.CABundle)
	return nil
}

// ContextCredentials specify exactly one source of a credential for a cluster or a machine.
//
// +kubebuilder:validation:XValidation:rule="[has(self.secretRef), has(self.externalSecret), has(self.age)].exists_one(x, x)",message="'credentials' needs exactly one of 'secretRef', 'externalSecret' and 'age'"
type ContextCredentials struct {
	// SecretRef names a Secret in the tenant's namespace with the key token, or the keys tls.crt and tls.key. A kubeconfig is not accepted,
	// because it can run commands and read files. A changed Secret is tried immediately. For a machine, the keys are ca.crt, tls.crt and
	// tls.key (tcp://), or ssh-privatekey (ssh:// and process://).
	// +optional
	SecretRef *LocalSecretReference `json:"secretRef,omitempty"`

	// ExternalSecret fetches the credential from one of the tenant's secret stores, through External Secrets. The credential has the same
	// keys as the Secret of secretRef.
	// +optional
	ExternalSecret *ExternalCredential `json:"externalSecret,omitempty"`

	// Age is the credential, encrypted with age for the platform's recipient, and armored. It is safe to commit to git, because it is
	// accepted only for the tenant, context, server and CA (or endpoint and host keys) that it was encrypted for.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=65536
	Age string `json:"age,omitempty"`
}

// ExternalCredential specifies where External Secrets finds a credential.
type ExternalCredential struct {
	// StoreRef names a SecretStore of the tenant's namespace.
	StoreRef StoreReference `json:"storeRef"`
	// Key in the store. Its properties must match the keys of a Secret: token, or tls.crt and tls.key.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Key string `json:"key"`
}

// StoreReference names a store of secrets.
type StoreReference struct {
	// Kind of the store. Only SecretStore, in the tenant's own namespace, is allowed. Default SecretStore.
	// +kubebuilder:validation:Enum=SecretStore
	// +kubebuilder:default=SecretStore
	Kind string `json:"kind,omitempty"`
	// Name of the store.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`
	Name string `json:"name"`
}

// ContextIngress specifies how exposed services are reached.
//
// +kubebuilder:validation:XValidation:rule="has(self.className) != has(self.gatewayRef)",message="ingress needs exactly one of className and gatewayRef"
type ContextIngress struct {
	// Addresses that the hostnames of exposed services resolve to: the IPv4 or IPv6 addresses of the ingress controller or Gateway, or the
	// single hostname of its load balancer. After a change, clients that have already resolved a hostname may take a minute to switch.
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=254
	// +kubebuilder:validation:items:XValidation:rule="isIP(self) || self.matches('^(?i)([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?[.])+[a-z][-a-z0-9]{0,61}[a-z0-9][.]?$')",message="addresses must be IP addresses or a hostname, without scheme, brackets, port or mask, such as 203.0.113.7, 2001:db8::7 or lb.example.com"
	// +kubebuilder:validation:XValidation:rule="size(self) == 1 || self.all(a, isIP(a))",message="list either IP addresses or a single hostname, because a CNAME record has only one target"
	// +listType=set
	Addresses []string `json:"addresses"`

	// ClassName is the IngressClass of each environment's Ingress, such as nginx or traefik. The cluster needs a controller for that class.
	// Default: none; set either className or gatewayRef. A change also applies to services that are already exposed.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`
	ClassName string `json:"className,omitempty"`

	// GatewayRef names a Gateway on the cluster. Each service then gets an HTTPRoute instead of an Ingress. The Gateway's listeners must
	// accept routes from the environments' namespaces, and need their own certificates. Default: none; set either this or className. A
	// change also applies to services that are already exposed.
	// +optional
	GatewayRef *GatewayReference `json:"gatewayRef,omitempty"`

	// WildcardRecord declares that a DNS record for *.<zone> already points to the ingress addresses. Steading then creates no DNS records,
	// and does not need external-dns. Default false. A change to true removes the records that Steading has created.
	// +optional
	WildcardRecord bool `json:"wildcardRecord,omitempty"`

	// WildcardCertificate declares that the ingress controller or Gateway has a certificate for *.<zone>. Hostnames then have a single
	// label below the zone, <service>--<tenant>-<environment>.<zone>, and Steading requests no certificates. Default false. After a change,
	// services that are already exposed keep their hostnames and certificates, as long as the zone is unchanged.
	// +optional
	WildcardCertificate bool `json:"wildcardCertificate,omitempty"`

	// Annotations to add to each Ingress or HTTPRoute, such as nginx.ingress.kubernetes.io/proxy-body-size: "0". Annotations that assign
	// hostnames or certificates, or that contain a controller's configuration, cause the route to be rejected. Default: none. A change also
	// applies to services that are already exposed.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	Annotations map[string]string `json:"annotations,omitempty"`

	// RequestTimeout of each HTTPRoute, such as 5m, or 0s for none. Not every Gateway supports it. Default: the Gateway's own, which is 15
	// seconds for Envoy Gateway. A change also applies to services that are already exposed.
	// +optional
	// +kubebuilder:validation:MaxLength=28
	// +kubebuilder:validation:Pattern=`^([0-9]{1,5}(h|m|s|ms)){1,4}$`
	RequestTimeout string `json:"requestTimeout,omitempty"`

	// Port at which browsers reach the ingress controller or Gateway. It is used only in URLs. Default: 443, or 80 without a certificate.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	Port int32 `json:"port,omitempty"`
}

// GatewayReference names a Gateway of the Gateway API on the context's cluster.
type GatewayReference struct {
	// Namespace of the Gateway.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Namespace string `json:"namespace"`
	// Name of the Gateway.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`
	Name string `json:"name"`
}

// ContextPhase summarizes the state of a context.
// +kubebuilder:validation:Enum=Pending;Running;Unreachable;Draining;Deleting;DeletionBlocked
type ContextPhase string

// Phases of a context.
const (
	ContextPending         ContextPhase = "Pending"
	ContextRunning         ContextPhase = "Running"
	ContextUnreachable     ContextPhase = "Unreachable"
	ContextDraining        ContextPhase = "Draining"
	ContextDeleting        ContextPhase = "Deleting"
	ContextDeletionBlocked ContextPhase = "DeletionBlocked"
)

// ContextStatus is the observed state of a context.
type ContextStatus struct {
	xpv2.ConditionedStatus `json:",inline"`

	// ObservedGeneration is the latest metadata.generation of the claim whose result the status reports. While it is lower than
	// metadata.generation, a change is still being applied, and the conditions may describe an earlier spec. The composite reports its
	// claim's generation too.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// Phase summarizes the state of the context. While the context is being deleted, the status no longer reports its capacity or whether
	// it has the admission policies.
	// +optional
	Phase ContextPhase `json:"phase,omitempty"`

	// Message describes the current problem. Absent if there is none.
	// +optional
	Message string `json:"message,omitempty"`

	// Version of the cluster's API server or the machine's engine, as last observed.
	// +optional
	Version string `json:"version,omitempty"`

	// Credential identifies the source and the version of the credential in use. It never contains the credential itself. Absent for a
	// machine.
	// +optional
	Credential string `json:"credential,omitempty"`

	// RejectedCredential identifies the spec's credential in the same way, if it was tried with spec.server and spec.caBundle and cannot
	// replace the last working settings. The message gives the cause.
	// +optional
	RejectedCredential string `json:"rejectedCredential,omitempty"`

	// CPUs is the number of CPUs of the machine. Absent for a cluster.
	// +optional
	CPUs int64 `json:"cpus,omitempty"`

	// Memory of the machine. Absent for a cluster.
	// +optional
	Memory *resource.Quantity `json:"memory,omitempty"`

	// Environments reports how many environments are on the context, and how many more it accepts.
	// +optional
	Environments *ContextUse `json:"environments,omitempty"`

	// Guarded is true if the admission policies are installed on the cluster. Absent for a machine.
	// +optional
	Guarded *bool `json:"guarded,omitempty"`
}

// ContextUse is the used and the free capacity of a context.
type ContextUse struct {
	// Used is the number of environments on the context, including those that are being deleted.
	Used int32 `json:"used"`
	// Free is the number of environments that can still be added, up to maxEnvironments.
	Free int32 `json:"free"`
}

// ContextList is a list of contexts.
//
// +kubebuilder:object:root=true
type ContextList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Context `json:"items"`
}

func init() { SchemeBuilder.Register(&Context{}, &ContextList{}) }
