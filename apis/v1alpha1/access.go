package v1alpha1

import (
	"cmp"
	"slices"
)

// Access specifies who may open an environment's URLs.
// +kubebuilder:validation:Enum=Owners;Team;SignedIn;Public
type Access string

// Kinds of access, from the narrowest to the widest.
const (
	// AccessOwners admits the Tenant's owners, and the environment's [People].
	AccessOwners Access = "Owners"
	// AccessTeam also admits all members and viewers.
	AccessTeam Access = "Team"
	// AccessSignedIn admits every user who can sign in to the platform.
	AccessSignedIn Access = "SignedIn"
	// AccessPublic requires no sign-in.
	AccessPublic Access = "Public"
)

// NeedsLogin reports whether visitors have to sign in.
func (a Access) NeedsLogin() bool { return a != "" && a != AccessPublic }

// AtMost returns the narrower of two kinds of access.
func (a Access) AtMost(widest Access) Access {
	order := []Access{AccessOwners, AccessTeam, AccessSignedIn, AccessPublic}
	if slices.Index(order, widest) < slices.Index(order, a) {
		return widest
	}
	return a
}

// ExposePolicy contains the operator's settings for the URLs of all environments of a tenant.
type ExposePolicy struct {
	// Access applies to environments that do not set spec.expose.access. Default Team, or Public for an environment on a machine, which
	// does not support sign-in.
	// +optional
	Access Access `json:"access,omitempty"`

	// WidestAccess is the widest access that an environment may have. It replaces any wider setting. From narrowest to widest, the values
	// are Owners, Team, SignedIn and Public, so SignedIn forbids public URLs. Default Public.
	// +optional
	WidestAccess Access `json:"widestAccess,omitempty"`

	// Wake applies to environments that do not set spec.expose.wake. Default false.
	// +optional
	Wake bool `json:"wake,omitempty"`

	// WakeOutsideHours lets a request also start an environment outside its spec.hours. The environment stops again when it has received no
	// request for spec.stopAfterIdle, or for an hour if that field is not set. Default false.
	// +optional
	WakeOutsideHours bool `json:"wakeOutsideHours,omitempty"`
}

// AccessOf returns the effective access of a claim, with the default and the limit applied. The policy may be nil.
func (p *ExposePolicy) AccessOf(x Expose) Access {
	p = cmp.Or(p, &ExposePolicy{})
	return cmp.Or(x.Access, p.Access, AccessTeam).AtMost(cmp.Or(p.WidestAccess, AccessPublic))
}

// Wakes reports whether a request starts a claim's environment. The policy may be nil.
func (p *ExposePolicy) Wakes(x Expose) bool {
	if x.Wake != nil {
		return *x.Wake
	}
	return p != nil && p.Wake
}
