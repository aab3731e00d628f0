package v1alpha1

import (
	"cmp"
	"fmt"
	"slices"

	rbacv1 "k8s.io/api/rbac/v1"
)

// People specifies the user to whom an environment belongs, and who else may use it. The Tenant's owners may always use it.
type People struct {
	// Person is the user to whom the environment belongs, as kubectl auth whoami prints the name. Members must name themselves. Only an
	// owner can change it, which transfers the environment together with the Secrets that it references, and restarts nothing. Default:
	// none, and the environment belongs to the owners.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	Person string `json:"person,omitempty"`

	// SharedWith gives additional members and viewers of the Tenant access to the environment. It has no effect for users who are neither
	// members nor viewers. A change restarts nothing. Default: none.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +listType=map
	// +listMapKey=kind
	// +listMapKey=name
	SharedWith []Colleague `json:"sharedWith,omitempty"`
}

// A Colleague is a user or a group with whom an environment is shared.
type Colleague struct {
	// Kind is User or Group.
	// +kubebuilder:validation:Enum=User;Group
	Kind string `json:"kind"`

	// Name of the user or group, as kubectl auth whoami prints it.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	Name string `json:"name"`

	// May is the permission that the user or group gets: Open, Copy, Work or Logs. Open allows signing in to the environment's URLs. Copy
	// also allows members to read the backups that are taken from then on. Work also allows members to enter and change the environment,
	// and therefore to read the Secrets that it references. Logs allows members to read the containers' logs and nothing else; it does not
	// include Open. Default Open. A change applies to new connections.
	// +optional
	// +kubebuilder:default=Open
	May Permission `json:"may,omitempty"`
}

// A Permission specifies what a colleague may do with an environment.
// +kubebuilder:validation:Enum=Open;Copy;Work;Logs
type Permission string

// Permissions of colleagues.
const (
	MayOpen Permission = "Open"
	MayCopy Permission = "Copy"
	MayWork Permission = "Work"
	MayLogs Permission = "Logs"
)

// MembersReadLogs returns the SharedWith entry that lets all members read the logs. The entry names the group of all authenticated users,
// but sharing applies only to the Tenant's own members.
func MembersReadLogs() Colleague {
	return Colleague{Kind: rbacv1.GroupKind, Name: "system:authenticated", May: MayLogs}
}

// Invited returns the user in spec.person and the entries of spec.sharedWith who may open the environment's URLs. It omits entries with the
// permission Logs, so that no access derived from the result applies to them.
func (p People) Invited() []Colleague {
	return slices.DeleteFunc(p.all(), func(c Colleague) bool { return c.May == MayLogs })
}

// all returns a new slice with the entries of spec.sharedWith, preceded by spec.person with the permission Work if spec.person is set.
func (p People) all() []Colleague {
	if p.Person == "" {
		return slices.Clone(p.SharedWith)
	}
	return append([]Colleague{{Kind: rbacv1.UserKind, Name: p.Person, May: MayWork}}, p.SharedWith...)
}

// LetsWork reports whether a member may work in the environment.
func (p People) LetsWork(user string, groups []string) bool { return p.lets(user, groups, MayWork) }

// LetsCopy reports whether a member may read the environment's backups.
func (p People) LetsCopy(user string, groups []string) bool {
	return p.lets(user, groups, MayCopy, MayWork)
}

// LetsReadLogs reports whether a member may read the logs of the environment's containers.
func (p People) LetsReadLogs(user string, groups []string) bool {
	return p.lets(user, groups, MayLogs, MayWork)
}

func (p People) lets(user string, groups []string, anyOf ...Permission) bool {
	return slices.ContainsFunc(p.all(), func(c Colleague) bool {
		named := c.Kind == rbacv1.UserKind && c.Name == user || c.Kind == rbacv1.GroupKind && slices.Contains(groups, c.Name)
		return named && slices.Contains(anyOf, c.May)
	})
}

// A Requester is the member or viewer who makes a request. An admission policy verifies the name, and a provider checks the requester's
// permissions.
type Requester struct {
	// User is the requester's name, as kubectl auth whoami prints it. Any other name is rejected.
	// +kubebuilder:validation:MaxLength=512
	User string `json:"user"`
	// Groups lists the requester's groups. Default: none, and the requester cannot access anything that is shared through a group.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=512
	// +kubebuilder:validation:items:MaxLength=512
	Groups []string `json:"groups,omitempty"`
}

// CheckWork returns an error if a member may not work in the environment. A nil requester is an owner.
func (p People) CheckWork(environment string, who *Requester) error {
	if who == nil || p.LetsWork(who.User, who.Groups) {
		return nil
	}
	// The environment may be a preview, which belongs to a CI account, so refer the user to a tenant owner instead.
	if p.LetsReadLogs(who.User, who.Groups) {
		return fmt.Errorf("the environment belongs to %s, and you may only read its logs: ask an owner of the tenant to run kubectl steading share %s --work --with %s",
			p.Whose(), environment, who.User)
	}
	return fmt.Errorf("the environment belongs to %s: ask them to run kubectl steading share %s --work --with %s", p.Whose(), environment, who.User)
}

// CheckLogs returns an error if a member may not read the environment's logs. A nil requester is an owner.
func (p People) CheckLogs(environment string, who *Requester) error {
	if who == nil || p.LetsReadLogs(who.User, who.Groups) {
		return nil
	}
	return fmt.Errorf("the environment belongs to %s: ask them to run kubectl steading share %s --logs --with %s", p.Whose(), environment, who.User)
}

// Whose returns the person's name, or else "the owners", for use in messages.
func (p People) Whose() string { return cmp.Or(p.Person, "the owners") }

// Team returns the members and the viewers.
func (s *TenantSpec) Team() []Subject { return slices.Concat(s.Members, s.Viewers) }

// PersonQuota limits the environments that have the same spec.person.
type PersonQuota struct {
	// MaxEnvironments is the maximum number of environments per user. Environments that are being deleted do not count. Default: no limit.
	// Lowering it deletes no environment.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=100000
	MaxEnvironments *int32 `json:"maxEnvironments,omitempty"`

	// Total is the maximum sum of the sizes of a user's environments, including those that are stopped or being deleted. Default: no limit.
	// Lowering it does not affect existing environments.
	// +optional
	// +kubebuilder:validation:XValidation:rule="[self.cpu, self.memory, self.storage].all(q, string(q).matches('^[0-9]{1,30}([.][0-9]{1,9})?([KMGTPE]i|[numkMGTPE])?$') && quantity(string(q)).compareTo(quantity('1E')) < 0)",message="each quantity must be zero or more and below 1E, written without a sign or an exponent, such as 8, 500m or 20Gi"
	Total *Resources `json:"total,omitempty"`
}
