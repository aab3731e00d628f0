package task

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/duration"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/class"
	"github.com/steading-dev/steading/providers/internal/egresspod"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/podsecurity"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
	"github.com/steading-dev/steading/providers/runtime/trustbundle"
)

// maxReport is the maximum size of a termination message.
const maxReport = 4096

// logsWithin is how long a container may run before its logs are expected to be available.
const logsWithin = 2 * time.Second

// These are the status messages of a step that has not finished.
const starting, started = "starting a pod", "running"

// A stepJob holds one step of the Task, and the observed state of the step's Job.
type stepJob struct {
	*external
	step  *v1alpha1.Step
	state *v1alpha1.StepObservation
	// nodePatience is how long the step's pod may wait for a node. It is set when the Job is created.
	nodePatience time.Duration
}

// runStep replaces the previous step's Job with the Job of the requested step, and tracks the new Job.
func (e *external) runStep(ctx context.Context, all workloads) (string, error) {
	step := e.want.Step
	switch {
	case step == nil:
		return "", nil
	case e.seen.Step == nil || e.seen.Step.ID != step.ID:
		stopped, err := e.removeStep(ctx, e.seen.Step)
		if stopped && err == nil {
			e.seen.Step = &v1alpha1.StepObservation{ID: step.ID}
			e.RequeueNow()
		}
		return starting, err
	default:
		return stepJob{external: e, step: step, state: e.seen.Step}.run(ctx, all)
	}
}

// runConcurrentSteps tracks the steps that run concurrently with the Task's main step. Their Jobs remain until the Task ends.
func (e *external) runConcurrentSteps(ctx context.Context, all workloads) (waiting string, _ error) {
	for i, step := range e.want.Beside {
		state := e.seen.StepOf(step.ID)
		if state == nil {
			e.seen.Beside = cmp.Or(e.seen.Beside, &v1alpha1.BesideObservation{})
			e.seen.Beside.Steps = append(e.seen.Beside.Steps, v1alpha1.StepObservation{ID: step.ID})
			e.RequeueNow()
			waiting = starting
			continue
		}
		says, err := stepJob{external: e, step: &e.want.Beside[i], state: state}.run(ctx, all)
		if err != nil {
			return "", err
		}
		waiting = combineMessages(waiting, says)
	}
	return waiting, nil
}

// runSteps advances all steps. The returned message explains why a step's pod is not starting, or else reports that one is running.
func (e *external) runSteps(ctx context.Context, all workloads) (string, error) {
	waiting, err := e.runStep(ctx, all)
	if err != nil {
		return "", err
	}
	beside, err := e.runConcurrentSteps(ctx, all)
	return combineMessages(waiting, beside), err
}

func combineMessages(waiting, other string) string {
	if waiting == started {
		return cmp.Or(other, waiting)
	}
	return cmp.Or(waiting, other)
}

// run creates the step's Job, or tracks the existing one.
func (e stepJob) run(ctx context.Context, all workloads) (string, error) {
	if e.state.Exited {
		return "", nil
	}
	job, found, err := ensure.Find(ctx, e.deployer, &batchv1.Job{ObjectMeta: e.stepMeta()})
	if err != nil {
		return "", err
	}
	if !found {
		return e.start(ctx, all)
	}
	if err := e.reviseOrder(ctx); err != nil {
		return "", err
	}
	l := &corev1.PodList{}
	if err := e.deployer.List(ctx, l, client.MatchingLabels{batchv1.ControllerUidLabel: string(job.UID)}); err != nil {
		return "", errors.Wrap(err, "cannot list the step's pods")
	}
	switch {
	// After a short step, the pod can still be Pending, because the kubelet reports the final phase only when the pod has terminated.
	case len(l.Items) > 0 && (l.Items[0].Status.Phase != corev1.PodPending || hasExited(podsecurity.WithoutInjected(l.Items[0], job.Spec.Template.Spec))):
		return e.follow(ctx, l.Items[0], job.Spec.Template.Spec), nil
	case job.Status.Failed+job.Status.Succeeded > 0 || slices.ContainsFunc(job.Status.Conditions, func(c batchv1.JobCondition) bool { return c.Type == batchv1.JobFailed }):
		e.end(v1alpha1.ReasonInterrupted, "the step's pod was deleted")
		return "", nil
	}
	why := e.whyPending(ctx, job, l.Items)
	if podsecurity.RejectedByOpenShift(why) {
		e.end(v1alpha1.ReasonCannotRun, podsecurity.ExplainOpenShift(why))
		return "", nil
	}
	if len(l.Items) == 0 && why != "" && borrowedCPU(job.Spec.Template.Spec) > 0 {
		return starting, e.retryWithOwnCPU(ctx, job)
	}
	if len(l.Items) == 0 {
		e.pollForRejection()
	}
	overdue, err := e.overdue(ctx, job, l.Items, all)
	if overdue != "" {
		e.end(v1alpha1.ReasonCannotRun, "the step's pod "+overdue+": "+cmp.Or(why, "see the events of namespace "+job.Namespace))
	}
	return cmp.Or(why, starting), err
}

