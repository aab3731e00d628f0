package release

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	helmrelease "helm.sh/helm/v3/pkg/release"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/settling"
	"github.com/steading-dev/steading/providers/internal/class"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
)

// A nextAction is the next operation on a release.
type nextAction int

const (
	noAction nextAction = iota
	deploy
	rollback
	supersede
	// move changes the nodes that a stack may use.
	move
	// backUp creates the backup that precedes a change of a database's image.
	backUp
)

// A decision holds the result of a reconcile: the release's state and the next action.
type decision struct {
	act       nextAction
	uninstall bool
	// to is the revision to roll back to.
	to int64

	state   v1alpha1.ReleaseState
	reason  xpv2.ConditionReason
	message string
	// failed is the digest of a request that was rolled back and is not retried.
	failed string
	// cause is the reason why the failed request was rolled back.
	cause steading.Rollback
	// served is true if the last revision has rolled out.
	served bool
	// again is the requeue delay. Zero means the poll interval.
	again time.Duration
	// quiet suppresses the status update for a short-lived state.
	quiet bool
}

// isSettling reports whether the decision shows the step for which interactive commands wait. It is never suppressed.
func (v decision) isSettling() bool { return v.message == settling.Message }

// Progress updates to a Release's status are suppressed for these durations, because propagating each change to the Environment takes about
// twenty API requests. Failures are reported immediately.
const (
	// quietNew applies to a new Release. Meanwhile, the Environment reports that it is being installed.
	quietNew = time.Minute
	// quiet applies to a rollout.
	quiet = 4 * time.Second
)

// drainPoll is how often a start checks a pod that is exiting, because a pod on a lost node causes no event.
const drainPoll = 10 * time.Second

// evaluate computes the decision. It is a pure function of the observation.
func (s observation) evaluate() decision {
	v := s.forRefresh(s.forVolumes(s.decisionFor(s.state())))
	if v.cause.Reason == "" && v.failed == s.status.FailedRequest {
		v.cause = s.status.Rollback // Retain the cause from the status: only the decision that starts a rollback sets it.
	}
	if v.served && v.act == noAction && len(s.history.Stale()) > 0 {
		v.act = supersede
	}
	progress := v.reason == steading.ReasonRollingOut && !v.isSettling() || v.reason == steading.ReasonWaitingForBoundary
	if left := s.made.Add(quietNew).Sub(s.now); s.status.State == "" && left > 0 && progress {
		v.quiet, v.again = true, cmp.Or(v.again, left)
	}
	return v
}

// decisionFor maps a state to its action and status.
func (s observation) decisionFor(st state) decision {
	switch st {
	case stateBusy:
		return s.running()
	case stateNoNamespace:
		message := fmt.Sprintf("namespace %s is not ready yet", s.parameters.Namespace)
		return decision{state: v1alpha1.ReleaseDeploying, reason: steading.ReasonWaitingForBoundary, message: message}
	case stateForeign:
		return decision{state: v1alpha1.ReleaseFailed, reason: steading.ReasonForeignRelease, message: s.foreign.Error()}
	case stateAbsent, stateInterrupted, stateInstallFailed:
		return s.deployNow()
	case stateOutOfDate:
		return s.deployAfterStop()
	case stateRetrying:
		return s.deployAgain()
	case stateUpgradeFailed:
		return s.rollbackNow(*s.rollbackTarget(), steading.ReasonDeployFailed, s.whyFailed())
	case stateRolledBack:
		return s.rolledBack(*s.history.Last())
	case stateApplied:
		return s.rollingOut(*s.history.Last())
	case stateUnknown:
	}
	return decision{state: v1alpha1.ReleaseRollingOut, reason: steading.ReasonRollingOut}
}

// running returns the decision while a Helm operation is in progress. During a retry or rollback, the decision retains the message of the
// earlier failure, unless a newer request is waiting: that request has not failed.
func (s observation) running() decision {
	v := decision{state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRollingOut, failed: s.status.FailedRequest}
	switch isCurrent := s.operation.request == s.want(); {
	case isCurrent && s.operation.kind == rollingBack:
		v.reason, v.message = steading.ReasonRolledBack, s.status.Message
	case isCurrent && s.operation.attempts > 1 && s.status.Reason != "":
		v.state, v.reason, v.message = s.status.State, xpv2.ConditionReason(s.status.Reason), s.status.Message
	case s.operation.hook.Reason != "":
		v.reason, v.message = s.operation.hook.Reason, framework.CleanMessage(s.operation.hook.Message)
	default:
		v.message = s.deployMessage()
	}
	return v
}

func (s observation) deployMessage() string {
	return s.status.Deployed.StepTo(versionOf(s.parameters), s.parameters.Power)
}

func (s observation) deployNow() decision {
	return decision{act: deploy, state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRollingOut, message: s.deployMessage()}
}

