package pool

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/forgejo/serverpoll"
	"github.com/steading-dev/steading/providers/internal/framework"
)

const (
	// statusInterval is the minimum time between two status writes that are not urgent.
	statusInterval = 2 * time.Second
	// maxRecent limits the ended runners in the status.
	maxRecent = 10
)

// writeStatus writes the status if it changed. If the last write is too recent, it returns the time to wait instead.
func (p *reconciliation) writeStatus(ctx context.Context, failed error) (wait time.Duration, err error) {
	want := p.status(failed)
	last := &p.memory.status
	if equality.Semantic.DeepEqual(want, &p.pool.Status) && (last.status == nil || equality.Semantic.DeepEqual(want, last.status)) {
		return 0, nil
	}
	if since := p.now.Sub(last.at); since < statusInterval && !pressing(last.status, want) {
		return statusInterval - since, nil
	}
	if err := p.put(ctx, want); err != nil {
		return 0, err
	}
	*last = written{at: p.now, status: want}
	return 0, nil
}

// pressing reports whether a status change must be written immediately. That is true for conditions, because other controllers wait for
// them. It is also true for the result count and the namespaces, which must not be lost.
func pressing(last, want *forgejov1.RunnerStatus) bool {
	return last == nil || last.Counted != want.Counted || !slices.Equal(last.Namespaces, want.Namespaces) || !last.Equal(&want.ConditionedStatus)
}

// put writes the Runner's status. After a conflict it rereads the Runner and overwrites the status, because no other controller writes it.
func (p *reconciliation) put(ctx context.Context, want *forgejov1.RunnerStatus) error {
	r := p.pool.DeepCopy()
	r.Status = *want.DeepCopy()
	err := p.client.Status().Update(ctx, r)
	if !kerrors.IsConflict(err) {
		return errors.Wrap(clean(err), "cannot write the status of the Runner")
	}
	if err := p.uncached.Get(ctx, p.key, r); err != nil {
		return errors.Wrap(clean(err), "cannot read the Runner")
	}
	r.Status = *want.DeepCopy()
	return errors.Wrap(clean(p.client.Status().Update(ctx, r)), "cannot write the status of the Runner")
}

// clean ignores NotFound.
func clean(err error) error {
	if kerrors.IsNotFound(err) {
		return nil
	}
	return err
}

func (p *reconciliation) status(failed error) *forgejov1.RunnerStatus {
	s := p.pool.Status.DeepCopy()
	p.observe(s)
	watched := p.watched(failed)
	made := p.madeCondition(watched, failed, s.AtProvider.Recent)
	synced := xpv2.ReconcileSuccess()
	if err := errors.Join(failed, p.cleanupErr); err != nil {
		synced = xpv2.ReconcileError(framework.Clean(err))
	}
	for _, c := range []xpv2.Condition{watched, made, synced, readyOf(watched, made)} {
		c.LastTransitionTime = c.LastTransitionTime.Rfc3339Copy() // Match the stored precision, or the status would always differ.
		s.SetConditions(c.WithObservedGeneration(p.pool.Generation))
	}
	return s
}

// observe fills in the counts in the status. Without a listing, the fields that describe the queue keep their previous values.
func (p *reconciliation) observe(s *forgejov1.RunnerStatus) {
	o := &s.AtProvider
	if p.session != nil {
		o.LastPoll = pollOf(p.session.Poll())
	}
	if p.state.Now.IsZero() {
		return // The reconcile failed before readState.
	}
	o.Available, o.Active, o.Live, o.Minimum = int32s(p.decision.Available), int32s(p.decision.Active), int32s(p.decision.Live), int32s(p.state.Minimum)
	o.ConsecutiveFailures, o.NextTryTime, s.Counted, s.Raised = p.backoff.Failures, nil, p.backoff.Verdicts, p.backoff.Raised
	if p.backoff.Next.After(p.now) {
		o.NextTryTime = &metav1.Time{Time: p.backoff.Next}
	}
	o.Runners = listRunners(p.state)
	o.Recent = slices.Clone(p.memory.recent)
	if p.restriction == nil || !p.memory.restriction.next.IsZero() {
		o.Egress = p.memory.restriction.status
	}
	s.Namespaces = p.namespaces()
	if p.state.Listing != nil {
		o.Waiting, o.Reasons = int32s(p.decision.Waiting), reasons(p.state, p.decision, p.unserved)
		for _, trouble := range []string{p.retryReason(), p.cacheTrouble()} {
			if trouble != "" && len(o.Reasons) < maxReasons {
				o.Reasons = append(o.Reasons, trouble)
			}
		}
	}
	p.gauge()
}

func int32s(n int) int32 { return int32(n) } //nolint:gosec // A count of runners or jobs fits into an int32.

func pollOf(p serverpoll.Poll) *steading.RunnerPoolPoll {
	if p.Outcome == "" {
		return nil
	}
	out := &steading.RunnerPoolPoll{Outcome: p.Outcome, Since: metav1.NewTime(p.Since.Truncate(time.Second)), Version: p.Version}
	if p.Err != nil {
		out.Message = framework.CleanMessage(p.Err.Error())
	}
	return out
}

