package trace

import (
	"cmp"
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/claimstatus"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/gitops"
)

// An Actor identifies who can take a [claimstatus.Action].
type Actor string

// Values of Actor.
const (
	ActorPlatform Actor = "Platform"
	// ActorUser is a user who may change the claim: an owner of the tenant, or a member who works in the environment.
	ActorUser Actor = "User"
	// ActorAuthor is the author of a preview's pull request.
	ActorAuthor Actor = "Author"
	// ActorCommitter is a user who can commit to the claim's manifest in git.
	ActorCommitter Actor = "Committer"
	ActorOperator  Actor = "Operator"
)

// A Log identifies a log that helps to find a remedy.
type Log struct {
	// Container is a service's name, or [names.RuntimeContainer].
	Container string `json:"container"`
	// RolledBack selects the stored log of the version that was rolled back.
	RolledBack bool `json:"rolledBack,omitempty"`
}

// fixedByAnOperator lists the reasons whose remedy needs access to the platform itself.
var fixedByAnOperator = []xpv2.ConditionReason{
	steading.ReasonEgressProxyDown, steading.ReasonChartNotResolved, steading.ReasonNoCertificate, steading.ReasonJobNamespaceRefused,
	steading.ReasonNoDestination, steading.ReasonStoreNearlyFull, steading.ReasonGateDown, steading.ReasonOperatorMissing,
}

// MayNeedEdit reports whether a change of the claim's fields can resolve the cause. That can also be true for a wait, such as for a ready
// check. c may be nil.
func (c *Cause) MayNeedEdit() bool {
	return c != nil && claimstatus.MayNeedEdit(xpv2.ConditionReason(c.Reason))
}

func actorFor(cause *Cause, claim client.Claim) Actor {
	_, isTenant := claim.(*steading.Tenant)
	switch {
	case cause.Action == claimstatus.ActionWait:
		return ActorPlatform
	case isTenant, slices.Contains(fixedByAnOperator, xpv2.ConditionReason(cause.Reason)):
		return ActorOperator
	case cause.Action == claimstatus.ActionEdit:
		return EditorOf(claim)
	default:
		return ActorUser
	}
}

// EditorOf returns who can change a claim's fields.
func EditorOf(claim client.Claim) Actor {
	_, isTenant := claim.(*steading.Tenant)
	switch e, isEnvironment := claim.(*steading.Environment); {
	case isEnvironment && PreviewOf(e) != nil:
		return ActorAuthor
	case gitops.ToolOf(claim) != gitops.None:
		return ActorCommitter
	case isTenant:
		return ActorOperator
	default:
		return ActorUser
	}
}

// logFor returns the log that the cause's remedy in the manual refers to. It returns nil for the log of a component, which has several
// pods.
func logFor(cause *Cause, claim client.Claim) *Log {
	e, isEnvironment := claim.(*steading.Environment)
	remedy := manual()[cmp.Or(string(sameRemedy[cause.Reason]), cause.Reason)].Do
	switch {
	case !isEnvironment, cause.Advice == "", componentFlag(cause.Path) != "":
		return nil
	case strings.Contains(remedy, "{failedlog}") && MayHaveLog(e.Status.Rollback):
		return &Log{Container: names.RuntimeContainer, RolledBack: true}
	case strings.Contains(remedy, "{logs}") && (cause.Service() != "" || !e.Spec.ServicesAlone()):
		return &Log{Container: cmp.Or(cause.Service(), names.RuntimeContainer)}
	default:
		return nil
	}
}
