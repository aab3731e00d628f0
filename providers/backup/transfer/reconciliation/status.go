package reconciliation

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
)

// Status is the progress of a transfer during one reconcile.
type Status struct {
	*v1alpha1.Progress
	// Now is when the reconcile began.
	Now time.Time
	// Again is the time until the next reconcile.
	Again time.Duration
}

// Wait sets the message that describes what the transfer waits for, and requeues after [Poll].
func (s *Status) Wait(message string) {
	s.Message = message
	s.Again = Poll
}

// Finish sets the final phase, reason and message of the transfer.
func (s *Status) Finish(phase v1alpha1.Phase, reason xpv2.ConditionReason, message string) {
	s.Phase = phase
	s.Reason = reason
	s.Message = message
	s.Task = ""
	s.CompletedAt = s.Time()
}

// Note adds a sentence to the result of a transfer, and reports whether it is new.
func (s *Status) Note(format string, args ...any) bool {
	text := fmt.Sprintf(format, args...)
	if slices.Contains(s.Notes, text) {
		return false
	}
	s.Notes = append(s.Notes, text)
	return true
}

// Time returns Now as a metav1.Time.
func (s *Status) Time() *metav1.Time { return new(metav1.NewTime(s.Now)) }

// Readiness returns the Ready condition of an export or a restore.
func Readiness(obj client.Object, p v1alpha1.Progress) xpv2.Condition {
	c := xpv2.Unavailable()
	if p.Phase == v1alpha1.Complete {
		c = xpv2.Available()
	}
	c.Reason = cmp.Or(p.Reason, xpv2.ConditionReason(p.Phase))
	return c.WithMessage(p.Message).WithObservedGeneration(obj.GetGeneration())
}
