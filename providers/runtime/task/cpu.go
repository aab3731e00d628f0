package task

import (
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	amounts "k8s.io/component-helpers/resource"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/precedence"
)

// The quota is raised by [Limits] for each step. In addition, a step borrows the part of the environment's own CPU that no pod uses, because
// the unit binary compresses and decompresses on several cores. All amounts in this file are in millicores.

// maxStepCPU is the highest CPU limit of a step's pod. Each CPU needs about 4 MiB of buffers, so the memory limit stays the same.
const maxStepCPU = 4000

// quotaTimeout is how long concurrent steps wait for the quota to be raised, and quotaPoll is how often they check it.
const quotaTimeout, quotaPoll = 2 * time.Second, 100 * time.Millisecond

// awaitsQuota reports whether the Boundary has yet to raise the quota for steps that were just ordered. A pod that is created earlier may be
// rejected, and the Job controller retries only after a backoff.
func (e *external) awaitsQuota(ctx context.Context, order *corev1.Secret) bool {
	if len(e.want.Beside) == 0 || e.now.Sub(order.CreationTimestamp.Time) > quotaTimeout {
		return false
	}
	own, quota := Limits(), &corev1.ResourceQuota{}
	err := e.deployer.Get(ctx, client.ObjectKey{Namespace: e.boundary.Namespace, Name: names.Quota}, quota)
	hard := quota.Status.Hard[corev1.ResourceLimitsCPU]
	return err == nil && hard.MilliValue() < e.boundary.Caps.CPU.MilliValue()+int64(len(e.want.Steps()))*own.Cpu().MilliValue()
}

// borrowCPU raises the CPU limit of a step's pod by the step's share of the unused CPU.
func (e stepJob) borrowCPU(ctx context.Context, pod *corev1.PodSpec, all workloads) {
	if e.capacityOf(e.step) == 0 || !e.mayBorrow(all) {
		return
	}
	unused, lent, err := e.unusedCPU(ctx, all)
	if err != nil { // The step also works with its own CPU.
		return
	}
	limits := pod.Containers[0].Resources.Limits
	own := limits.Cpu().MilliValue()
	if more := min(int64(float64(unused)*e.share()), unused-lent, maxStepCPU-own); more > 0 {
		limits[corev1.ResourceCPU] = *resource.NewMilliQuantity(own+more, resource.DecimalSI)
		e.pollForRejection()
	}
}

// mayBorrow reports whether the borrowed CPU would be released before a workload needs it.
func (e *external) mayBorrow(all workloads) bool {
	switch {
	case e.hasSidecars: // A pod with an injected sidecar keeps its quota after the step has finished.
		return false
	case !e.isBackup(): // Without a hold, a restore neither blocks deployments nor yields to them.
		return e.want.Hold != nil
	case !e.want.Prepared: // The step copies nothing, and its pod would still hold the CPU when the first copy starts.
		return false
	default: // A backup of a running environment starts or resumes workloads while its steps are running.
		return e.seen.Inventory.Power == steading.PowerStopped || !slices.ContainsFunc(all, func(w workload) bool { return w.replicas == 0 })
	}
}

// unusedCPU returns the CPU that the environment's own pods leave unused, and how much of that CPU other steps have borrowed. No CPU counts
// as unused while a workload or a CronJob may create another pod.
func (e *external) unusedCPU(ctx context.Context, all workloads) (unused, lent int64, _ error) {
	running, err := e.runningPods(ctx)
	if err != nil || slices.ContainsFunc(all, func(w workload) bool { return !w.settled(running) }) {
		return 0, 0, err
	}
	jobs, cronJobs := &batchv1.JobList{}, &batchv1.CronJobList{}
	err = e.list(ctx, jobs, cronJobs)
	if err != nil || slices.ContainsFunc(cronJobs.Items, func(c batchv1.CronJob) bool { return !ptr.Deref(c.Spec.Suspend, false) }) {
		return 0, 0, err
	}
	unused = e.boundary.Caps.CPU.MilliValue()
	for _, pod := range running {
		if pod.Labels[names.LabelStep] == "" {
			limits := amounts.PodLimits(&pod, amounts.PodResourcesOptions{})
			unused -= limits.Cpu().MilliValue()
		}
	}
	for _, job := range jobs.Items {
		if job.Status.Succeeded+job.Status.Failed == 0 {
			lent += borrowedCPU(job.Spec.Template.Spec)
		}
	}
	return unused, lent, nil
}

// share returns the step's fraction of the capacity of all unfinished steps. The capacity is the best available estimate of a step's work.
func (e stepJob) share() float64 {
	var total float64
	for _, step := range e.want.Steps() {
		if seen := e.seen.StepOf(step.ID); seen == nil || !seen.Exited {
			total += float64(e.capacityOf(step))
		}
	}
	return float64(e.capacityOf(e.step)) / total
}

// capacityOf returns the size of the volumes of a step's store, or 0.
func (e *external) capacityOf(step *v1alpha1.Step) int64 {
	if step.Store == nil {
		return 0
	}
	return ptr.Deref(find(e.seen.Inventory.Stores, *step.Store), v1alpha1.FoundStore{}).Capacity
}

// borrowedCPU returns how much CPU a step's pod has borrowed. It returns 0 for any other pod.
func borrowedCPU(pod corev1.PodSpec) int64 {
	own := Limits()
	for _, c := range pod.Containers {
		if slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.MountPath == orderDir }) {
			return max(0, c.Resources.Limits.Cpu().MilliValue()-own.Cpu().MilliValue())
		}
	}
	return 0
}

// pollForRejection shortens the poll interval, because a rejected pod causes no event that this controller watches.
func (e *external) pollForRejection() { e.RequeueAfter(min(e.Delay(), livePoll)) }

// retryWithOwnCPU deletes a Job with borrowed CPU whose pod the cluster has rejected, for example because of an operator's LimitRange or a
// new sidecar. The step then starts again without borrowing.
func (e stepJob) retryWithOwnCPU(ctx context.Context, job *batchv1.Job) error {
	e.RequeueNow()
	err := e.deployer.Delete(ctx, job, client.PropagationPolicy(metav1.DeletePropagationBackground))
	return errors.Wrapf(client.IgnoreNotFound(err), "cannot delete %s", ensure.Describe(job))
}

// reclaimCPU reports whether the finished steps have released the CPU that they borrowed, if the hold is about to start a workload. It
// deletes their Jobs, in case the cluster has injected a container that keeps a pod running.
func (e *external) reclaimCPU(ctx context.Context, all workloads) (released bool, _ error) {
	if !slices.ContainsFunc(all, func(w workload) bool { return e.up(w) && w.existing == 0 }) {
		return true, nil
	}
	running, err := e.runningPods(ctx)
	released = true
	for _, pod := range running {
		if state := e.seen.StepOf(pod.Labels[names.LabelStep]); state != nil && state.Exited && borrowedCPU(pod.Spec) > 0 && e.mayExit(pod) {
			released = false
			_, failed := e.removeStep(ctx, state)
			err = errors.Join(err, failed)
		}
	}
	return released, err
}

// blocksDeployment reports whether a deployment has begun before a backup's pause, while a step has CPU that the deployment may need.
func (e *external) blocksDeployment(ctx context.Context, releases []v1alpha1.Release) (bool, error) {
	if e.seen.PausedAt != nil || e.seen.Precedence.Revisions == "" || precedence.Deploying(releases) == "" {
		return false, nil
	}
	running, err := e.runningPods(ctx)
	return slices.ContainsFunc(running, func(p corev1.Pod) bool { return borrowedCPU(p.Spec) > 0 }), err
}
