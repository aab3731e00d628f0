package trace

import (
	"cmp"
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/claimstatus"
)

// stillReconciling is the message of a cause for which the status has none.
const stillReconciling = "the platform is still reconciling the claim"

// causeOf returns the cause of a claim's failure or wait, or nil. It derives the cause from the claim's conditions, so that owners and
// operators see the same cause despite their different permissions. It uses a broken [Part] instead if the conditions do not reflect that
// part's failure, or only refer to it.
func causeOf(s Summary, conditions []Part, root Part) *Cause {
	culprit := worstCondition(s, conditions)
	if culprit.State.Urgency() == 0 && s.State.Urgency() == 0 {
		return nil
	}
	path := pathTo(root, culprit.Reason)
	vague := culprit.State != Broken || culprit.Reason == string(steading.ReasonContextNotRunning)
	if end := path[len(path)-1]; vague && end.State == Broken && len(path) > 1 {
		culprit = end
	}
	cause := &Cause{
		State: cmp.Or(culprit.State, s.State), Reason: culprit.Reason, Path: path,
		Message: cmp.Or(culprit.Message, s.Message, stillReconciling), Unspecific: culprit.Message == "",
	}
	cause.Advice = adviceFor(cause, s)
	switch xpv2.ConditionReason(cause.Reason) {
	case xpv2.ReasonReconcileError:
		cause.Advice = cmp.Or(adviceForSync(cause.Message), cause.Advice)
	case steading.ReasonRollingOut:
		if end := path[len(path)-1]; end.isPendingPod() && end.Message != "" {
			cause.Message = end.Message
			cause.Unspecific = false
		}
		if s.Phase == string(steading.EnvironmentFailed) && s.Message != "" { // Crossplane writes the conditions after the phase and the message.
			cause.Message = s.Message
			cause.Unspecific = false
		}
	case steading.ReasonDeployFailed, steading.ReasonVolumeDeleting, steading.ReasonVolumeLost, steading.ReasonRestoreUnfinished:
		if isLoss(cause, conditions) { // The message already contains the remedies.
			cause.Advice = ""
		}
	default:
	}
	return cause
}

// adviseOnRestore replaces the advice for a crashing container while a restore has paused the environment. cause may be nil.
func adviseOnRestore(cause *Cause, status steading.EnvironmentStatus) {
	if cause != nil && cause.Reason == string(steading.ReasonContainerCrashing) && status.PausedBy != nil && status.PausedBy.Kind == "TenantRestore" {
		cause.Advice = "Wait for the restore that is in progress, which may fix the crash."
	}
}

// isLoss reports whether cause is about volumes that a cluster or a machine has lost. It detects this by the DataKept condition, which then
// has the same message.
func isLoss(cause *Cause, conditions []Part) bool {
	return slices.ContainsFunc(conditions, func(c Part) bool {
		return c.Name == string(steading.ConditionDataKept) && c.Message != "" && strings.Contains(cause.Message, c.Message)
	})
}

// componentFlag returns the --component flag for the component that path leads through, or "" if there is none.
func componentFlag(path []Part) string {
	for _, p := range path {
		if _, component, ok := strings.Cut(p.Name, "."); ok && p.Kind == "Release" {
			return " --component " + component
		}
		if p.Kind == KindComponent {
			return " --component " + p.Name
		}
	}
	return ""
}

// worstCondition returns the most urgent condition, or the zero value. Among equally urgent conditions it returns the first. The conditions
// for which [claimstatus.IsMinor] is true count only if the claim is otherwise healthy. A missing certificate issuer comes last, because
// it would hide the problems of every environment on its platform.
func worstCondition(s Summary, conditions []Part) Part {
	var worst, noIssuer Part
	for _, c := range conditions {
		switch {
		case claimstatus.Of(xpv2.ConditionReason(c.Reason)).Secondary:
		case claimstatus.IsMinor(xpv2.ConditionType(c.Name)) && s.State != Good && !slices.Contains(losses, xpv2.ConditionReason(c.Reason)):
		case c.Reason == string(steading.ReasonNoCertificate):
			noIssuer = c
		case c.State.Urgency() > worst.State.Urgency():
			worst = c
		}
	}
	if worst.State == "" {
		return noIssuer
	}
	return worst
}

// pathTo returns the path from p to the part that reports the given reason. From there, the path continues through the most urgent child at
// each level.
func pathTo(p Part, reason string) []Part {
	children := p.Parts
	p.Parts = nil
	if len(children) > 0 {
		next := slices.MaxFunc(children, func(a, b Part) int { return causeScore(a, reason) - causeScore(b, reason) })
		if causeScore(next, reason) > 0 {
			return append([]Part{p}, pathTo(next, reason)...)
		}
	}
	return []Part{p}
}

func causeScore(p Part, reason string) int {
	most := p.State.Urgency()
	switch {
	case most > 0 && reason != "" && p.Reason == reason:
		return most + Broken.Urgency()
	case p.Kind == "Edge", p.Kind == KindCondition && claimstatus.IsMinor(xpv2.ConditionType(p.Name)):
		return 0 // An Edge or a minor condition blocks no other part.
	case p.Kind == KindService && p.Reason == string(steading.ServiceWaiting):
		return 0 // This service is only waiting for another service, which is the cause.
	}
	for _, child := range p.Parts {
		most = max(most, causeScore(child, reason))
	}
	return most
}
