package task

import (
	"cmp"
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/podsecurity"
)

// This file decides whether the runtime and each service are frozen, stopped, or left running. The decision is based on their actual pods,
// because an earlier version of the provider may have created those pods.

const (
	notAlone    = " cannot be frozen, and the backup must be consistent across all volumes and databases"
	betweenPods = "its pod is starting or stopping"
)

// isRuntimeOrService reports whether a workload is the runtime or a service. These workloads mount the home volume, and run on one node.
func (w workload) isRuntimeOrService(tenant string) bool {
	return w.isService() || componentOf(w) == names.RuntimeContainer && w.volumeOf(names.HomeClaim(tenant)) != ""
}

// freezeOf returns the freeze of a workload, or nil.
func (e *external) freezeOf(w workload) *v1alpha1.FreezeObservation {
	for _, f := range e.seen.Freezes() {
		if f.Service == w.service() {
			return f
		}
	}
	return nil
}

// awaitsFreeze reports whether the runtime or a service could modify data that is being backed up, and has no freeze yet. A service without
// a writable volume can modify such data only through a database server or a bucket that is being dumped.
func (e *external) awaitsFreeze(w workload) bool {
	if !w.isRuntimeOrService(e.want.Identity.Tenant) || e.freezeOf(w) != nil || e.up(w) || w.isIdle() || w.isStopped() {
		return false
	}
	if e.want.Hold.Closed { // A restore stops the workloads in its scope. Any other workload may be a client of a restored server.
		return !e.mayStop(w)
	}
	outside := slices.ContainsFunc(e.seen.Inventory.Stores, func(s v1alpha1.FoundStore) bool { return s.Declaration.External() })
	return !w.isService() || w.writesVolume() || len(e.want.Hold.Up) > 0 || outside
}

// mayStop reports whether the hold allows scaling a workload to zero.
func (e *external) mayStop(w workload) bool {
	return (e.want.Hold.MayStop(w.ref()) || e.savesOnShutdown(w)) && !slices.Contains(e.want.Hold.Spare, w.service())
}

// scaled reports whether the hold sets a workload's replicas, instead of freezing the workload or leaving it running.
func (e *external) scaled(w workload) bool {
	switch {
	case !e.mayStop(w): // The plan makes an exception for a workload that is between two pods.
		f := e.freezeOf(w)
		return e.up(w) || w.isRuntimeOrService(e.want.Identity.Tenant) && f != nil && f.Refused == betweenPods && !f.Spared
	case e.want.Hold.Freeze == "", e.want.Hold.Closed:
		return true
	}
	if !w.isRuntimeOrService(e.want.Identity.Tenant) {
		// If the hold does not require all processes to be frozen, it protects only the home volume, so components may keep running too.
		return e.want.Hold.Freeze == v1alpha1.FreezeAll || !e.seen.Frozen()
	}
	if f := e.freezeOf(w); f != nil {
		return f.Pod == ""
	}
	return e.up(w)
}

// isStopped reports whether a service has no pod, and had none before the pause either.
func (w workload) isStopped() bool {
	before, _ := w.beforePause()
	return w.isService() && before == 0 && w.replicas == 0 && w.existing == 0
}

// isIdle reports whether a workload's pod has finished its work and only idles. That applies to a one-off service, and to the pod that
// maintains the git clone.
func (w workload) isIdle() bool {
	containers := w.template.Spec.Containers
	if w.ready == 0 || len(containers) != 1 {
		return false
	}
	c := containers[0]
	line := slices.Concat(c.Command, c.Args)
	if len(c.Command) == 0 && c.Name != names.ServiceContainer && c.Name != names.RuntimeContainer {
		line = slices.Insert(line, 0, agent.Path) // Such a container runs the in-pod agent's image, whose entrypoint is the agent.
	}
	return slices.Equal(line[max(0, len(line)-2):], []string{agent.Path, service.RestCommand})
}

// writesVolume reports whether a service's command can write to a persistent volume.
func (w workload) writesVolume() bool {
	pod := w.template.Spec
	writable := func(m corev1.VolumeMount) bool {
		return !m.ReadOnly && slices.ContainsFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == m.Name && v.PersistentVolumeClaim != nil })
	}
	return slices.ContainsFunc(slices.Concat(pod.InitContainers, pod.Containers), func(c corev1.Container) bool {
		return c.Name == names.ServiceContainer && slices.ContainsFunc(c.VolumeMounts, writable)
	})
}

