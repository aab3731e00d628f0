package environment

import (
	"cmp"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// origin is the name of the child that restores spec.from.
const origin = "origin"

// restores reports whether the environment starts from a backup. It is false on a machine, and if the environment had a namespace
// before spec.from was set.
func (s *stages) restores() bool {
	unfinished := s.env.Status.GetCondition(steading.ConditionRestored).Status == corev1.ConditionFalse
	return s.env.Spec.From != nil && !s.onMachine() && (s.origin != nil || unfinished || s.boundary == nil && s.env.Spec.State != steading.StatePlanned)
}

func (s *stages) restore() backupv1.Progress {
	if s.origin == nil {
		return backupv1.Progress{}
	}
	return s.origin.Status.AtProvider
}

// awaitsData reports whether the environment has to stay stopped, since it would start empty.
func (s *stages) awaitsData() bool { return s.restores() && s.restore().Phase != backupv1.Complete }

// awaitsBundle reports whether admission has to wait until a bundle is accepted.
func (s *stages) awaitsBundle() bool {
	return s.restores() && s.boundary == nil && s.restore().Bundle == ""
}

func (s *stages) emitOrigin(out *compose.Output) error {
	if !s.restores() {
		return nil
	}
	desired := &backupv1.Origin{
		TypeMeta:   metav1.TypeMeta{APIVersion: backupv1.GroupVersion.String(), Kind: backupv1.OriginKind},
		ObjectMeta: s.meta(),
		Spec:       backupv1.OriginSpec{ForProvider: backupv1.OriginParameters{Identity: s.id, Claim: s.claim, From: *s.env.Spec.From}},
	}
	return s.add(out, origin, desired, s.origin, true)
}

// withoutBundle completes the output while no bundle is accepted. It keeps the Placement of an earlier plan, if any.
func (s *stages) withoutBundle(out compose.Output) (compose.Output, error) {
	err := s.keep(&out, placement, s.placement)
	out.Conditions = s.restored()
	out.Status = &steading.EnvironmentStatus{Phase: steading.EnvironmentPending, Message: cmp.Or(firstProblem(out.Conditions), out.Waiting())}
	return out, err
}

// restored says whether the data of spec.from is in place.
func (s *stages) restored() []xpv2.Condition {
	const t = steading.ConditionRestored
	p := s.restore()
	switch {
	case !s.restores() && s.env.Status.GetCondition(t).Status == corev1.ConditionFalse:
		return []xpv2.Condition{compose.False(t, steading.ReasonDataKept, "")}
	case !s.restores():
		return nil
	case p.Phase == backupv1.Complete:
		return []xpv2.Condition{compose.True(t, p.Reason, p.Message)}
	case p.Phase == "":
		return []xpv2.Condition{compose.False(t, steading.ReasonRestoring, "")}
	default:
		return []xpv2.Condition{compose.NotReady(t, s.origin)}
	}
}

// restorePhase is the phase of an environment that is deployed and awaits its data.
func (s *stages) restorePhase() steading.EnvironmentPhase {
	if s.restore().Phase == backupv1.Failed {
		return steading.EnvironmentFailed
	}
	return steading.EnvironmentProvisioning
}

// pause returns why the environment is paused, or "".
func (s *stages) pause() string {
	if s.release == nil || s.awaitsData() {
		return ""
	}
	return s.release.Status.AtProvider.Paused
}

// paused returns the condition Paused. A claim that was never paused does not get it.
func (s *stages) paused() []xpv2.Condition {
	switch {
	case s.pause() != "":
		return []xpv2.Condition{compose.True(steading.ConditionPaused, steading.ReasonHeld, s.pause())}
	case s.env.Status.GetCondition(steading.ConditionPaused).Reason != "":
		return []xpv2.Condition{compose.False(steading.ConditionPaused, steading.ReasonResumed, "")}
	default:
		return nil
	}
}