// overdue returns a message if a pending pod has exceeded a timeout, or "". The start timeout begins when the pod is scheduled.
func (e stepJob) overdue(ctx context.Context, job *batchv1.Job, made []corev1.Pod, all workloads) (string, error) {
	since, hasNoNode := job.CreationTimestamp.Time, false
	for _, pod := range made {
		for _, c := range pod.Status.Conditions {
			if c.Type == corev1.PodScheduled && c.Status == corev1.ConditionTrue && c.LastTransitionTime.After(since) {
				since = c.LastTransitionTime.Time
			}
			hasNoNode = hasNoNode || c.Reason == corev1.PodReasonUnschedulable
		}
	}
	switch waited := e.now.Sub(since); {
	case waited <= podStartTimeout:
		return "", nil
	case !hasNoNode:
		return "did not start within five minutes", nil
	default:
		config, err := framework.ConfigOf[v1alpha1.ProviderConfigSpec](ctx, e.system, e.task)
		if most := e.schedulingTimeout(config, all); err == nil && waited > most {
			return "was not scheduled within " + duration.HumanDuration(most), nil
		}
		return "", err
	}
}

// schedulingTimeout returns how long the step's pod may wait for a node. Normally that is the same timeout as for a deployment, because an
// autoscaler may be adding a node. The timeout is shorter if the Task has paused running workloads, because users are then waiting.
func (e stepJob) schedulingTimeout(config v1alpha1.ProviderConfigSpec, all workloads) time.Duration {
	ran := func(w workload) bool { replicas, _ := w.beforePause(); return replicas > 0 }
	if e.want.Hold != nil && slices.ContainsFunc(all, ran) {
		return podStartTimeout
	}
	return max(podStartTimeout, cmp.Or(config.SchedulingPatience.Duration(), podsecurity.NodeTimeout))
}

// stepMeta returns the metadata of the step's objects. It omits Steading's managed-by label, which the deployer may not set.
func (e stepJob) stepMeta() metav1.ObjectMeta {
	l := framework.Labels(e.want.Identity)
	delete(l, names.LabelManagedBy)
	l[names.LabelStep] = e.state.ID
	return metav1.ObjectMeta{Namespace: e.boundary.Namespace, Name: names.Step(e.want.Identity.Tenant, e.state.ID), Labels: l}
}

// start starts the step once it can reach the stores.
func (e stepJob) start(ctx context.Context, all workloads) (string, error) {
	var access storeAccess
	var err error
	if e.boundary.Network != nil && e.boundary.Network.Isolated {
		access, err = e.accessToStores()
	}
	switch {
	case err != nil:
		return "", errors.Wrap(err, "cannot start the step")
	case access.pending && e.proxy.Reason == string(steading.ReasonEgressProxyDown):
		e.end(v1alpha1.ReasonCannotRun, e.proxy.Message)
		return "", nil
	case access.pending:
		e.RequeueAfter(time.Second)
		return "waiting for the egress proxy", nil
	default:
		return starting, e.startStep(ctx, all, access)
	}
}