// planFreezes records for each workload the pod to freeze, or the reason why it is not frozen. The plan is written to the status
// before anything is frozen.
func (e *external) planFreezes(ctx context.Context, due workloads) error {
	running, err := e.runningPods(ctx)
	if err != nil {
		return err
	}
	for _, w := range due {
		f := e.planFreeze(w, slices.DeleteFunc(slices.Clone(running), func(p corev1.Pod) bool { return !w.owns(p) }))
		if !w.isService() {
			e.seen.Freeze = &f
			continue
		}
		e.seen.ServiceFreezes = cmp.Or(e.seen.ServiceFreezes, &[]v1alpha1.FreezeObservation{})
		*e.seen.ServiceFreezes = append(*e.seen.ServiceFreezes, f)
	}
	return nil
}

func (e *external) planFreeze(w workload, own []corev1.Pod) v1alpha1.FreezeObservation {
	f := v1alpha1.FreezeObservation{Service: w.service(), Refused: e.refusal(w, own), Spared: !e.mayStop(w) && !e.stopsBetweenPods(w, own)}
	if f.Refused == "" {
		f.Pod = own[0].Name
		if len(w.template.Spec.Containers) > 1 {
			f.Running = "docker"
		}
	}
	return f
}

// stopsBetweenPods reports whether a backup scales a workload to zero because none of its pods runs its command, except to terminate. That
// discards no files. Otherwise, an old or a new pod could write to a database after the pod's volumes have been copied.
func (e *external) stopsBetweenPods(w workload, own []corev1.Pod) bool {
	isTask := slices.ContainsFunc(w.template.Spec.InitContainers, func(c corev1.Container) bool { return c.Name == names.ServiceContainer })
	if e.want.Hold.Closed || isTask || slices.Contains(e.want.Hold.Spare, w.service()) { // A task's pod is pending while its command runs.
		return false
	}
	return !slices.ContainsFunc(own, func(p corev1.Pod) bool { // A failing pod stays, so that its Release can report the cause.
		return p.DeletionTimestamp == nil && (p.Status.Phase != corev1.PodPending || broken(p))
	})
}

// refusal returns the reason why a workload with these pods cannot be frozen, or "".
func (e *external) refusal(w workload, own []corev1.Pod) string {
	if len(own) != 1 || own[0].Status.Phase != corev1.PodRunning || own[0].DeletionTimestamp != nil {
		return betweenPods
	}
	// Ignore injected containers. They write to none of the environment's volumes, and may be first in the list.
	pod, injected := own[0].Spec, podsecurity.Injected(own[0].Spec, w.template.Spec)
	pod.Containers = slices.DeleteFunc(slices.Clone(pod.Containers), func(c corev1.Container) bool { return slices.Contains(injected, c.Name) })
	if len(pod.Containers) == 0 {
		return betweenPods
	}
	main := pod.Containers[0]
	down := slices.IndexFunc(e.seen.Inventory.Stores, func(s v1alpha1.FoundStore) bool { return s.Workload == w.ref() && s.Declaration.Down })
	switch {
	case e.savesOnShutdown(w):
		return "it is not dumped, and writes its recent keys to disk only when it stops"
	case down >= 0 && e.mayStop(w):
		return "its store " + e.seen.Inventory.Stores[down].Name + " can only be dumped while the workload is stopped"
	case !slices.ContainsFunc(main.VolumeMounts, mountsAgent):
		return "its pod has no agent, which is added when spec.runtime is set"
	case main.LivenessProbe != nil && (len(main.Command) > 0 || ptr.Deref(pod.ShareProcessNamespace, false)):
		return "its liveness probe would fail while the container is frozen"
	case len(pod.Containers) > 1 && e.want.Hold.Freeze == v1alpha1.FreezeAll && e.mayStop(w):
		return "docker" + notAlone
	default:
		return ""
	}
}

func mountsAgent(m corev1.VolumeMount) bool {
	program, folder := agent.Path+"/", m.MountPath+"/"
	return strings.HasPrefix(program, folder)
}

// shared reports whether an additional pod can read a volume while the workloads that use the volume are running. The additional pod has to
// be scheduled on the node of those workloads.
func (in contents) shared(c corev1.PersistentVolumeClaim, users workloads) bool {
	ready := users.where(func(w workload) bool { return w.replicas == 1 && w.ready == 1 && !w.ofFurtherReplica(c.Name) })
	oneNode := len(users) == 1 || len(users.where(func(w workload) bool { return w.isRuntimeOrService(in.tenant) })) == len(users)
	return len(ready) > 0 && oneNode && !slices.Contains(c.Spec.AccessModes, corev1.ReadWriteOncePod)
}
