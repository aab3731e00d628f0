package admission

import (
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Architectures holds the CPU architectures of the two clusters of a move. A list is empty if the cluster's nodes cannot be listed.
type Architectures struct {
	From, To []string
	// Problem is the error of a failed lookup.
	Problem string
}

// PlansMove reports whether the applicant is the dry run of a move.
func (a Applicant) PlansMove() bool {
	return a.Request.DryRun && a.Request.PlanMove && a.Request.PlanFor != "" && a.Granted == nil
}

// ContextOf returns the context of the named environment, or "".
func (s *State) ContextOf(environment string) string {
	for _, a := range s.Applicants {
		if a.Environment == environment && a.Placed() {
			return a.Granted.Grant.Context
		}
	}
	return ""
}

// deciderFor returns the decider for an applicant. A move deletes the original first, so the original does not count against its plan.
func (d *decider) deciderFor(a Applicant) *decider {
	if !a.PlansMove() {
		return d
	}
	s := d.State
	s.Applicants = nil
	for _, other := range d.Applicants {
		if other.Environment != a.Request.PlanFor {
			other.Granted = d.held[other.UID]
			s.Applicants = append(s.Applicants, other)
		}
	}
	return newDecider(s)
}

// movesBetweenClusters rejects a move to a machine, because machines have no backups.
func (d *decider) movesBetweenClusters(a Applicant, _ *evaluation) *v1alpha1.Refusal {
	if !a.PlansMove() || !d.OnMachine(a) {
		return nil
	}
	return placementRefusal(steading.ReasonContextImmutable, "context %q is a machine, which cannot restore a backup: choose a cluster", a.Request.Context)
}

// sameArchitecture rejects a move to a cluster that may be unable to run the environment's images, and the binaries on its volumes.
func sameArchitecture(a Applicant, v *evaluation) *v1alpha1.Refusal {
	switch found := a.Architectures; {
	case !a.PlansMove():
	case found == nil:
		v.undecided = true
	case found.Problem != "":
		return placementRefusal(steading.ReasonContextNotRunning, "cannot compare the CPU architectures of the clusters (%s): try again", found.Problem)
	case len(found.From) > 0 && len(found.To) > 0 && !slices.ContainsFunc(found.To, func(name string) bool { return slices.Contains(found.From, name) }):
		return placementRefusal(steading.ReasonContextImmutable,
			"context %q has the CPU architecture %s, but the environment runs on %s: choose another context, or try a copy with kubectl steading clone --on",
			a.Request.Context, strings.Join(found.To, " and "), strings.Join(found.From, " and "))
	}
	return nil
}