// startStep copies the step's order, which is the Secret with the instructions for the unit binary, into the environment's namespace. It
// then creates the step's Job.
func (e stepJob) startStep(ctx context.Context, all workloads, access storeAccess) error {
	order := &corev1.Secret{}
	if err := e.system.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: names.Order(e.task.Name, e.step.ID)}, order); err != nil {
		return errors.Wrap(err, "cannot read the Secret with the step's instructions")
	}
	if e.awaitsQuota(ctx, order) {
		e.RequeueAfter(min(e.Delay(), quotaPoll))
		return nil
	}
	config, err := framework.ConfigOf[v1alpha1.ProviderConfigSpec](ctx, e.system, e.task)
	if err != nil {
		return err
	}
	e.nodePatience = e.schedulingTimeout(config, all)
	placed, err := e.placed(ctx, all)
	if err != nil {
		return err
	}
	job, err := e.job(placed, cmp.Or(e.want.UnitImage, names.UnitImage(config.RuntimeChart.Repository, config.RuntimeChart.Version)))
	if err != nil {
		return err
	}
	if err := class.Pod(e.boundary.Class, &job.Spec.Template.Spec); err != nil {
		return errors.Wrap(err, "cannot start the step")
	}
	outside, pod := trustbundle.For(config, e.want.Identity.Tenant, e.want.Context), &job.Spec.Template.Spec
	if e.boundary.Network.GetEgress() != nil {
		// Keep the proxy's CA in the bundle, which the step shares with the environment's pods.
		outside.Proxy = ""
		if outside.CABundle != "" {
			outside = trustbundle.Restricted(outside, &v1alpha1.PodEgress{CA: e.proxy.CA})
		}
		pod.HostAliases = access.aliases
		image := names.AgentImage(config.AgentImage, config.RuntimeChart.Repository, config.RuntimeChart.Version)
		egresspod.Settings{Nameserver: e.proxy.Address, Namespace: e.boundary.Namespace, CheckImage: image}.AddTo(pod)
	}
	outside.AddTo(pod, &pod.Containers[0])
	if err := trustbundle.Provide(ctx, e.deployer, e.boundary.Namespace, outside); err != nil {
		return err
	}
	copied := &corev1.Secret{ObjectMeta: e.stepMeta(), Data: map[string][]byte{names.OrderKey: order.Data[names.OrderKey]}}
	err = e.deployer.Create(ctx, copied)
	switch {
	case err == nil:
		e.borrowCPU(ctx, pod, all)
	case kerrors.IsAlreadyExists(err): // Borrow no CPU: the cluster may have rejected an earlier pod of this step.
		err = e.deployer.Get(ctx, client.ObjectKeyFromObject(copied), copied)
	}
	if err == nil && len(access.rules) > 0 {
		err = client.IgnoreAlreadyExists(e.provider.Create(ctx, access.policy(e.step.ID, copied)))
	}
	if err == nil {
		err = e.deployer.Create(ctx, job)
	}
	return errors.Wrap(err, "cannot start the step")
}

// reviseOrder updates the environment's copy of the step's order Secret to the latest revision. The kubelet propagates the change to the
// running pod.
func (e stepJob) reviseOrder(ctx context.Context) error {
	step, order := e.step, &corev1.Secret{}
	if step.Revision == e.state.Revision {
		return nil
	}
	err := e.system.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: names.RevisedOrder(e.task.Name, step.ID, step.Revision)}, order)
	if err == nil {
		copied := &corev1.Secret{ObjectMeta: e.stepMeta()}
		patch := client.MergeFrom(copied.DeepCopy())
		copied.Data = map[string][]byte{names.OrderKey: order.Data[names.OrderKey]}
		err = e.deployer.Patch(ctx, copied, patch)
	}
	if err == nil {
		e.state.Revision = step.Revision
	}
	return errors.Wrap(err, "cannot update the step's URLs")
}

