package framework

import (
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/fieldpath"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/apis/definitions"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// claimStatus is the part of a claim's status that a provider may write.
type claimStatus struct {
	xpv2.ConditionedStatus
	phase string
	// message is what kubectl get shows.
	message string
	changed bool
	// saving is true during the last backup. status.components is then retained, because the backup reads the components' versions from it.
	saving bool
}

// All kinds of claims share these two phases.
const (
	phaseDeleting        = string(steading.EnvironmentDeleting)
	phaseDeletionBlocked = string(steading.EnvironmentDeletionBlocked)
)

// Only the composition function updates these fields and conditions. It does not run for a deleted claim, so they are removed
// before they contradict the phase.
var (
	transientFields = []string{
		"power", "schedule", "image", "hostname", "address", "ports", "components", "environments", "usage", "guarded",
		"waiting", "available", "active", "live", "minimum", "consecutiveFailures", "nextTryTime", "lastPoll", "reasons", "runners",
	}
	transientConditions = []xpv2.ConditionType{
		steading.ConditionBoundaryReady, steading.ConditionDeployed, steading.ConditionComponentsDeployed, steading.ConditionExposed,
		steading.ConditionCertificateReady, steading.ConditionHomeReady, steading.ConditionReachable, steading.ConditionGuarded,
		steading.ConditionQueueWatched, steading.ConditionRunnersMade, steading.ConditionCredentialCurrent,
	}
)

func statusOf(u *unstructured.Unstructured) (*claimStatus, error) {
	s := &claimStatus{}
	s.phase, _, _ = unstructured.NestedString(u.Object, "status", "phase")
	s.message, _, _ = unstructured.NestedString(u.Object, "status", "message")
	err := fieldpath.Pave(u.Object).GetValueInto("status", &s.ConditionedStatus)
	return s, errors.Wrap(resource.Ignore(fieldpath.IsNotFound, err), "cannot read status.conditions")
}

// blocked sets DeletionBlocked and reports whether the condition changed.
func (s *claimStatus) blocked(reason xpv2.ConditionReason, message string) bool {
	want := condition(steading.ConditionDeletionBlocked, corev1.ConditionTrue, reason, message)
	have := s.GetCondition(want.Type)
	if have.Equal(want) && s.phase == phaseDeletionBlocked && s.message == message {
		return false
	}
	if have.Status == want.Status {
		want.LastTransitionTime = have.LastTransitionTime
	}
	s.SetConditions(want)
	s.phase, s.message, s.changed = phaseDeletionBlocked, message, true
	return !have.Equal(want)
}

// setDefinitionsCurrent applies the result of the CRD check. It returns true if it newly reported the CRDs as not current.
func (s *claimStatus) setDefinitionsCurrent(v definitions.Verdict) bool {
	said := s.GetCondition(steading.ConditionDefinitionsCurrent).Status == corev1.ConditionFalse
	blocks := s.GetCondition(steading.ConditionDeletionBlocked)
	blocked := blocks.Status == corev1.ConditionTrue
	switch {
	case v.Holds() && said && blocked, !v.Holds() && !said:
		return false
	case v.Holds() && !blocked:
		s.blocked(v.Reason, v.Message)
	case !v.Holds() && blocked && (blocks.Reason == steading.ReasonDefinitionsOutdated || blocks.Reason == steading.ReasonDefinitionsNotReady):
		s.deleting("")
	}
	c := v.Condition()
	c.LastTransitionTime = metav1.Now()
	s.SetConditions(c)
	s.changed = true
	return v.Holds()
}

func (s *claimStatus) deleting(message string) {
	kept := slices.DeleteFunc(s.Conditions, func(c xpv2.Condition) bool { return c.Type == steading.ConditionDeletionBlocked })
	s.changed = s.phase != phaseDeleting || s.message != message || len(kept) != len(s.Conditions)
	// Set the message even if it is empty, because the old message is stale.
	s.Conditions, s.phase, s.message = kept, phaseDeleting, message
}

func (s *claimStatus) writeTo(u *unstructured.Unstructured) error {
	s.Conditions = slices.DeleteFunc(s.Conditions, func(c xpv2.Condition) bool { return slices.Contains(transientConditions, c.Type) })
	for _, field := range transientFields {
		if !s.saving || field != "components" {
			unstructured.RemoveNestedField(u.Object, "status", field)
		}
	}
	p := fieldpath.Pave(u.Object)
	err := errors.Join(p.SetValue("status.conditions", s.Conditions), p.SetValue("status.phase", s.phase), p.SetValue("status.message", s.message))
	if s.message == "" {
		unstructured.RemoveNestedField(u.Object, "status", "message")
	}
	return err
}
