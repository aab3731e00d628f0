package v1alpha1

import (
	"net"
	"net/url"
	"strconv"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// An Edge exposes the services of an environment. It manages DNS names and a certificate on the control plane, and a route and a copy of
// the certificate in the environment. It never blocks the environment's readiness.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,managed,steading,runtime}
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="HOST",type="string",JSONPath=".status.atProvider.hosts[0]"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type Edge struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   EdgeSpec   `json:"spec"`
	Status EdgeStatus `json:"status,omitempty"`
}

// EdgeSpec is the desired state of an Edge.
type EdgeSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// ForProvider specifies the services to expose.
	ForProvider EdgeParameters `json:"forProvider"`
}

// EdgeParameters specify the services to expose.
type EdgeParameters struct {
	// Identity of the environment.
	Identity Identity `json:"identity"`
	// Claim references the Environment that the Edge belongs to.
	Claim ClaimReference `json:"claim"`
	// Context whose cluster the environment is on, or "platform".
	Context string `json:"context"`
	// Namespace of the environment.
	Namespace string `json:"namespace"`
	// Exposure contains the DNS zone and the ingress settings of the environment's context.
	Exposure Exposure `json:"exposure"`
	// Services to expose.
	// +listType=map
	// +listMapKey=name
	Services []ExposedService `json:"services"`
	// CertificateSecret is the name of the TLS Secret in the environment's namespace.
	CertificateSecret string `json:"certificateSecret"`
	// Gate contains the settings of the gate, the auth proxy in front of the services. If it is absent, the routes lead directly to the
	// services.
	// +optional
	Gate *EdgeGate `json:"gate,omitempty"`
	// Invited lists the users who can sign in like owners, as long as they are members or viewers of the tenant.
	// +optional
	// +listType=atomic
	Invited []steading.Colleague `json:"invited,omitempty"`
	// Routes are the Environment's routes, with the tenant's defaults and limits applied. Each route has the fields access and wake set,
	// and each host has a route for /. If routes is absent, the settings in spec.forProvider.gate apply to all hosts.
	// +optional
	// +listType=atomic
	Routes []steading.Route `json:"routes,omitempty"`
}

// EdgeGate contains an environment's gate settings, with its tenant's defaults and limits applied.
type EdgeGate struct {
	// Access specifies who may open the URLs. It is at least as narrow as the access of every route.
	Access steading.Access `json:"access"`
	// Wake is true if a request starts an idle environment, which is the case if any route has wake set.
	// +optional
	Wake bool `json:"wake,omitempty"`
	// WakeOutsideHours is true if a request also starts an environment outside its scheduled hours.
	// +optional
	WakeOutsideHours bool `json:"wakeOutsideHours,omitempty"`
}

// NeedsLogin reports whether visitors have to sign in. It returns false if g is nil.
func (g *EdgeGate) NeedsLogin() bool { return g != nil && g.Access.NeedsLogin() }

// Exposure specifies how services on a context are reached.
type Exposure struct {
	// Zone is the DNS zone of the services' hostnames.
	Zone string `json:"zone"`
	// Ingress through which the services are reached.
	Ingress steading.ContextIngress `json:"ingress"`
}

// Flat reports whether hosts have one label below the zone, and share the ingress controller's certificate.
func (x Exposure) Flat() bool { return x.Ingress.WildcardCertificate }

// Host returns the hostname of a service of an environment.
func (x Exposure) Host(service string, id Identity) string {
	if x.Flat() {
		return names.FlatHost(service, id.Tenant, id.Environment, x.Zone)
	}
	return names.Host(service, id.Tenant, id.Environment, x.Zone)
}

// HostSuffix returns the suffix of all hostnames of an environment.
func (x Exposure) HostSuffix(id Identity) string {
	if x.Flat() {
		return names.FlatHostSuffix(id.Tenant, id.Environment, x.Zone)
	}
	return names.HostSuffix(id.Tenant, id.Environment, x.Zone)
}

// Link returns the URL of a host. Sign-in requires TLS, so the URL of a host with sign-in uses https even if only a load balancer has the
// certificate. Hosts below localhost are an exception, because browsers trust them without TLS.
func (x Exposure) Link(host string, certified, login bool) string {
	u, usual := url.URL{Scheme: "http", Host: host}, int32(80)
	port := x.Ingress.Port
	if certified || port == 443 || login && !strings.HasSuffix(host, ".localhost") {
		u.Scheme, usual = "https", 443
	}
	if port != 0 && port != usual {
		u.Host = net.JoinHostPort(host, strconv.Itoa(int(port)))
	}
	return u.String()
}

// An ExposedService is a service and its host.
type ExposedService struct {
	// Name of the service in the claim.
	Name string `json:"name"`
	// Host is the hostname of the service.
	Host string `json:"host"`
	// Service is the name of the Kubernetes Service in the environment's namespace.
	Service string `json:"service"`
	// Port of the Service, by number or name. Default: port 80, or else the port named http.
	// +optional
	Port string `json:"port,omitempty"`
}

// EdgeStatus is the observed state of an Edge.
type EdgeStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// AtProvider is the observed state.
	// +optional
	AtProvider EdgeObservation `json:"atProvider,omitempty"`
}

// EdgeObservation is the observed state of an Edge.
type EdgeObservation struct {
	// Hosts that are routed.
	// +optional
	// +listType=atomic
	Hosts []string `json:"hosts,omitempty"`
	// Exposed reports whether the DNS names and the routes are in place.
	// +optional
	Exposed Verdict `json:"exposed,omitempty"`
	// Certificate reports whether the certificate is issued and copied.
	// +optional
	Certificate Verdict `json:"certificate,omitempty"`
	// URL of the first host that is routed.
	// +optional
	URL string `json:"url,omitempty"`
	// Gate reports whether the routes lead to a gate that is ready. Absent if the Edge has no objects in the gate's namespace.
	// +optional
	Gate *Verdict `json:"gate,omitempty"`
	// Closed is true while the hosts respond with 503 during a restore, or have no routes because no gate can send that response.
	// +optional
	Closed bool `json:"closed,omitempty"`
	// LastVisit is the last request that the gate has reported.
	// +optional
	LastVisit *Visit `json:"lastVisit,omitempty"`
}

// A Visit is a request that the gate has reported.
type Visit struct {
	// Mark is the value that the gate wrote to report the request. It differs for each report.
	Mark string `json:"mark"`
	// SeenAt is when provider-runtime observed the mark. It uses the provider's clock, because the gate's clock may differ.
	SeenAt metav1.Time `json:"seenAt"`
}

// A Verdict is the result of a check, with a reason if the check failed.
type Verdict struct {
	// OK is true if the check passed.
	// +optional
	OK bool `json:"ok,omitempty"`
	// Reason is a machine-readable, one-word cause.
	// +optional
	Reason string `json:"reason,omitempty"`
	// Message is a human-readable explanation.
	// +optional
	Message string `json:"message,omitempty"`
}

// EdgeList is a list of edges.
//
// +kubebuilder:object:root=true
type EdgeList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Edge `json:"items"`
}

func init() { SchemeBuilder.Register(&Edge{}, &EdgeList{}) }
