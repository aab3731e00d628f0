package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

const (
	// expansionLag is how long the claim's status may take to show that a volume is being expanded.
	expansionLag = 45 * time.Second
	// expansionRetry is the pause between two attempts to send the files to such a volume.
	expansionRetry = 3 * time.Second
)

// enlargedVolumes returns the existing volumes whose sizes a change raises.
func enlargedVolumes(stored, e *steading.Environment) []steading.Volume {
	size := func(v steading.Volume) int64 { return cmp.Or(v.Size, steading.DefaultVolumeSize).Quantity().Value() }
	return slices.DeleteFunc(slices.Clone(e.Spec.Volumes), func(now steading.Volume) bool {
		return !slices.ContainsFunc(stored.Spec.Volumes, func(had steading.Volume) bool { return had.Name == now.Name && size(had) < size(now) })
	})
}

// sendToEnlarged is like [sender.sendAfter] for a volume whose size has just been raised. Such a volume may be full until the storage has
// expanded it, so a failure is retried while the expansion can still be in progress.
func (s *sender) sendToEnlarged(ctx context.Context, e *steading.Environment) error {
	failure := s.sendAfter(ctx, e)
	if failure == nil || errors.Is(failure, errNoReceiver) {
		return failure
	}
	terminal.Say(s.Err, "Waiting for the expansion of the project's volume")
	for began := time.Now(); failure != nil; failure = s.sendAfter(ctx, e) {
		now, err := client.Get[steading.Environment](ctx, s.Caller, client.RefOf(e))
		if err != nil {
			return errors.Join(failure, err)
		}
		grown, waited := now.Status.GetCondition(steading.ConditionVolumesGrown), time.Since(began)
		if waited > expansionLag && grown.Reason != steading.ReasonResizing || s.Timeout > 0 && waited > s.Timeout {
			return explainUnexpanded(s.sendAfter(ctx, e), now) // The expansion may have finished since the last attempt.
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(expansionRetry):
		}
	}
	return nil
}

// explainUnexpanded adds to a failure the reason why the volume does not have its new size. failure may be nil.
func explainUnexpanded(failure error, e *steading.Environment) error {
	for _, t := range []xpv2.ConditionType{steading.ConditionAdmitted, steading.ConditionVolumesGrown, steading.ConditionDeployed} {
		c := e.Status.GetCondition(t)
		if failure != nil && c.Status == corev1.ConditionFalse && (t != steading.ConditionDeployed || c.Reason == steading.ReasonRolledBack) {
			return fmt.Errorf("%w. The new size is not in effect: %s", failure, trace.InUserTerms(e, c.Message))
		}
	}
	return failure
}
