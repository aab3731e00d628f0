package task

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
)

// pause freezes the runtime and the services, and scales the other workloads in the hold's scope to zero. Workloads that the Task needs
// are scaled up instead. It returns a message about what it is waiting for until all workloads have scaled.
func (e *external) pause(ctx context.Context, all workloads) (string, error) {
	if e.want.Hold == nil {
		return "", e.resume(ctx)
	}
	if !e.copiesFurtherVolume() || e.restoresWithHooks() {
		e.needed = all.neededBy(e.want.Hold.Up)
	}
	for _, w := range all.where(e.savesOnShutdown) { // The servers that depend on this service are already running.
		e.needed = slices.DeleteFunc(e.needed, func(ref string) bool { return ref == w.ref() })
	}
	if lose := all.where(func(w workload) bool { return w.losesVolumes() && e.mayStop(w) && (!e.up(w) || w.replicas == 0) }); len(lose) > 0 {
		e.end(v1alpha1.ReasonCannotRun, lose[0].ref()+" would lose its volumes at zero replicas: set its persistentVolumeClaimRetentionPolicy.whenScaled to Retain")
		return "", nil
	}
	if waits, err := e.awaitsGate(ctx); waits || err != nil {
		return "blocking requests to the environment's URLs", err
	}
	if err := e.suspendCronJobs(ctx, true); err != nil {
		return "", err
	}
	if waiting, err := e.runHooks(ctx, all, false); waiting != "" || err != nil {
		return waiting, err
	}
	if err := e.checkSaves(ctx, all); err != nil || e.seen.Ended != nil {
		return pausing, err
	}
	if decided, err := e.freeze(ctx, all); !decided || err != nil {
		return pausing, err
	}
	still := v1alpha1.RuntimeStopped
	if e.seen.Frozen() {
		still = v1alpha1.RuntimeFrozen
	}
	all, err := e.stoppable(ctx, all.where(e.scaled))
	if err != nil || e.seen.Ended != nil {
		return pausing, err
	}
	if released, err := e.reclaimCPU(ctx, all); !released || err != nil {
		return pausing, err
	}
	if changed, err := e.scale(ctx, all); changed || err != nil {
		return pausing, err
	}
	if waiting, err := e.runHooks(ctx, all, true); waiting != "" || err != nil {
		return waiting, err
	}
	if e.want.Step != nil && e.seen.Step != nil && e.want.Step.ID == e.seen.Step.ID && (e.seen.Still == still || e.want.Step.Limit == nil) {
		return "", nil // The step has started. A database need not stay ready while it is restored.
	}
	running, err := e.runningPods(ctx)
	for _, w := range all {
		switch {
		case w.settled(running), e.up(w) && !e.needs(w, running):
		case e.up(w):
			e.seen.Unserved = e.unserved(w, running)
			return "waiting for " + w.ref() + " to be ready", err
		default:
			return "waiting for " + w.ref() + " to stop", err
		}
	}
	if err == nil {
		e.seen.Still = still
	}
	return "", err
}

// needs reports whether the step must wait for a server workload that stays up during the pause. The step does not wait for other servers,
// which may never become ready because their database is down or has not been restored yet.
func (e *external) needs(server workload, running []corev1.Pod) bool {
	if e.want.Step == nil || e.want.Step.Store == nil {
		return true
	}
	switch s := find(e.seen.Inventory.Stores, *e.want.Step.Store); {
	case s == nil || s.Host == "":
		return false
	case s.Workload == server.ref():
		return true
	default: // A data store without a volume may keep its data in any other server.
		return s.Capacity == 0 && !server.failing(running) && e.overduePod(server, running) == nil
	}
}

func (e *external) up(w workload) bool {
	return slices.Contains(e.want.Hold.Up, w.ref()) || slices.Contains(e.needed, w.ref())
}

// savesOnShutdown reports whether a workload's files are complete only after it has stopped.
func (e *external) savesOnShutdown(w workload) bool {
	return slices.Contains(e.want.Hold.Stop, w.service())
}

