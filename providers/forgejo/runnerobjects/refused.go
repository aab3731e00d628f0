package runnerobjects

import (
	"fmt"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A RefusedError indicates that a pool's template cannot be used.
type RefusedError struct {
	// Field is the path of the invalid field in the RunnerPool, such as spec.pod.template.spec.restartPolicy.
	Field string
	// Why gives the cause and the remedy.
	Why string
}

// Error returns the field and the cause.
func (e *RefusedError) Error() string { return fmt.Sprintf("%s: %s", e.Field, e.Why) }

// Reason returns the reason for the condition RunnersMade.
func (e *RefusedError) Reason() xpv2.ConditionReason { return steading.ReasonTemplateRefused }

func refused(field, format string, args ...any) error {
	return &RefusedError{Field: field, Why: fmt.Sprintf(format, args...)}
}

// Paths of the templates in a RunnerPool.
const (
	podField    = "spec.pod.template"
	vmField     = "spec.vm.template"
	engineField = "spec.engine"
)
