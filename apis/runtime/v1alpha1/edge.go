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

// An Edge makes services of an environment reachable: names and a certificate on the control plane, a route and the
// certificate's copy in the environment. It never holds back the environment's readiness.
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

	// ForProvider is what to expose.
	ForProvider EdgeParameters `json:"forProvider"`
}

// EdgeParameters is what to expose.
type EdgeParameters struct {
	// Identity of the environment.
	Identity Identity `json:"identity"`
	// Claim that the Edge serves.
	Claim ClaimReference `json:"claim"`
	// Context whose cluster the environment is on, or "platform".
	Context string `json:"context"`
	// Namespace of the environment.
	Namespace string `json:"namespace"`
	// Exposure of the context.
	Exposure Exposure `json:"exposure"`
	// Services to expose.
	// +listType=map
	// +listMapKey=name
	Services []ExposedService `json:"services"`
	// CertificateSecret is the name of the TLS Secret in the environment's namespace.
	CertificateSecret string `json:"certificateSecret"`
	// Gate is what the services need of the gate. Absent: their routes lead to them directly.
	// +optional
	Gate *EdgeGate `json:"gate,omitempty"`
	// Invited pass the login as owners do, while they are members or viewers of the tenant.
	// +optional
	// +listType=atomic
	Invited []steading.Colleague `json:"invited,omitempty"`
	// Routes are the claim's, after the tenant's defaults and limits. Each has its access and wake, and each host has one for /.
	// Absent: all hosts are as gate says.
	// +optional
	// +listType=atomic
	Routes []steading.Route `json:"routes,omitempty"`
}

// EdgeGate is what an environment needs of the gate, after its tenant's defaults and limits.
type EdgeGate struct {
	// Access says who may pass. No route's access is narrower.
	Access steading.Access `json:"access"`
	// Wake is whether a request starts an idle environment. It is true if any route wakes.
	// +optional
	Wake bool `json:"wake,omitempty"`
	// WakeOutsideHours is whether it also starts one that is outside its hours.
	// +optional
	WakeOutsideHours bool `json:"wakeOutsideHours,omitempty"`
}

// NeedsLogin reports whether visitors have to sign in. It is false for nil.
func (g *EdgeGate) NeedsLogin() bool { return g != nil && g.Access.NeedsLogin() }

// Exposure says how services on a context are reached.
type Exposure struct {
	// Zone of their names.
	Zone string `json:"zone"`
	// Ingress they are reached through.
	Ingress steading.ContextIngress `json:"ingress"`
}

// Flat reports whether hosts have one label below the zone, and share the ingress controller's certificate.
func (x Exposure) Flat() bool { return x.Ingress.WildcardCertificate }

// Host is where a service of an environment is reached.
func (x Exposure) Host(service string, id Identity) string {
	if x.Flat() {
		return names.FlatHost(service, id.Tenant, id.Environment, x.Zone)
	}
	return names.Host(service, id.Tenant, id.Environment, x.Zone)
}

// HostSuffix is what every host of an environment ends in.
func (x Exposure) HostSuffix(id Identity) string {
	if x.Flat() {
		return names.FlatHostSuffix(id.Tenant, id.Environment, x.Zone)
	}
	return names.HostSuffix(id.Tenant, id.Environment, x.Zone)
}

// Link returns the URL of a host. A login needs TLS, so its links assume it even where a load balancer has the certificate. Browsers
// trust the hosts of localhost without TLS.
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
	// Name as the claim has it.
	Name string `json:"name"`
	// Host it is reached at.
	Host string `json:"host"`
	// Service in the environment's namespace.
	Service string `json:"service"`
	// Port of the Service, by number or name. Default: 80, or else the one called http.
	// +optional
	Port string `json:"port,omitempty"`
}

// EdgeStatus is the observed state of an Edge.
type EdgeStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// AtProvider is what was seen.
	// +optional
	AtProvider EdgeObservation `json:"atProvider,omitempty"`
}

// EdgeObservation is what was seen of an Edge.
type EdgeObservation struct {
	// Hosts that are routed.
	// +optional
	// +listType=atomic
	Hosts []string `json:"hosts,omitempty"`
	// Exposed is whether names and routes stand.
	// +optional
	Exposed Verdict `json:"exposed,omitempty"`
	// Certificate is whether the certificate is issued and copied.
	// +optional
	Certificate Verdict `json:"certificate,omitempty"`
	// URL of the first host that is routed.
	// +optional
	URL string `json:"url,omitempty"`
	// Gate is whether the routes lead to a gate that is ready. Absent: the Edge has nothing in the gate's namespace.
	// +optional
	Gate *Verdict `json:"gate,omitempty"`
	// Closed is true while the hosts answer 503 for a restore.
	// +optional
	Closed bool `json:"closed,omitempty"`
	// LastVisit is the last request that the gate has reported.
	// +optional
	LastVisit *Visit `json:"lastVisit,omitempty"`
}

// A Visit is a request that the gate has reported.
type Visit struct {
	// Mark is what the gate wrote. It differs for each report.
	Mark string `json:"mark"`
	// SeenAt is when the provider saw the mark. The gate's clock may differ.
	SeenAt metav1.Time `json:"seenAt"`
}

// A Verdict is true, or false for a reason.
type Verdict struct {
	// OK is whether it is so.
	// +optional
	OK bool `json:"ok,omitempty"`
	// Reason in a word.
	// +optional
	Reason string `json:"reason,omitempty"`
	// Message in a sentence.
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
