package task

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/agent/freeze"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/datastores"
	"github.com/steading-dev/steading/providers/internal/framework"
)

const (
	// thawAfter is how long a pod stays frozen unless this provider renews the freeze. renewEvery is the renewal interval.
	thawAfter, renewEvery = time.Minute, 15 * time.Second
	// livePoll is the poll interval for a step that begins before the environment is paused. frozenPoll is the shorter interval that
	// applies while pods are frozen for such a step.
	livePoll, frozenPoll = time.Second, 50 * time.Millisecond
	briefFreeze          = 10 * time.Second

	lapsed = "the runtime or a service did not stay frozen"
)

// pollEvery returns the delay until the step is next polled.
func (e *external) pollEvery() time.Duration {
	step := e.want.Step
	switch frozen := e.seen.Frozen(); {
	case step == nil || step.Limit == nil:
		return poll
	case frozen && len(e.want.Beside) > 0 && e.seen.PausedAt != nil && e.now.Sub(e.seen.PausedAt.Time) > briefFreeze:
		return livePoll // Poll less often: the pods stay frozen for the duration of a whole dump.
	case frozen && step.Store != nil && step.Store.Component == names.RuntimeContainer && step.Store.Kind == datastores.Volume:
		return frozenPoll
	default:
		return livePoll
	}
}

// freeze keeps the runtime and the services frozen as the Task's hold (its pause of the environment) requests. It reports whether each of
// them is now either frozen or known not to be freezable. A workload that cannot be frozen is scaled to zero instead, unless it is
// spared.
func (e *external) freeze(ctx context.Context, all workloads) (decided bool, _ error) {
	if e.want.Hold.Freeze == "" {
		_, err := e.thaw(ctx, e.seen.Freezes())
		return true, err
	}
	if err := e.thawNeeded(ctx, all); err != nil {
		return false, err
	}
	if unplanned := all.where(e.awaitsFreeze); len(unplanned) > 0 {
		e.RequeueNow()
		return false, e.planFreezes(ctx, unplanned)
	}
	if err := e.refusePartial(ctx); err != nil {
		return false, err
	}
	due := slices.DeleteFunc(e.seen.Freezes(), func(f *v1alpha1.FreezeObservation) bool {
		return f.Pod == "" || f.RenewedAt != nil && e.now.Sub(f.RenewedAt.Time) < renewEvery
	})
	var err error
	command := func(f *v1alpha1.FreezeObservation) []string {
		return freeze.Command(string(e.task.UID), thawAfter, e.want.Hold.Freeze == v1alpha1.FreezeAll && !f.Spared)
	}
	for _, a := range e.execInPods(ctx, due, command) {
		err = errors.Join(err, e.noteFreeze(a))
	}
	return err == nil && e.seen.Ended == nil, err
}

// thawNeeded thaws the workloads that a restore has frozen, and now needs for a dump, a check or a hook.
func (e *external) thawNeeded(ctx context.Context, all workloads) error {
	var needed []*v1alpha1.FreezeObservation
	for _, w := range all {
		if e.want.Hold.Closed && e.up(w) && w.isRuntimeOrService(e.want.Identity.Tenant) && e.freezeOf(w) != nil {
			needed = append(needed, e.freezeOf(w))
		}
	}
	_, err := e.thaw(ctx, needed)
	return err
}

// refusePartial thaws the stoppable pods in which a process could not be frozen, if the hold requires all processes to be frozen.
func (e *external) refusePartial(ctx context.Context) error {
	if e.want.Hold.Freeze != v1alpha1.FreezeAll {
		return nil
	}
	partial := slices.DeleteFunc(e.seen.Freezes(), func(f *v1alpha1.FreezeObservation) bool { return f.Pod == "" || f.Running == "" || f.Spared })
	for _, f := range partial {
		f.Refused = f.Running + " cannot be frozen, and files in the home volume kept changing"
	}
	_, err := e.thaw(ctx, partial)
	return err
}

// noteFreeze records the in-pod agent's response to the first freeze request, or to a renewal.
func (e *external) noteFreeze(a agentResponse) error {
	f := a.freeze
	switch {
	case a.Held:
		f.RenewedAt = new(metav1.NewTime(e.now))
		f.Running = cmp.Or(f.Running, a.running())
		if f.Spared && f.Running != "" {
			f.Refused = cmp.Or(f.Refused, f.Running+" cannot be frozen"+a.remedy())
		}
	case f.RenewedAt == nil:
		// The first freeze failed, so the workload is stopped instead. Stopping it also ends a freeze that succeeded but whose response was
		// lost. In a spared workload, the timer ends such a freeze.
		f.Pod = ""
		f.Refused = a.refusal()
	case a.err != nil && e.now.Sub(f.RenewedAt.Time) < thawAfter:
		return a.err
	default:
		e.end(v1alpha1.ReasonInterrupted, lapsed)
	}
	return nil
}

