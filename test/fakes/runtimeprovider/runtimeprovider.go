// Package runtimeprovider runs provider-runtime's code for expiry and usage events in the tests of other providers, which may not import
// it.
package runtimeprovider

import (
	"context"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/disposable"
	"github.com/steading-dev/steading/providers/runtime/admission"
	"github.com/steading-dev/steading/providers/runtime/usage"
)

// RecordDeletion creates the UsageEvent of an environment that was deleted or has expired.
func RecordDeletion(ctx context.Context, c client.Client, id runtimev1.Identity, at time.Time) error {
	return usage.Log{Client: c, Reader: c}.Record(ctx, usage.Entry{Identity: id, Transition: runtimev1.TransitionDeleted, Time: at})
}

// Schedule returns the schedule status that admission computes for a claim's spec.expireAfter.
func Schedule(claim *steading.Environment, now time.Time) *steading.ScheduleStatus {
	request := &runtimev1.ScheduleRequest{}
	request.ExpireAfter = claim.Spec.ExpireAfter
	t := admission.Timetable{Request: runtimev1.Request{Schedule: request}, Before: claim.Status.Schedule, Created: claim.CreationTimestamp.Time, Now: now}
	t.Disposable = disposable.ByMetadata(claim, t.Request.Builder)
	status, _ := t.Decide()
	return status
}
