// Package route defines the contract between provider-runtime and a gate. The provider writes one ConfigMap for each environment behind the
// gate. The gate responds with annotations on that ConfigMap, and needs nothing from outside its cluster.
package route

import (
	"crypto/ed25519"
	"slices"
)

// Field is the key in the ConfigMap that contains the [Route] as JSON. The ConfigMap has the name of the environment's namespace.
const Field = "route.json"

// Annotations that the gate writes on a route's ConfigMap. Times are in RFC 3339, by the gate's clock.
const (
	// AnnotationWake requests a start. Each new value is a new request.
	AnnotationWake = "gate.steading.dev/wake"
	// AnnotationUsed is the last time at which a request was forwarded or was still open.
	AnnotationUsed = "gate.steading.dev/used"
	// AnnotationHeld is set to [Route.Restore] once the gate blocks all requests, and has canceled the open ones.
	AnnotationHeld = "gate.steading.dev/held"
	// AnnotationHeldBy is the prefix of a per-replica annotation with the same meaning as [AnnotationHeld]. The prefix is followed by a
	// random name that each replica generates at startup.
	AnnotationHeldBy = "gate.steading.dev/held-by-"
	// AnnotationSpent records the sign-in links that were already used. Only the gate reads it.
	AnnotationSpent = "gate.steading.dev/spent"
)

// Ports that a gate and the login service listen on by default.
const (
	// Port serves visitors, by HTTP/1.1 and by HTTP/2 without TLS.
	Port = 8080
	// HealthPort serves /healthz, /readyz and /metrics.
	HealthPort = 8081
)

// A Route is the gate's complete configuration for one environment.
type Route struct {
	Tenant      string `json:"tenant"`
	Environment string `json:"environment"`
	// UID of the environment's composite. Tickets include it, so that no ticket is valid for a later environment of the same name.
	UID   string `json:"uid"`
	Hosts []Host `json:"hosts"`

	// Access specifies who is admitted to hosts that have no paths. An unknown value admits nobody.
	Access Access   `json:"access"`
	Owners Subjects `json:"owners,omitzero"`
	Team   Team     `json:"team,omitzero"`
	// PublicKey verifies tickets and tokens.
	PublicKey ed25519.PublicKey `json:"publicKey,omitempty"`
	// Login is the URL of the login service. If it is empty, users can sign in only through the plugin.
	Login string `json:"login,omitempty"`

	State State `json:"state"`
	// Message describes the progress, or why the environment does not start. In the state [Running], it is set only for a failure.
	// Every admitted visitor can read it.
	Message string `json:"message,omitempty"`
	// Reason is the reason of a condition, or the state of the schedule, that makes the state [Blocked].
	Reason string `json:"reason,omitempty"`
	// Restore names a restore in progress. While it is set, every request gets 503.
	Restore string `json:"restore,omitempty"`
	// ReportSeconds is the minimum interval between two writes of [AnnotationUsed]. Zero disables them.
	ReportSeconds int `json:"reportSeconds,omitempty"`
}

// A Host is an exposed service.
type Host struct {
	// Name is in lower case, and has no port.
	Name string `json:"name"`
	// Backends are addresses in the form IP:PORT; the gate does not resolve hostnames. Requests wait while the list is empty, or no backend
	// accepts a connection.
	Backends []string `json:"backends,omitempty"`
	// Paths override the host's backends and the route's access for path prefixes. A gate version that does not support paths applies the
	// narrowest access to the whole host.
	Paths []Path `json:"paths,omitempty"`
}

// Access has the values of an Environment's spec.expose.access.
type Access string

// Access levels.
const (
	AccessPublic   Access = "Public"
	AccessSignedIn Access = "SignedIn"
	AccessTeam     Access = "Team"
	AccessOwners   Access = "Owners"
)

// State determines how the gate handles a request that it has admitted.
type State string

// States of an environment.
const (
	// Running forwards requests.
	Running State = "Running"
	// Asleep holds requests, and requests a start.
	Asleep State = "Asleep"
	// Starting holds requests until a backend accepts a connection.
	Starting State = "Starting"
	// Blocked means that a start cannot proceed now, for example because of the quota. The gate holds requests, shows the cause, and keeps
	// requesting a start.
	Blocked State = "Blocked"
	// Stopped responds with 503 immediately, because no request can start the environment.
	Stopped State = "Stopped"
)

// Subjects are users and groups, by the names that the API server gives them.
type Subjects struct { //nolint:recvcheck // Only Add needs a pointer receiver.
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

// Include reports whether a user is among the subjects, by name or through one of the groups.
func (s Subjects) Include(user string, groups []string) bool {
	return slices.Contains(s.Users, user) || slices.ContainsFunc(groups, func(g string) bool { return slices.Contains(s.Groups, g) })
}

// Among returns those of the given groups that are listed in s. Tickets contain no other groups, so that they stay small and do not
// disclose a user's other groups to a tenant.
func (s Subjects) Among(groups []string) []string {
	return slices.DeleteFunc(slices.Clone(s.Groups), func(g string) bool { return !slices.Contains(groups, g) })
}
