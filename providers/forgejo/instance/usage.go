package instance

import (
	"context"
	"fmt"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// reasonNotCounted is the reason of the event on the RunnerPool when a runner's usage cannot be recorded.
const reasonNotCounted event.Reason = "RunnerNotCounted"

// longestRun is the longest duration that a sample may hold.
const longestRun = 31 * 24 * time.Hour

// recordUsage records how long a runner ran, as the last step before it is released or deleted. ended may be zero. If the API server
// rejects the UsageSample, recordUsage only records an event and leaves a gap in the usage, because the rejection must not block the
// runner's slot.
func (e *external) recordUsage(ctx context.Context, mg *v1alpha1.RunnerInstance, ended time.Time) error {
	if st := mg.Status.AtProvider; st.Released || st.StartTime == nil {
		return nil
	}
	err := client.IgnoreAlreadyExists(e.children.client.Create(ctx, sampleOf(mg, ended)))
	if !kerrors.IsForbidden(err) && !kerrors.IsInvalid(err) && !meta.IsNoMatchError(err) {
		return errors.Wrap(err, "cannot record how long the runner ran")
	}
	e.o.Claims.Event(ctx, claimOf(mg), event.Event{
		Type: event.TypeWarning, Reason: reasonNotCounted,
		Message: fmt.Sprintf("runner %s is missing from the usage records: %s. Ask the operator to apply this release's manifests", mg.Name, framework.Clean(err)),
	})
	return nil
}

// sampleOf returns the UsageSample for a runner, from its start until it exited or got its result, whichever came first. The start is never
// earlier than the RunnerInstance's creation, because a container that could not start reports a start time in 1970.
func sampleOf(mg *v1alpha1.RunnerInstance, ended time.Time) *runtimev1.UsageSample {
	p, st := mg.Spec.ForProvider, mg.Status.AtProvider
	began := *st.StartTime
	if began.Before(&mg.CreationTimestamp) {
		began = mg.CreationTimestamp
	}
	if at := st.CompletionTime; at != nil && (ended.IsZero() || at.Time.Before(ended)) {
		ended = at.Time
	}
	ran := min(max(ended.Sub(began.Time), time.Second), longestRun)
	return &runtimev1.UsageSample{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: names.SystemNamespace, Name: names.RunnerSample(mg.Name), Labels: map[string]string{names.LabelTenant: p.Identity.Tenant},
		},
		Spec: runtimev1.UsageSampleSpec{
			Time: began, Environments: []runtimev1.EnvironmentUse{},
			Runner: &runtimev1.RunnerUse{Name: mg.Name, Pool: p.Claim.Name, PoolUID: p.Identity.UID, Seconds: int64(seconds(ran))},
		},
	}
}
