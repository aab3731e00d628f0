package serverpoll

import (
	"errors"
	"fmt"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/forgejo/api"
	"github.com/steading-dev/steading/providers/internal/addressfilter"
)

// An UnusableError means that a wrong token, URL or setting prevents requests from being sent.
type UnusableError struct {
	// Reason is the reason for the condition QueueWatched.
	Reason xpv2.ConditionReason

	message string
}

func (e *UnusableError) Error() string { return e.message }

func problem(reason xpv2.ConditionReason, format string, args ...any) error {
	return &UnusableError{Reason: reason, message: fmt.Sprintf(format, args...)}
}

// reasons maps API errors to reasons of the condition QueueWatched.
var reasons = []struct {
	err    error
	reason xpv2.ConditionReason
}{
	{api.ErrUnauthorized, steading.ReasonTokenRefused},
	{api.ErrForbidden, steading.ReasonTokenRefused},
	{api.ErrScopeGone, steading.ReasonScopeGone},
	{api.ErrNotForgejo, steading.ReasonWrongAnswer},
	{api.ErrRefused, steading.ReasonWrongAnswer},
	{api.ErrUnsupported, steading.ReasonServerUnsupported},
}

// ReasonOf returns the QueueWatched reason for an error. The default is ServerUnreachable.
func ReasonOf(err error) xpv2.ConditionReason {
	var (
		known   *UnusableError
		refused *addressfilter.RefusedError
	)
	switch {
	case errors.As(err, &known):
		return known.Reason
	case errors.As(err, &refused):
		return steading.ReasonAddressRefused
	}
	for _, r := range reasons {
		if errors.Is(err, r.err) {
			return r.reason
		}
	}
	return steading.ReasonServerUnreachable
}
