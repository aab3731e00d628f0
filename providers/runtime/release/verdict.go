package release

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	helm "helm.sh/helm/v3/pkg/release"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/kit"
)

// An act is the next operation on a release.
type act int

const (
	nothing act = iota
	deploy
	rollback
	supersede
)

// An observation holds all inputs of a verdict.
type observation struct {
	parameters v1alpha1.ReleaseParameters
	// from lists the versions of the referenced Secrets and ConfigMaps.
	from []string
	// status is the Release's status before this reconcile.
	status v1alpha1.ReleaseObservation
	// made is when the Release became installable.
	made time.Time
	// usable is whether there is a namespace to deploy into.
	usable bool
	// starting is how long no verdict is needed, since new pods are starting.
	starting time.Duration
	// foreign is set if somebody else owns the Helm release.
	foreign error
	history history
	last    *operation
	// rollout is nil unless Helm's last revision is deployed.
	rollout *rollout
	// rollbackAfter is how long a rollout may fail before it is rolled back.
	rollbackAfter time.Duration
	now           time.Time
}

// A verdict is a release's state and the next action.
type verdict struct {
	act       act
	uninstall bool
	// to is the revision to roll back to.
	to int64

	state   v1alpha1.ReleaseState
	reason  xpv2.ConditionReason
	message string
	// failed is the digest of a request that was rolled back and is not retried.
	failed string
	// served is true if the last revision has rolled out.
	served bool
	// again is the requeue delay. Zero means the poll interval.
	again time.Duration
	// quiet keeps a short-lived verdict out of the status.
	quiet bool
}

// Progress stays out of a Release's status for these times, because each change costs about twenty requests on its way to the claim.
// Failures are reported at once.
const (
	// quietNew is for a new Release, whose claim says meanwhile that it is being installed.
	quietNew = time.Minute
	// quiet is for a rollout.
	quiet = 4 * time.Second
)

// want is the digest of the request.
func (s observation) want() string { return digest(s.parameters, s.from...) }

// judge computes the verdict. It is a pure function of the observation.
func (s observation) judge() verdict {
	v := s.judgeState()
	if v.served && v.act == nothing && len(s.history.stale()) > 0 {
		v.act = supersede
	}
	progress := v.reason == steading.ReasonRollingOut || v.reason == steading.ReasonWaitingForBoundary
	if left := s.made.Add(quietNew).Sub(s.now); s.status.State == "" && left > 0 && progress {
		v.quiet, v.again = true, cmp.Or(v.again, left)
	}
	return v
}

// judgeState computes the state and action, before judge decides whether to report them.
func (s observation) judgeState() verdict {
	want, last := s.want(), s.history.last()
	switch {
	case s.last != nil && s.last.running:
		return s.running()
	case !s.usable:
		return verdict{state: v1alpha1.ReleaseDeploying, reason: steading.ReasonWaitingForBoundary,
			message: fmt.Sprintf("namespace %s does not stand yet", s.parameters.Namespace)}
	case s.foreign != nil:
		return verdict{state: v1alpha1.ReleaseFailed, reason: steading.ReasonForeignRelease, message: s.foreign.Error()}
	case s.last.failed(deploying, want) && (last == nil || last.request != want || last.pending() || s.last.transient() || s.back() == nil):
		return s.deployAgain()
	case last == nil, last.status == helm.StatusUninstalling, last.status == helm.StatusUninstalled:
		return s.deployNow()
	case last.failed == want && !s.askedAgain(*last):
		return s.rolledBack(*last)
	case last.pending(), last.request != want:
		return s.deployNow()
	case last.status == helm.StatusFailed:
		if good := s.back(); good != nil {
			return s.rollbackNow(*good, steading.ReasonDeployFailed, s.whyFailed())
		}
		return s.deployNow()
	case s.rollout == nil:
		return verdict{state: v1alpha1.ReleaseRollingOut, reason: steading.ReasonRollingOut}
	default:
		return s.rollingOut(*last)
	}
}

// running describes the operation in flight. A retry or rollback keeps the earlier failure's message.
func (s observation) running() verdict {
	v := verdict{state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRollingOut, failed: s.status.FailedRequest}
	switch {
	case s.last.kind == rollingBack:
		v.reason, v.message = steading.ReasonRolledBack, s.status.Message
	case s.last.attempts > 1 && s.status.Reason != "":
		v.state, v.reason, v.message = s.status.State, xpv2.ConditionReason(s.status.Reason), s.status.Message
	case s.last.hook.reason != "":
		v.reason, v.message = s.last.hook.reason, kit.CleanMessage(s.last.hook.message)
	default:
		v.message = s.deployMessage()
	}
	return v
}

func (s observation) deployMessage() string {
	if s.status.Deployed == nil {
		return "installing version " + versionOf(s.parameters)
	}
	return "upgrading to version " + versionOf(s.parameters)
}

func (s observation) deployNow() verdict {
	return verdict{act: deploy, state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRollingOut, message: s.deployMessage()}
}

// deployAgain retries a failed deployment after its backoff.
func (s observation) deployAgain() verdict {
	v := s.deployNow()
	v.reason, v.message = steading.ReasonDeployFailed, s.whyFailed()
	switch {
	case errors.As(s.last.err, new(*valuesError)):
		v.reason = steading.ReasonValuesUnusable
	case s.last.refused():
		v.reason = steading.ReasonChartRefused
	}
	serving := s.status.Deployed != nil && s.status.Deployed.Power != steading.PowerStopped
	switch {
	case serving && s.last.refused():
		v.state = v1alpha1.ReleaseRolledBack
		v.message += fmt.Sprintf("; version %s goes on serving", s.status.Deployed.Version)
	case !serving && (s.last.refused() || s.last.attempts >= 3 || errors.As(s.last.err, new(*hookError))):
		v.state = v1alpha1.ReleaseFailed
	}
	return v.after(s.last.retry(s.now))
}