// thaw thaws the frozen pods. It reports whether all pods that it thawed stayed frozen until now, even if it fails to thaw others.
func (e *external) thaw(ctx context.Context, freezes []*v1alpha1.FreezeObservation) (lasted bool, err error) {
	lasted = true
	frozen := slices.DeleteFunc(freezes, func(f *v1alpha1.FreezeObservation) bool { return f.Pod == "" })
	command := func(*v1alpha1.FreezeObservation) []string { return freeze.ThawCommand(string(e.task.UID)) }
	for _, a := range e.execInPods(ctx, frozen, command) {
		if a.err != nil && e.mayBeFrozen(ctx, a.freeze) {
			err = errors.Join(err, errors.Wrapf(a.err, "cannot unfreeze pod %s, which unfreezes automatically within a minute", a.freeze.Pod))
			continue
		}
		if a.freeze.Refused != "" && !a.freeze.Spared {
			a.freeze.Refused += a.remedy()
		}
		a.freeze.Pod = ""
		a.freeze.Milliseconds = max(a.Milliseconds, 0)
		e.seen.Still = ""
		lasted = lasted && a.Held
	}
	return lasted, err
}

// mayBeFrozen reports whether a pod is still running and its freeze has not timed out.
func (e *external) mayBeFrozen(ctx context.Context, f *v1alpha1.FreezeObservation) bool {
	if since := cmp.Or(f.RenewedAt, e.seen.PausedAt); since == nil || e.now.Sub(since.Time) >= thawAfter+renewEvery {
		return false
	}
	running, err := e.runningPods(ctx)
	return err != nil || slices.ContainsFunc(running, func(p corev1.Pod) bool { return p.Name == f.Pod })
}

// An agentResponse holds the report of the in-pod agent in one pod. The report is zero after an error.
type agentResponse struct {
	freeze.Report
	freeze *v1alpha1.FreezeObservation
	err    error
}

// running returns the sanitized name of the process that the in-pod agent cannot freeze. The name is untrusted, because the pod's owner
// controls it.
func (a agentResponse) running() string {
	return framework.CleanMessage(fmt.Sprintf("%.100s", a.Running))
}

// refusal returns the reason why the in-pod agent did not freeze its container.
func (a agentResponse) refusal() string {
	switch {
	case a.Running != "":
		return a.running() + notAlone + a.remedy()
	case errors.Is(a.err, context.Canceled):
		return "its agent did not respond in time, possibly because the node is overloaded"
	default:
		return "its agent cannot freeze the container"
	}
}

// remedy returns advice for the owner about a failed freeze, or "".
func (a agentResponse) remedy() string {
	if !a.NoInit {
		return ""
	}
	return ` (to freeze it, set "init: true")`
}

// execInPods runs a command in all pods concurrently, so that the pause does not grow with the number of services.
func (e *external) execInPods(ctx context.Context, freezes []*v1alpha1.FreezeObservation, command func(*v1alpha1.FreezeObservation) []string) []agentResponse {
	answers := make([]agentResponse, len(freezes))
	var asking sync.WaitGroup
	for i, f := range freezes {
		asking.Go(func() {
			container := names.RuntimeContainer
			if f.Service != "" {
				container = names.ServiceContainer
			}
			var report freeze.Report
			out, err := e.exec(ctx, e.boundary.Namespace, f.Pod, container, command(f))
			if err == nil {
				err = json.Unmarshal(out, &report)
			}
			answers[i] = agentResponse{freeze: f, err: err}
			if err == nil {
				answers[i].Report = report
			}
		})
	}
	asking.Wait()
	return answers
}

// resume ends the pause of the environment once the Task no longer requests a hold. The Task's step continues to run.
func (e *external) resume(ctx context.Context) error {
	lasted, err := e.thaw(ctx, e.seen.Freezes())
	if !lasted {
		e.end(v1alpha1.ReasonInterrupted, lapsed)
	}
	if err != nil || !lasted {
		return err
	}
	return e.lift(ctx)
}
