package admission

import (
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// evadesRestriction reports whether an applicant's network cannot be restricted although its tenant requires that. Such an applicant is
// refused even if it has a grant, and the composition function stops it.
func (s *State) evadesRestriction(a Applicant) bool {
	return s.Restricted && !IsRecord(a.Request) && (a.Request.Docker || s.OnMachine(a))
}

// restriction rejects docker and machines if the tenant requires a restricted network.
func (d *decider) restriction(a Applicant, _ *evaluation) *v1alpha1.Refusal {
	switch {
	case !d.evadesRestriction(a):
		return nil
	case d.OnMachine(a):
		return refuse(steading.ReasonCannotRestrict,
			"tenant %s requires a restricted network, which a machine without Kubernetes cannot enforce: create the environment on a cluster", d.Tenant)
	default:
		return refuse(steading.ReasonCannotRestrict,
			"tenant %s requires a restricted network, which the privileged docker sidecar can bypass: set spec.docker.enabled to false", d.Tenant)
	}
}