// deployAfterStop deploys once the pods of an earlier stop have exited. A ReplicaSet does not wait for its terminating pods, so an earlier
// start would run two copies of a component on the same volumes. The scheduler prevents that for the runtime and the services, but the quota
// could reject their new pods, which a ReplicaSet retries only after a backoff.
func (s observation) deployAfterStop() decision {
	v := s.deployNow()
	if s.rollout == nil || s.rollout.Draining == nil || s.parameters.Power == steading.PowerStopped {
		return v
	}
	v.message = rollout.PreviousPodMessage(s.rollout.Draining.Labels[names.LabelService])
	return v.after(drainPoll)
}

// deployAgain retries a failed deployment after its backoff.
func (s observation) deployAgain() decision {
	if s.needsBackup() {
		return s.awaitBackup()
	}
	v := s.deployNow()
	v.reason, v.message = steading.ReasonDeployFailed, s.whyFailed()
	switch {
	case errors.As(s.operation.err, new(*valuesError)):
		v.reason = steading.ReasonValuesUnusable
	case s.operation.hasNoRoom():
		v.reason = steading.ReasonQuotaExceeded
	case s.operation.refused():
		v.reason = steading.ReasonChartRefused
	}
	serving := s.status.Deployed != nil && s.status.Deployed.Power != steading.PowerStopped
	switch {
	case serving && s.operation.refused():
		v.state = v1alpha1.ReleaseRolledBack
		v.message += fmt.Sprintf("; version %s is still serving", s.status.Deployed.Version)
	case !serving && (s.operation.refused() || s.operation.attempts >= 3 || errors.As(s.operation.err, new(*helm.HookError))):
		v.state = v1alpha1.ReleaseFailed
	}
	return v.after(s.operation.retry(s.now))
}

// after postpones the decision's action if wait is positive.
func (v decision) after(wait time.Duration) decision {
	if wait > 0 {
		v.act, v.again = noAction, wait
	}
	return v
}

func (s observation) whyFailed() string {
	if s.operation == nil || s.operation.err == nil {
		return "Helm was interrupted or failed"
	}
	return rollout.WithRemedy(framework.CleanMessage(helm.Brief(s.operation.err)))
}

// rollbackDeployment returns the deployment to roll back to. That is normally the current deployment. If the failed change starts a stopped
// environment, it is the last deployment that was running.
func (s observation) rollbackDeployment() *v1alpha1.Deployed {
	serves, ran := s.status.Deployed, s.status.Ran
	if ran == nil || s.parameters.Power == steading.PowerStopped {
		return serves
	}
	if r := s.history.Good(ran); r == nil || r.Power != ran.Power || sameChange(r.Request, s.want()) {
		return serves // There is no earlier running revision, or it had the same request and would fail again.
	}
	return ran
}

// rollbackTarget returns the revision to roll back to. If it returns nil, the failed request is retried instead of rolled back.
func (s observation) rollbackTarget() *helm.Record {
	before := s.rollbackDeployment()
	if before != nil && before.Power == steading.PowerStopped || s.volumes.GetLoss() != "" || s.keptStopped() {
		return nil
	}
	if slices.ContainsFunc(before.GetVolumes(), s.isMissing) {
		return nil // A volume was purged, and the earlier revision would start on an empty one.
	}
	// The cluster would reject the pods of a revision with another class, and the pods of another egress proxy could not resolve names.
	good := s.history.Good(before)
	if good == nil || good.Class != class.Digest(s.parameters.Class) || good.Egress != helm.EgressDigest(s.parameters.Egress) {
		return nil
	}
	return good
}

// askedAgain reports whether a rolled-back request was made again after a different request. The repeated request gets another attempt,
// because the cause of its failure may have been fixed.
func (s observation) askedAgain(last helm.Record) bool {
	return last.Status == helmrelease.StatusDeployed && s.status.State != "" && s.status.FailedRequest != s.want()
}

func (s observation) rollbackNow(to helm.Record, reason xpv2.ConditionReason, why string) decision {
	cause := steading.Rollback{Reason: string(reason), Message: s.withBackupAdvice(why)}
	if s.operation.failed(rollingBack, s.want()) { // Report the original failure, which is more informative than the state after the failed rollback.
		cause = cmp.Or(s.reportedCause(), cause)
	}
	return s.rollbackAgain(decision{
		act: rollback, to: to.Revision, failed: s.want(),
		state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRolledBack,
		message: s.rollbackMessage(s.rollbackDeployment(), cause.Reason+": "+cause.Message), cause: cause,
	})
}

// rollbackAgain adds the backoff and error of a failed rollback to v.
func (s observation) rollbackAgain(v decision) decision {
	if !s.operation.failed(rollingBack, v.failed) {
		return v
	}
	v.message += "; the rollback failed and will be retried: " + s.whyFailed()
	return v.after(s.operation.retry(s.now))
}

// reportedCause returns the failure that the status records for the current request, or the zero value.
func (s observation) reportedCause() steading.Rollback {
	if s.status.FailedRequest != s.want() {
		return steading.Rollback{}
	}
	return s.status.Rollback
}