// copiesFurtherVolume reports whether the step reads or replaces a volume other than the home volume. Such a step needs no database server.
// The services that the servers depend on must then stay stopped, because they may use that volume.
func (e *external) copiesFurtherVolume() bool {
	further := func(step *v1alpha1.Step) bool {
		if step == nil || step.Store == nil {
			return false
		}
		s := find(e.seen.Inventory.Stores, *step.Store)
		return s != nil && s.VolumeClaim != "" && s.VolumeClaim != names.HomeClaim(e.want.Identity.Tenant)
	}
	unfinished := func(step v1alpha1.Step) bool {
		seen := e.seen.StepOf(step.ID)
		return further(&step) && (seen == nil || !seen.Exited)
	}
	return further(e.want.Step) || e.restoresTogether() && slices.ContainsFunc(e.want.Beside, unfinished)
}

// restoresTogether reports whether the Task has steps that restore volumes concurrently. These steps stay in the spec after they have
// finished.
func (e *external) restoresTogether() bool { return len(e.want.Expected) > 0 && len(e.want.Beside) > 0 }

// neededBy returns the workloads that the given workloads wait for when they start.
func (all workloads) neededBy(refs []string) (needed []string) {
	for _, w := range all.where(func(w workload) bool {
		return componentOf(w) == names.RuntimeContainer && slices.Contains(refs, w.ref())
	}) {
		for name := range strings.FieldsSeq(w.GetAnnotations()[names.AnnotationNeeds]) {
			needed = append(needed, w.kind+"/"+name)
		}
	}
	return needed
}

func (e *external) scale(ctx context.Context, all workloads) (changed bool, _ error) {
	for _, w := range all {
		if err := e.startInFull(ctx, w); err != nil {
			return false, err
		}
		before, paused := w.beforePause()
		var want int32
		if e.up(w) {
			want = max(1, cmp.Or(w.replicas, before))
		}
		if w.replicas == want {
			continue
		}
		if paused && want == 0 && before > 0 { // If the workload had no replicas before the pause, this Task scaled it up.
			e.end(v1alpha1.ReasonInterrupted, "something scaled "+w.ref()+" up during the pause")
			return true, nil
		}
		undo := new(strconv.Itoa(int(before)))
		if want == before && want > 0 { // Remove the annotation: nothing is left to undo, and the Task may stop the workload again.
			undo = nil
		}
		if err := e.set(ctx, w.Object, "replicas", want, undo); err != nil {
			return false, err
		}
		changed = true
	}
	return changed, nil
}

func (w workload) failing(running []corev1.Pod) bool {
	return slices.ContainsFunc(running, func(p corev1.Pod) bool { return w.owns(p) && broken(p) })
}

// broken reports whether a pod is failing rather than just slow to start. The pause then ends without waiting for the pod, so that the
// pod's Release can report the failure.
func broken(pod corev1.Pod) bool {
	v := podstate.Judge(&pod)
	return v.State == podstate.NotPulled || v.State == podstate.Unprepared || v.Exhausted() || v.Container.RestartCount > 2
}

// beforePause returns the replicas that the workload has when it is not paused.
func (w workload) beforePause() (replicas int32, paused bool) {
	n, err := strconv.ParseInt(w.GetAnnotations()[names.AnnotationBeforeHold], 10, 32)
	if err != nil || n < 0 {
		return w.replicas, false
	}
	return int32(n), true
}

func (e *external) suspendCronJobs(ctx context.Context, suspend bool) error {
	l := &batchv1.CronJobList{}
	err := e.list(ctx, l)
	for _, c := range l.Items {
		switch {
		case suspend && !ptr.Deref(c.Spec.Suspend, false):
			err = errors.Join(err, e.set(ctx, &c, "suspend", true, new("false")))
		case !suspend && c.Annotations[names.AnnotationBeforeHold] != "":
			err = errors.Join(err, e.set(ctx, &c, "suspend", false, nil))
		}
	}
	return err
}

// set patches a spec field, together with the annotation that records the field's value from before the pause. It uses one request, so that
// a crash cannot separate the two changes.
func (e *external) set(ctx context.Context, obj client.Object, field string, value any, before *string) error {
	patch, err := json.Marshal(map[string]any{
		"metadata": map[string]any{"annotations": map[string]*string{names.AnnotationBeforeHold: before}},
		"spec":     map[string]any{field: value},
	})
	if err == nil {
		err = e.deployer.Patch(ctx, obj, client.RawPatch(types.MergePatchType, patch))
	}
	return errors.Wrapf(err, "cannot set %s of %s", field, ensure.Describe(obj))
}
