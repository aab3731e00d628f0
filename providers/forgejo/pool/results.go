package pool

import (
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// countResults counts and reports new runner results. It stores the new backoff on the RunnerInstance before the pool's status is written,
// so a crash neither loses a result nor counts it twice. Optimistic locking prevents a stale cached copy from being counted again.
func (p *reconciliation) countResults(ctx context.Context) error {
	p.backoff = p.latestBackoff()
	if p.memory.recent == nil {
		p.memory.recent = p.pool.Status.AtProvider.Recent
	}
	for _, i := range uncounted(p.instances) {
		next := p.backoff.count(i, time.Duration(p.pool.Spec.ForProvider.Settings.PollIntervalSeconds)*time.Second)
		err := p.mark(ctx, i, next)
		if kerrors.IsConflict(err) {
			// Skip the stale copy. A later reconcile counts the current version.
			continue
		}
		if client.IgnoreNotFound(err) != nil {
			return errors.Wrapf(err, "cannot mark the result of RunnerInstance %s as counted", i.Name)
		}
		p.backoff, p.memory.backoff = next, next
		p.remember(i)
		p.reportResult(ctx, i)
	}
	p.lift()
	return nil
}

// lift cancels the backoff delay if the token has changed after a runner ended with CreateFailed, which the old token may have caused. The
// failure count is not reset, so the next delay is no shorter. The canceled deadline is remembered, because the cached status may still
// contain it.
func (p *reconciliation) lift() {
	if e := lastFailed(p.memory.recent); p.memory.replaced && e != nil && forgejov1.RunnerReason(e.Reason) == forgejov1.CreateFailed {
		p.memory.lifted = p.backoff.Next
	}
	p.memory.replaced = false
	if p.backoff.Next.Equal(p.memory.lifted) {
		p.backoff.Next = time.Time{}
	}
}

// liftByConfig cancels the backoff delay when the runner config changes, since that may fix the failure.
func (p *reconciliation) liftByConfig(now *forgejov1.RunnerConfig) {
	if now == nil {
		return
	}
	before := p.memory.config
	p.memory.config = now
	if before != nil && !p.backoff.Next.IsZero() && !alike(*before, *now) {
		p.memory.lifted, p.backoff.Next = p.backoff.Next, time.Time{}
	}
}

// latestBackoff returns the backoff with the highest result count among the status, the memory and the annotations.
func (p *reconciliation) latestBackoff() Backoff {
	o := p.pool.Status.AtProvider
	t := Backoff{Verdicts: p.pool.Status.Counted, Failures: o.ConsecutiveFailures, Raised: p.pool.Status.Raised}
	if o.NextTryTime != nil {
		t.Next = o.NextTryTime.UTC()
	}
	if p.memory.backoff.Verdicts > t.Verdicts {
		t = p.memory.backoff
	}
	return latestBackoff(t, p.instances)
}

func (p *reconciliation) mark(ctx context.Context, i *forgejov1.RunnerInstance, t Backoff) error {
	before := i.DeepCopy()
	metav1.SetMetaDataAnnotation(&i.ObjectMeta, names.AnnotationCounted, t.mark())
	return p.client.Patch(ctx, i, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
}

// remember prepends a runner to the list of recently ended runners. The list is held in memory, because the cached status may be stale.
func (p *reconciliation) remember(i *forgejov1.RunnerInstance) {
	o := i.Status.AtProvider
	e := steading.EndedRunner{Name: i.Name, Reason: string(o.Reason), Message: o.Message}
	if o.CompletionTime != nil {
		e.Time = *o.CompletionTime
	}
	all := slices.Insert(slices.Clone(p.memory.recent), 0, e)
	p.memory.recent = all[:min(len(all), maxRecent)]
}

// reportResult records an event on the RunnerPool and updates the metrics.
func (p *reconciliation) reportResult(ctx context.Context, i *forgejov1.RunnerInstance) {
	o := i.Status.AtProvider
	e := event.Event{Type: event.TypeNormal, Reason: event.Reason(o.Reason), Message: "runner " + i.Name}
	if o.Message != "" {
		e.Message += ": " + o.Message
	}
	if o.Phase == forgejov1.RunnerFailed {
		e.Type = event.TypeWarning
	}
	p.report.Event(ctx, claimOf(p.pool), e)
	countResult(p.key, i)
}
