package v1alpha1

import (
	"cmp"
	"slices"
)

// Access says who may open an environment's addresses.
// +kubebuilder:validation:Enum=Owners;Team;SignedIn;Public
type Access string

// Kinds of access, from the narrowest to the widest.
const (
	// AccessOwners lets in the Tenant's owners, and the environment's [People].
	AccessOwners Access = "Owners"
	// AccessTeam also lets in all members and viewers.
	AccessTeam Access = "Team"
	// AccessSignedIn lets in everybody who can sign in to the platform.
	AccessSignedIn Access = "SignedIn"
	// AccessPublic asks for no login.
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

// ExposePolicy is what the operator sets for the addresses of all environments of a tenant.
type ExposePolicy struct {
	// Access holds where an environment does not set expose.access. Default Public.
	// +optional
	Access Access `json:"access,omitempty"`

	// WidestAccess replaces an access that is wider. SignedIn forbids public addresses. Default Public.
	// +optional
	WidestAccess Access `json:"widestAccess,omitempty"`

	// Wake holds where an environment does not set expose.wake. Default false.
	// +optional
	Wake bool `json:"wake,omitempty"`

	// WakeOutsideHours lets a request also start an environment outside its hours. It then runs until no request has come for
	// its stopAfterIdle, or for an hour if it has none. Default false.
	// +optional
	WakeOutsideHours bool `json:"wakeOutsideHours,omitempty"`
}

// AccessOf returns the access that holds for a claim, after the default and the limit. The policy may be nil.
func (p *ExposePolicy) AccessOf(x Expose) Access {
	p = cmp.Or(p, &ExposePolicy{})
	return cmp.Or(x.Access, p.Access, AccessPublic).AtMost(cmp.Or(p.WidestAccess, AccessPublic))
}

// Wakes reports whether a request starts a claim's environment. The policy may be nil.
func (p *ExposePolicy) Wakes(x Expose) bool {
	if x.Wake != nil {
		return *x.Wake
	}
	return p != nil && p.Wake
}