// watched returns the condition QueueWatched.
func (p *reconciliation) watched(failed error) xpv2.Condition {
	switch {
	case p.sessionErr != nil:
		return condition(steading.ConditionQueueWatched, false, serverpoll.ReasonOf(p.sessionErr), p.sessionErr.Error())
	case p.session == nil && failed != nil:
		return condition(steading.ConditionQueueWatched, false, steading.ReasonPendingDecision, failed.Error())
	case p.session == nil:
		return condition(steading.ConditionQueueWatched, false, steading.ReasonPendingDecision, "the queue has not been polled yet")
	}
	switch poll := p.session.Poll(); poll.Outcome {
	case steading.PollSucceeded:
		return condition(steading.ConditionQueueWatched, true, steading.ReasonPolled, "")
	case steading.PollFailed:
		return condition(steading.ConditionQueueWatched, false, serverpoll.ReasonOf(poll.Err), poll.Err.Error())
	default:
		return condition(steading.ConditionQueueWatched, false, steading.ReasonPendingDecision, "the queue has not been polled yet")
	}
}

// madeCondition returns the condition RunnersMade. It is false whenever the queue cannot be polled.
func (p *reconciliation) madeCondition(watched xpv2.Condition, failed error, ended []steading.EndedRunner) xpv2.Condition {
	cleanupErr := ""
	if p.cleanupErr != nil {
		cleanupErr = p.cleanupErr.Error()
	}
	switch {
	case p.state.Gate != nil && p.state.Gate.Reason == steading.ReasonBackingOff:
		return condition(steading.ConditionRunnersMade, false, p.state.Gate.Reason, p.state.Gate.Message+lastFailure(ended))
	case p.state.Gate != nil:
		return condition(steading.ConditionRunnersMade, false, p.state.Gate.Reason, p.state.Gate.Message)
	case failed != nil:
		return condition(steading.ConditionRunnersMade, false, steading.ReasonPendingDecision, failed.Error())
	case watched.Status != corev1.ConditionTrue:
		return condition(steading.ConditionRunnersMade, false, steading.ReasonWaitingForQueue, cleanupErr)
	case p.state.BadWindows != nil:
		return condition(steading.ConditionRunnersMade, true, steading.ReasonScheduleRefused, p.state.BadWindows.Error())
	default:
		return condition(steading.ConditionRunnersMade, true, steading.ReasonMaking, cleanupErr)
	}
}

// retryReason keeps the cause of a back-off visible while the next runners start, until one of them has connected.
func (p *reconciliation) retryReason() string {
	live := slices.DeleteFunc(slices.Clone(p.state.Instances), func(i forgejov1.RunnerInstance) bool { return hasResult(&i) })
	connected := func(i forgejov1.RunnerInstance) bool { return i.Status.AtProvider.OnlineTime != nil }
	if p.backoff.Failures == 0 || p.state.Gate != nil || len(live) == 0 || slices.ContainsFunc(live, connected) {
		return ""
	}
	return "trying again, since " + tries(p.backoff.Failures) + " failed without a job" + lastFailure(p.memory.recent)
}

// lastFailure describes the most recent failure, as a suffix for a message.
func lastFailure(ended []steading.EndedRunner) string {
	e := lastFailed(ended)
	if e == nil {
		return ""
	}
	return strings.TrimSuffix(fmt.Sprintf("; most recently, runner %s failed with %s: %s", e.Name, e.Reason, e.Message), ": ")
}

// lastFailed returns the most recent runner whose reason can cause a back-off, or nil. ended is sorted newest first.
func lastFailed(ended []steading.EndedRunner) *steading.EndedRunner {
	for n := range ended {
		switch forgejov1.RunnerReason(ended[n].Reason) {
		case forgejov1.RegistrationLost, forgejov1.RunnerExited, forgejov1.StartupTimeout, forgejov1.CredentialsLost, forgejov1.CreateFailed:
			return &ended[n]
		default:
		}
	}
	return nil
}

// readyOf derives Ready from the conditions QueueWatched and RunnersMade. A pool that is suspended or backing off is still ready.
func readyOf(watched, made xpv2.Condition) xpv2.Condition {
	waits := made.Reason == steading.ReasonBackingOff || made.Reason == steading.ReasonSuspended
	for _, c := range []xpv2.Condition{watched, made} {
		if c.Status != corev1.ConditionTrue && (c.Type != made.Type || !waits) {
			return xpv2.Condition{
				Type: xpv2.TypeReady, Status: corev1.ConditionFalse, LastTransitionTime: metav1.Now(), Reason: c.Reason,
				Message: fmt.Sprintf("%s: %s", c.Type, c.Message),
			}
		}
	}
	return xpv2.Available()
}

func condition(t xpv2.ConditionType, is bool, reason xpv2.ConditionReason, message string) xpv2.Condition {
	c := xpv2.Condition{Type: t, Status: corev1.ConditionFalse, LastTransitionTime: metav1.Now(), Reason: reason, Message: framework.CleanMessage(message)}
	if is {
		c.Status = corev1.ConditionTrue
	}
	return c
}