// follow records the latest report of a step's pod that has started. The step counts as finished when its own container exits, not when the
// pod terminates. The pod takes another second or two to terminate, and never terminates if the cluster has injected a container.
func (e stepJob) follow(ctx context.Context, pod corev1.Pod, template corev1.PodSpec) (waiting string) {
	note := func(report string) {
		e.state.Report = strings.ToValidUTF8(report[:min(len(report), maxReport)], "")
	}
	pod = podsecurity.WithoutInjected(pod, template)
	if !hasExited(pod) && !ended(pod) {
		options := &corev1.PodLogOptions{Container: template.Containers[0].Name, TailLines: new(int64(1)), LimitBytes: new(int64(maxReport))}
		// Tolerate an error: without logs there is no progress to show, but the result still arrives in the termination message.
		line, err := e.logs.CoreV1().Pods(pod.Namespace).GetLogs(pod.Name, options).DoRaw(ctx)
		if err == nil && len(line) > 0 {
			note(string(line))
		}
		e.state.Silent = err != nil && e.state.Report == "" && slices.ContainsFunc(pod.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool {
			return c.State.Running != nil && e.now.Sub(c.State.Running.StartedAt.Time) > logsWithin
		})
		return started
	}
	why := cmp.Or(pod.Status.Message, string(pod.Status.Phase))
	for _, c := range pod.Status.ContainerStatuses {
		switch t := c.State.Terminated; {
		case t == nil:
		case strings.HasPrefix(t.Message, "{") && !meta.WasDeleted(&pod):
			note(t.Message)
			e.state.Exited = true
			return ""
		case meta.WasDeleted(&pod):
			why = "the pod was deleted"
		default:
			why = fmt.Sprintf("%s, exit code %d %s", t.Reason, t.ExitCode, t.Message)
		}
	}
	e.end(v1alpha1.ReasonInterrupted, "the step's pod terminated without a result: "+why)
	return ""
}

func hasExited(pod corev1.Pod) bool {
	return slices.ContainsFunc(pod.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool { return c.State.Terminated != nil })
}

// whyPending returns the reason why a Job's pod is not starting, or "" if it is unknown.
func (e *external) whyPending(ctx context.Context, job *batchv1.Job, made []corev1.Pod) string {
	for _, pod := range made {
		if name := podsecurity.HeldUpBy(pod, job.Spec.Template.Spec); name != "" {
			return "waiting for container " + name + ", which the cluster adds to the pod"
		}
		if why := e.volumeProblem(ctx, pod); why != "" {
			return why
		}
		switch v := podstate.Judge(&pod); {
		case v.State == podstate.Unscheduled:
			return "the pod cannot be scheduled: " + v.Detail
		case v.Failing(), v.State == podstate.Retrying:
			return v.Message()
		}
	}
	events := &corev1.EventList{}
	refusals := client.MatchingFields{"involvedObject.uid": string(job.UID), "reason": "FailedCreate"}
	if len(made) > 0 || e.deployer.List(ctx, events, refusals) != nil || len(events.Items) == 0 {
		return ""
	}
	return events.Items[len(events.Items)-1].Message
}

// volumeProblem returns why a pending pod does not get its volumes, or "" if that is unknown.
func (e *external) volumeProblem(ctx context.Context, pod corev1.Pod) string {
	claims := &corev1.PersistentVolumeClaimList{}
	if len(claimsOf(pod.Spec)) == 0 || e.now.Sub(pod.CreationTimestamp.Time) < rollout.VolumesQuiet || e.list(ctx, claims) != nil {
		return ""
	}
	why, err := rollout.VolumeProblem(pod, claims.Items, e.now, func(of types.UID) ([]corev1.Event, error) {
		events := &corev1.EventList{}
		err := e.deployer.List(ctx, events, client.MatchingFields{"involvedObject.uid": string(of)})
		return events.Items, err
	})
	if err != nil {
		return ""
	}
	return why
}

// removeSteps deletes the Jobs and order Secrets of all steps, and reports whether their pods have stopped.
func (e *external) removeSteps(ctx context.Context) (stopped bool, _ error) {
	stopped = true
	for _, state := range e.seen.Steps() {
		one, err := e.removeStep(ctx, state)
		if err != nil {
			return false, err
		}
		stopped = stopped && one
	}
	return stopped, nil
}

// removeStep deletes a step's Job and order Secret, and reports whether its pod has stopped.
func (e *external) removeStep(ctx context.Context, state *v1alpha1.StepObservation) (stopped bool, _ error) {
	if state == nil {
		return true, nil
	}
	named := stepJob{external: e, state: state}.stepMeta()
	for _, obj := range []client.Object{&batchv1.Job{ObjectMeta: named}, &corev1.Secret{ObjectMeta: named}} {
		if err := e.deployer.Delete(ctx, obj, client.PropagationPolicy(metav1.DeletePropagationBackground)); client.IgnoreNotFound(err) != nil {
			return false, errors.Wrapf(err, "cannot delete %s", ensure.Describe(obj))
		}
	}
	running, err := e.runningPods(ctx)
	return !slices.ContainsFunc(running, func(p corev1.Pod) bool { return p.Labels[names.LabelStep] == state.ID }), err
}