func (s observation) rollbackMessage(restored *v1alpha1.Deployed, why string) string {
	to := "the previous version"
	if restored != nil {
		to = "version " + restored.Version
	}
	change := "version, size or state"
	switch {
	case s.parameters.Component != nil:
		change = "version, values or state"
	case len(s.parameters.Workspace.GetStack().Services) > 0:
		change = "the services, their Secrets or the size"
		if strings.Contains(why, "must support resize") { // The API server's message for a StorageClass without expansion.
			why += ". For a larger volume, take a backup, and create a new environment with up --data-from"
		}
	case s.parameters.Workspace != nil:
		change = "runtime, repository, " + change
	}
	if restored != nil && restored.Version == versionOf(s.parameters) {
		return fmt.Sprintf("the change failed and was rolled back: %s. Change %s to try again", why, change)
	}
	return fmt.Sprintf("version %s failed and was rolled back to %s: %s. Change %s to try again", versionOf(s.parameters), to, why, change)
}

// rolledBack returns the decision for a request that failed and was rolled back.
func (s observation) rolledBack(last helm.Record) decision {
	want := s.want()
	v := decision{state: v1alpha1.ReleaseRolledBack, reason: steading.ReasonRolledBack, failed: want}
	switch cause, restored := s.reportedCause(), rolledBackTo(s.status, last); {
	case cause.Reason != "":
		v.message = s.rollbackMessage(restored, cause.Reason+": "+cause.Message)
	case s.status.FailedRequest == want && s.status.Message != "" && s.operation == nil: // Steading up to v0.3.0 stored only the message.
		v.message = s.status.Message
	default:
		v.message = s.rollbackMessage(restored, "see the events")
	}
	undone := last.Status == helmrelease.StatusFailed || last.Pending()
	if undone || (s.rollout != nil && s.rollout.Missing) {
		// Roll back to the rollback's own revision, because its record outlives the record that it restored. If the rollback is unfinished,
		// prefer the restored revision instead: merging the manifests of failed attempts may have added objects to the rollback's record.
		v.act, v.to = rollback, last.Revision
		if good := s.rollbackTarget(); undone && good != nil && good.Request == last.Request {
			v.to = good.Revision
		}
		return s.rollbackAgain(v)
	}
	v.served = s.rollout != nil && s.rollout.Done
	return s.withQuotaRejection(v, last)
}

// withQuotaRejection fails a rolled-back release whose restored pods the quota rejects. That happens if a stop has freed the room of the
// earlier size.
func (s observation) withQuotaRejection(v decision, last helm.Record) decision {
	if s.rollout == nil || s.rollout.Done || s.reportedCause().Reason == "" {
		return v
	}
	v.again = s.rollout.Recheck
	if s.rollout.Reason != steading.ReasonQuotaExceeded {
		return v
	}
	if left := last.Created.Add(quiet).Sub(s.now); left > 0 { // The rejection may still be that of the failed change.
		v.again = left
		return v
	}
	v.state = v1alpha1.ReleaseFailed
	v.message += ". The restored version cannot start either: " + s.rollout.Message
	return v
}

// since returns when the last revision began to roll out. It uses the provider's clock if this provider process deployed the revision.
// Otherwise it uses the creation time of Helm's record, which comes from the cluster's clock.
func (s observation) since(last helm.Record) time.Time {
	if s.operation != nil && s.operation.kind == deploying && s.operation.request == last.Request {
		return s.operation.ended
	}
	return last.Created
}

// rollingOut returns the decision after Helm has applied the request, based on the workloads.
func (s observation) rollingOut(last helm.Record) decision {
	r := *s.rollout
	if r.Renew {
		v := s.deployNow()
		v.message = "restarting the services that depend on a replaced pod"
		return v
	}
	if r.Done {
		return decision{state: v1alpha1.ReleaseDeployed, served: true}
	}
	v := decision{state: v1alpha1.ReleaseRollingOut, reason: r.Reason, message: r.Message, again: r.Recheck}
	if r.Missing {
		if s.operation.failed(deploying, s.want()) {
			return s.deployAgain()
		}
		v.act = deploy
		return v
	}
	if !r.Failing && s.inCrashLoop() { // Only another crash causes a rollback, because this attempt may succeed.
		return decision{state: v1alpha1.ReleaseFailed, reason: steading.ReasonContainerCrashing, message: s.status.Message, again: r.Recheck}
	}
	if s.listening {
		v.message = settling.Message
		return v
	}
	if left := s.since(last).Add(quiet).Sub(s.now); r.Reason == steading.ReasonRollingOut && (s.status.State == v1alpha1.ReleaseDeploying || s.status.State == "") && left > 0 {
		v.quiet, v.again = true, min(cmp.Or(v.again, left), left)
	}
	if !r.Failing {
		return v
	}
	v.state = v1alpha1.ReleaseFailed
	good := s.rollbackTarget()
	if good == nil || last.Serves(s.status.Deployed) || sameChange(good.Request, s.want()) {
		return v
	}
	left := max(s.since(last).Sub(s.now), r.Scheduled.Sub(s.now)) + s.rollbackAfter
	if delayed := s.parameters.RollbackNotBefore; delayed != nil {
		left = max(left, delayed.Sub(s.now))
	}
	if left > 0 {
		v.again = left
		return v
	}
	return s.rollbackNow(*good, r.Reason, r.Message)
}
