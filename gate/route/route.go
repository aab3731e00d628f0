// Package route is the contract between provider-runtime and a gate. The provider writes one ConfigMap for each environment behind
// the gate. The gate answers with annotations on that ConfigMap, and needs nothing from outside its cluster.
package route

import (
	"crypto/ed25519"
	"slices"
)

// Field is the entry of the ConfigMap that has the [Route] as JSON. The ConfigMap has the name of the environment's namespace.
const Field = "route.json"

// Annotations that the gate writes on a route's ConfigMap. Times are in RFC 3339, by the gate's clock.
const (
	// AnnotationWake asks for a start. Each new value is a new request.
	AnnotationWake = "gate.steading.dev/wake"
	// AnnotationUsed is when a request last passed, or was still open.
	AnnotationUsed = "gate.steading.dev/used"
	// AnnotationHeld repeats [Route.Restore] once the gate lets no request pass, and has ended the open ones.
	AnnotationHeld = "gate.steading.dev/held"
	// AnnotationHeldBy is followed by a name that each replica draws at its start. It says the same for that replica.
	AnnotationHeldBy = "gate.steading.dev/held-by-"
	// AnnotationSpent is the gate's own record of the links that were used.
	AnnotationSpent = "gate.steading.dev/spent"
)

// Ports that a gate and the login listen on by default.
const (
	// Port serves visitors, by HTTP/1.1 and by HTTP/2 without TLS.
	Port = 8080
	// HealthPort serves /healthz, /readyz and /metrics.
	HealthPort = 8081
)

// A Route is all that a gate knows of one environment.
type Route struct {
	Tenant      string `json:"tenant"`
	Environment string `json:"environment"`
	// UID of the environment's composite. Tickets name it, so none opens a later environment of the same name.
	UID   string `json:"uid"`
	Hosts []Host `json:"hosts"`

	// Access says who is let in where a host has no paths. An unknown value lets nobody in.
	Access Access   `json:"access"`
	Owners Subjects `json:"owners,omitzero"`
	Team   Team     `json:"team,omitzero"`
	// PublicKey verifies tickets and tokens.
	PublicKey ed25519.PublicKey `json:"publicKey,omitempty"`
	// Login is the URL of the login. Without one, only the plugin signs people in.
	Login string `json:"login,omitempty"`

	State State `json:"state"`
	// Message is the progress, or why the environment does not start. Everybody who is let in can read it.
	Message string `json:"message,omitempty"`
	// Restore names a restore in progress. While it is set, every request gets 503.
	Restore string `json:"restore,omitempty"`
	// ReportSeconds is the least time between two writes of [AnnotationUsed]. Zero asks for none.
	ReportSeconds int `json:"reportSeconds,omitempty"`
}

// A Host is an exposed service.
type Host struct {
	// Name is in lower case, and has no port.
	Name string `json:"name"`
	// Backends are IP:PORT. The gate resolves no names. Requests wait while there is none, or none accepts a connection.
	Backends []string `json:"backends,omitempty"`
	// Paths replace the backends and the route's access. A gate that does not know them has the narrowest access everywhere.
	Paths []Path `json:"paths,omitempty"`
}

// Access has the values of an Environment's spec.expose.access.
type Access string

// Who is let in.
const (
	AccessPublic   Access = "Public"
	AccessSignedIn Access = "SignedIn"
	AccessTeam     Access = "Team"
	AccessOwners   Access = "Owners"
)

// State says what the gate does with a request that it has let in.
type State string

// States of an environment.
const (
	// Running passes requests on.
	Running State = "Running"
	// Asleep holds requests, and asks for a start.
	Asleep State = "Asleep"
	// Starting holds requests until a backend accepts a connection.
	Starting State = "Starting"
	// Blocked is a start that cannot go on now, as for want of quota. It holds requests, shows the cause, and keeps asking.
	Blocked State = "Blocked"
	// Stopped answers 503 at once, since no request can start the environment.
	Stopped State = "Stopped"
)

// Subjects are users and groups, by the names that the API server gives them.
type Subjects struct { //nolint:recvcheck // Only Add changes it.
	Users  []string `json:"users,omitempty"`
	Groups []string `json:"groups,omitempty"`
}

// Add adds a subject of RBAC.
func (s *Subjects) Add(kind, namespace, name string) {
	switch kind {
	case "User":
		s.Users = append(s.Users, name)
	case "Group":
		s.Groups = append(s.Groups, name)
	case "ServiceAccount":
		s.Users = append(s.Users, "system:serviceaccount:"+namespace+":"+name)
	}
}

// Include reports whether a user is among them, by name or by one of the groups.
func (s Subjects) Include(user string, groups []string) bool {
	return slices.Contains(s.Users, user) || slices.ContainsFunc(groups, func(g string) bool { return slices.Contains(s.Groups, g) })
}

// Among returns those of the groups that are subjects. Tickets name no others, so they stay small and tell a tenant nothing more.
func (s Subjects) Among(groups []string) []string {
	return slices.DeleteFunc(slices.Clone(s.Groups), func(g string) bool { return !slices.Contains(groups, g) })
}