// after postpones the verdict's action if wait is positive.
func (v verdict) after(wait time.Duration) verdict {
	if wait > 0 {
		v.act, v.again = nothing, wait
	}
	return v
}

func (s observation) whyFailed() string {
	if s.last == nil || s.last.err == nil {
		return "Helm was interrupted or failed"
	}
	return advised(kit.CleanMessage(immutable.ReplaceAllString(s.last.err.Error(), "$1")))
}

// immutable matches the struct dump in the API server's "field is immutable" error.
var immutable = regexp.MustCompile(`Invalid value: [\w.&]*\{.*?\}: (field is immutable)`)

// before returns the deployment to roll back to: the current one or, for a start, the last one that ran.
func (s observation) before() *v1alpha1.Deployed {
	serves, ran := s.status.Deployed, s.status.Ran
	if ran == nil || s.parameters.Power == steading.PowerStopped {
		return serves
	}
	if r := s.history.good(ran); r == nil || r.power != ran.Power || r.request == s.want() {
		return serves // There is no earlier run, or it had the same request and would fail again.
	}
	return ran
}

// back returns the revision to roll back to. If it is nil, the request is retried instead.
func (s observation) back() *record {
	before := s.before()
	if before != nil && before.Power == steading.PowerStopped {
		return nil
	}
	return s.history.good(before)
}

// askedAgain reports whether a rolled-back request was repeated after a different one. It gets another attempt, because the cause may
// have been fixed.
func (s observation) askedAgain(last record) bool {
	return last.status == helm.StatusDeployed && s.status.State != "" && s.status.FailedRequest != s.want()
}

func (s observation) rollbackNow(to record, reason xpv2.ConditionReason, why string) verdict {
	return s.rollbackAgain(verdict{
		act: rollback, to: to.revision, failed: s.want(),
		state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRolledBack,
		message: s.rollbackMessage(fmt.Sprintf("%s: %s", reason, why)),
	})
}

// rollbackFailed separates the original failure from the rollback's in a message.
const rollbackFailed = "; the rollback failed, and is tried again: "

// rollbackAgain adds the backoff and error of a failed rollback to v, keeping the original failure's message.
func (s observation) rollbackAgain(v verdict) verdict {
	if !s.last.failed(rollingBack, v.failed) {
		return v
	}
	if said := s.reportedFailure(); said != "" {
		v.message = said
	}
	v.message += rollbackFailed + s.whyFailed()
	return v.after(s.last.retry(s.now))
}

// reportedFailure returns the request's original failure message from the status, or "".
func (s observation) reportedFailure() string {
	if s.status.FailedRequest != s.want() {
		return ""
	}
	said, _, _ := strings.Cut(s.status.Message, rollbackFailed)
	return said
}

func (s observation) rollbackMessage(why string) string {
	to := "the version before"
	if d := s.before(); d != nil {
		to = "version " + d.Version
	}
	change := "version, size or state"
	if s.parameters.Component != nil {
		change = "version, values or state"
	} else if s.parameters.Workspace != nil {
		change = "runtime, repository, " + change
	}
	return fmt.Sprintf("version %s failed and was rolled back to %s: %s. Change %s to try again", versionOf(s.parameters), to, why, change)
}

// rolledBack returns the verdict for a request that failed and was rolled back.
func (s observation) rolledBack(last record) verdict {
	want := s.want()
	v := verdict{state: v1alpha1.ReleaseRolledBack, reason: steading.ReasonRolledBack, failed: want, message: s.reportedFailure()}
	if v.message == "" {
		v.message = s.rollbackMessage("see the events")
	}
	undone := last.status == helm.StatusFailed || last.pending()
	if undone || (s.rollout != nil && s.rollout.missing) {
		// The rollback's own record outlasts the one that it restored. Prefer the original if the rollback is unfinished, because
		// gather may have added objects.
		v.act, v.to = rollback, last.revision
		if good := s.back(); undone && good != nil && good.request == last.request {
			v.to = good.revision
		}
		return s.rollbackAgain(v)
	}
	v.served = s.rollout != nil && s.rollout.done
	return v
}

// since returns when the last revision began to roll out: by this process's clock if it deployed the revision, otherwise by the
// cluster's.
func (s observation) since(last record) time.Time {
	if s.last != nil && s.last.kind == deploying && s.last.request == last.request {
		return s.last.ended
	}
	return last.created
}

// rollingOut returns the verdict after Helm has applied the request, based on the workloads.
func (s observation) rollingOut(last record) verdict {
	r := *s.rollout
	if r.done {
		return verdict{state: v1alpha1.ReleaseDeployed, served: true}
	}
	v := verdict{state: v1alpha1.ReleaseRollingOut, reason: r.reason, message: r.message, again: r.settled}
	if r.missing {
		if s.last.failed(deploying, s.want()) {
			return s.deployAgain()
		}
		v.act = deploy
		return v
	}
	if left := s.since(last).Add(quiet).Sub(s.now); r.reason == steading.ReasonRollingOut && (s.status.State == v1alpha1.ReleaseDeploying || s.status.State == "") && left > 0 {
		v.quiet, v.again = true, left
	}
	if !r.failing {
		return v
	}
	v.state = v1alpha1.ReleaseFailed
	good := s.back()
	if good == nil || last.serves(s.status.Deployed) {
		return v
	}
	if left := max(s.since(last).Sub(s.now), r.scheduled.Sub(s.now)) + s.rollbackAfter; left > 0 {
		v.again = left
		return v
	}
	return s.rollbackNow(*good, r.reason, r.message)
}
