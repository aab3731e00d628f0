package task

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/freeze"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/kit"
)

const (
	// thawAfter is how long the runtime stays frozen without word from this provider, and renewEvery how often it gets that.
	thawAfter, renewEvery = time.Minute, 15 * time.Second
	// A step that begins before the hold is polled more often, and most often while the runtime is frozen for it.
	livePoll, frozenPoll = time.Second, 50 * time.Millisecond
	briefFreeze          = 10 * time.Second
)

// frozen reports whether the runtime's processes may be frozen.
func (e *external) frozen() bool { return e.seen.Freeze != nil && e.seen.Freeze.Pod != "" }

func (e *external) isRuntime(w workload) bool {
	return w.volumeOf(names.HomeClaim(e.want.Identity.Tenant)) != "" && componentOf(w) == names.RuntimeContainer && !w.isService()
}

// pollEvery is the time until the next look at the step.
func (e *external) pollEvery() time.Duration {
	step := e.want.Step
	switch {
	case step == nil || step.Limit == nil:
		return poll
	case e.frozen() && len(e.want.Beside) > 0 && e.seen.PausedAt != nil && e.now.Sub(e.seen.PausedAt.Time) > briefFreeze:
		return livePoll // The runtime waits for a whole dump.
	case e.frozen() && step.Store != nil && step.Store.Component == names.RuntimeContainer:
		return frozenPoll
	default:
		return livePoll
	}
}

// freeze keeps the runtime frozen as the hold asks, and reports whether that is decided. A runtime that is not frozen is scaled to zero.
func (e *external) freeze(ctx context.Context, all workloads) (decided bool, _ error) {
	f := e.seen.Freeze
	switch {
	case e.want.Hold.Freeze == "":
		_, err := e.thaw(ctx)
		return true, err
	case f == nil:
		running, err := e.runningPods(ctx)
		if err != nil {
			return false, err
		}
		e.seen.Freeze = e.planFreeze(all, running)
		e.RequeueNow()
		return false, nil
	case f.Pod == "" || f.RenewedAt != nil && e.now.Sub(f.RenewedAt.Time) < renewEvery:
		return true, nil
	}
	report, err := e.ask(ctx, freeze.Command(string(e.task.UID), thawAfter, e.want.Hold.Freeze == v1alpha1.FreezeAll))
	switch {
	case report.Held:
		f.RenewedAt = new(metav1.NewTime(e.now))
	case f.RenewedAt == nil:
		// The runtime is stopped now, which also ends a freeze whose answer was lost.
		f.Pod, f.Refused = "", "its agent cannot freeze it"
		if report.Running != "" {
			f.Refused = kit.CleanMessage(fmt.Sprintf("%.100s cannot be frozen, and other stores have to show the same moment", report.Running))
		}
	case err != nil && e.now.Sub(f.RenewedAt.Time) < thawAfter:
		return false, err
	default:
		e.end(v1alpha1.ReasonInterrupted, lapsed)
	}
	return e.seen.Ended == nil, nil
}

const lapsed = "the runtime did not stay frozen"

// planFreeze names the pod to freeze, or says why there is none.
func (e *external) planFreeze(all workloads, running []corev1.Pod) *v1alpha1.FreezeObservation {
	var own []corev1.Pod
	for _, w := range all.where(e.isRuntime) {
		own = append(own, slices.DeleteFunc(slices.Clone(running), func(p corev1.Pod) bool { return !w.owns(p) })...)
	}
	if len(own) != 1 || own[0].Status.Phase != corev1.PodRunning || own[0].DeletionTimestamp != nil {
		return &v1alpha1.FreezeObservation{Refused: "it is starting or stopping"}
	}
	pod, main := own[0].Spec, own[0].Spec.Containers[0]
	switch {
	case !slices.ContainsFunc(main.VolumeMounts, func(m corev1.VolumeMount) bool { return m.MountPath == path.Dir(agent.Program) }):
		return &v1alpha1.FreezeObservation{Refused: "it has no agent, which comes with spec.runtime"}
	case main.LivenessProbe != nil && (len(main.Command) > 0 || ptr.Deref(pod.ShareProcessNamespace, false)):
		return &v1alpha1.FreezeObservation{Refused: "its liveness probe would fail while it is frozen"}
	case len(pod.Containers) > 1 && e.want.Hold.Freeze == v1alpha1.FreezeAll:
		return &v1alpha1.FreezeObservation{Refused: "docker cannot be frozen, and other stores have to show the same moment"}
	default:
		return &v1alpha1.FreezeObservation{Pod: own[0].Name}
	}
}

// thaw ends the freeze, and reports whether it has held until now.
func (e *external) thaw(ctx context.Context) (held bool, _ error) {
	if !e.frozen() {
		return true, nil
	}
	f := e.seen.Freeze
	report, err := e.ask(ctx, freeze.ThawCommand(string(e.task.UID)))
	if since := cmp.Or(f.RenewedAt, e.seen.PausedAt); err != nil && since != nil && e.now.Sub(since.Time) < thawAfter+renewEvery {
		running, listing := e.runningPods(ctx)
		if listing != nil || slices.ContainsFunc(running, func(p corev1.Pod) bool { return p.Name == f.Pod }) {
			return false, errors.Wrap(err, "cannot thaw the runtime, which thaws by itself within a minute")
		}
	}
	f.Pod, f.Milliseconds, e.seen.Still = "", max(report.Milliseconds, 0), ""
	return report.Held, nil
}

func (e *external) ask(ctx context.Context, command []string) (report freeze.Report, _ error) {
	out, err := e.exec(ctx, e.boundary.Namespace, e.seen.Freeze.Pod, names.RuntimeContainer, command)
	if err == nil {
		err = json.Unmarshal(out, &report)
	}
	if err != nil {
		return freeze.Report{}, err
	}
	return report, nil
}

// resume lifts a hold that the Task no longer asks for, while its step goes on.
func (e *external) resume(ctx context.Context) error {
	held, err := e.thaw(ctx)
	if err == nil && !held {
		e.end(v1alpha1.ReasonInterrupted, lapsed)
	}
	if err != nil || !held {
		return err
	}
	back, err := e.lift(ctx)
	if back && err == nil {
		e.seen.PausedAt = nil
	}
	return err
}

// shared reports whether a pod beside the volume's one user can read it.
func (in contents) shared(c corev1.PersistentVolumeClaim) bool {
	users := in.workloads.where(func(w workload) bool { return w.volumeOf(c.Name) != "" })
	// A service cannot be frozen, so a home that one uses is copied at rest.
	return len(users) == 1 && !users[0].isService() && users[0].replicas == 1 && users[0].ready == 1 && !users[0].ofFurtherReplica(c.Name) &&
		!slices.Contains(c.Spec.AccessModes, corev1.ReadWriteOncePod)
}
