package pool

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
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

// reportResult records a runner's result in the status, in an event and in the metrics.
func (p *reconciliation) reportResult(ctx context.Context, i *forgejov1.RunnerInstance) {
	o, kind := i.Status.AtProvider, event.TypeNormal
	if o.Phase == forgejov1.RunnerFailed {
		kind = event.TypeWarning
	}
	p.reportEnd(ctx, kind, steading.EndedRunner{Name: i.Name, Reason: string(o.Reason), Message: o.Message, Time: ptr.Deref(o.CompletionTime, metav1.Time{})})
	countResult(p.key, i)
}

// reasonKilled is the reason of a runner that was killed through the pool. No RunnerInstance has it, because the kill deletes that object.
const reasonKilled = "RunnerKilled"

// reportKill records a killed runner in the status and in an event. A stale cache can cause a second kill, which is not recorded.
func (p *reconciliation) reportKill(ctx context.Context, i *forgejov1.RunnerInstance) {
	if slices.ContainsFunc(p.memory.recent, func(e steading.EndedRunner) bool { return e.Name == i.Name }) {
		return
	}
	p.reportEnd(ctx, event.TypeNormal, steading.EndedRunner{
		Name: i.Name, Reason: reasonKilled, Message: "the runner was killed at the request of a pool owner", Time: metav1.NewTime(p.now).Rfc3339Copy(),
	})
}

// reportEnd prepends a runner to the list of recently ended runners, and records an event on the RunnerPool. The list is held in memory,
// because the cached status may be stale.
func (p *reconciliation) reportEnd(ctx context.Context, kind event.Type, e steading.EndedRunner) {
	if job := p.memory.jobs[e.Name]; job != "" {
		e.Message += fmt.Sprintf(" (job %q)", job)
	}
	all := slices.Insert(slices.Clone(p.memory.recent), 0, e)
	p.memory.recent = all[:min(len(all), maxRecent)]
	message := strings.TrimSuffix("runner "+e.Name+": "+e.Message, ": ")
	p.report.Event(ctx, claimOf(p.pool), event.Event{Type: kind, Reason: event.Reason(e.Reason), Message: message})
}

// noteJobs remembers the name of each runner's job, because the server no longer lists a job when its runner has a result.
func (p *reconciliation) noteJobs() {
	jobs := map[string]string{}
	for n := range p.instances {
		if i := &p.instances[n]; !counted(i) {
			jobs[i.Name] = cmp.Or(p.memory.jobs[i.Name], jobName(i, p.state))
		}
	}
	p.memory.jobs = jobs
}
