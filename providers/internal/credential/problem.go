package credential

import (
	"fmt"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
)

// An UnreachedError explains why a Context is unreachable. It becomes the Reachable condition.
type UnreachedError struct {
	Reason  xpv2.ConditionReason
	Message string
}

func (p *UnreachedError) Error() string { return p.Message }

// ConditionReason returns the reason for the Reachable condition.
func (p *UnreachedError) ConditionReason() xpv2.ConditionReason { return p.Reason }

// Problem returns an UnreachedError.
func Problem(reason xpv2.ConditionReason, format string, args ...any) *UnreachedError {
	return &UnreachedError{Reason: reason, Message: fmt.Sprintf(format, args...)}
}
