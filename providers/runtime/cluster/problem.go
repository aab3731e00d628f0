package cluster

import (
	"errors"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/credential"
)

// An UnreachedError explains why a cluster is unreachable.
type UnreachedError = credential.UnreachedError

func problem(reason xpv2.ConditionReason, format string, args ...any) *UnreachedError {
	return credential.Problem(reason, format, args...)
}

// problemOf converts any error to an UnreachedError, by default with reason TargetUnreachable.
func problemOf(err error) *UnreachedError {
	var p *UnreachedError
	if errors.As(err, &p) {
		return p
	}
	return problem(steading.ReasonTargetUnreachable, "%s", err)
}
