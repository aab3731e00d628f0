package helm

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/utils/ptr"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/podsecurity"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
)

const (
	// hookTimeout is the default for the operator's setting of the same name.
	hookTimeout = 10 * time.Minute
	// deleteHookTimeout limits the total duration of all hooks of an uninstall.
	deleteHookTimeout = time.Minute
)

// A HookWait configures the wait for hooks.
type HookWait struct {
	// Timeout limits a hook's duration. Patience limits how long the hook's pod may be unschedulable. For both fields, zero means the
	// default.
	Timeout, Patience time.Duration
	// Stuck is how long the hook's pod may be rejected, or unable to pull its image. Zero means a minute.
	Stuck time.Duration
	// Progress receives the hook's state and returns false to abort. May be nil.
	Progress func(rollout.Progress) bool
}

// polls yields the elapsed time, frequently at first and then every five seconds. Polling is needed because the deployer's client has a
// request timeout, which rules out watches.
func polls() iter.Seq[time.Duration] {
	return func(yield func(time.Duration) bool) {
		for start := time.Now(); yield(time.Since(start)); {
			time.Sleep(min(100*time.Millisecond+time.Since(start)/4, 5*time.Second))
		}
	}
}

// A hookJob tracks the Job of a hook through the deployer's client.
type hookJob struct {
	HookWait
	cluster         kubernetes.Interface
	namespace, name string
	// pods is the last non-empty list of the Job's pods, newest first.
	pods []corev1.Pod
}

// await waits for the Job to finish. A failed Job is retained for its logs. A Job that times out or is interrupted is deleted.
func (j *hookJob) await(ctx context.Context) error {
	jobs := j.cluster.BatchV1().Jobs(j.namespace)
	timeout, patience := cmp.Or(j.Timeout, hookTimeout), cmp.Or(j.Patience, rollout.DefaultSchedulingTimeout)
	var scheduled, well time.Duration
	r, why := rollout.OfJob(nil, nil, 0, time.Now()), ""
	for waited := range polls() {
		job, err := jobs.Get(ctx, j.name, metav1.GetOptions{})
		if kerrors.IsNotFound(err) {
			return errors.New("the Job was deleted before it finished")
		}
		if err == nil {
			if ended, err := j.outcome(ctx, job); ended {
				return err
			}
			if ended, err := j.outlived(ctx, job); ended {
				return err
			}
			r = j.inspect(ctx, job)
		}
		if r.Reason == steading.ReasonUnschedulable {
			scheduled = min(waited, patience)
		}
		if !r.Failing {
			well = waited
		}
		switch {
		case waited-well > cmp.Or(j.Stuck, time.Minute):
			why = r.Message
		case waited-scheduled > timeout:
			why = fmt.Sprintf("the Job did not finish within %s (the operator's hookTimeout)%s", timeout, j.lastOutput(ctx))
		case j.Progress != nil && !j.Progress(rollout.Progress{Reason: r.Reason, Message: fmt.Sprintf("hook Job %q: %s", j.name, r.Message)}):
			why = "the Job was interrupted"
		default:
			continue
		}
		break
	}
	if err := jobs.Delete(ctx, j.name, metav1.DeleteOptions{PropagationPolicy: new(metav1.DeletePropagationForeground)}); err != nil {
		return errors.Wrapf(err, "%s; cannot delete the Job", why)
	}
	return errors.New(why)
}

// outcome reports whether a Job has finished, and returns an error if it failed. Pods only add detail to that error, so a failure to list
// them is ignored.
func (j *hookJob) outcome(ctx context.Context, job *batchv1.Job) (ended bool, err error) {
	l, err := j.cluster.CoreV1().Pods(j.namespace).List(ctx, metav1.ListOptions{LabelSelector: metav1.FormatLabelSelector(job.Spec.Selector)})
	if err == nil && len(l.Items) > 0 {
		j.pods = l.Items
		slices.SortFunc(j.pods, func(a, b corev1.Pod) int { return b.CreationTimestamp.Compare(a.CreationTimestamp.Time) })
	}
	for _, c := range job.Status.Conditions {
		switch {
		case c.Status != corev1.ConditionTrue:
		case c.Type == batchv1.JobComplete:
			return true, nil
		case c.Type == batchv1.JobFailed:
			return true, errors.New(c.Reason + j.lastOutput(ctx))
		}
	}
	return false, nil
}

// outlived deletes a Job whose own containers have exited, but whose pod keeps running because of an injected container. Kubernetes would
// neither complete nor retry that Job.
func (j *hookJob) outlived(ctx context.Context, job *batchv1.Job) (ended bool, _ error) {
	template := job.Spec.Template.Spec
	if len(j.pods) == 0 || ptr.Deref(job.Spec.Completions, 1) > 1 || !podsecurity.Outlived(j.pods[0], template) {
		return false, nil
	}
	injected := strings.Join(podsecurity.Injected(j.pods[0].Spec, template), ", ")
	j.pods = []corev1.Pod{podsecurity.WithoutInjected(j.pods[0], template)}
	var failure error
	if slices.ContainsFunc(j.pods[0].Status.ContainerStatuses, func(c corev1.ContainerStatus) bool { return c.State.Terminated.ExitCode != 0 }) {
		failure = errors.Errorf("the Job failed, and cannot be retried because of the injected container %s%s", injected, j.lastOutput(ctx))
	}
	err := j.cluster.BatchV1().Jobs(j.namespace).Delete(ctx, j.name, metav1.DeleteOptions{PropagationPolicy: new(metav1.DeletePropagationBackground)})
	return true, cmp.Or(failure, errors.Wrapf(err, "cannot stop the injected container %s", injected))
}

// inspect determines why a Job's pod is not running. Events only add detail, so a failure to list them is ignored.
func (j *hookJob) inspect(ctx context.Context, job *batchv1.Job) rollout.Progress {
	var events []corev1.Event
	if len(j.pods) == 0 {
		events, _ = rollout.ListEvents(ctx, j.cluster, j.namespace, job.UID)
	}
	return rollout.OfJob(j.pods, events, j.Patience, time.Now())
}

// lastOutput returns a message suffix with the output of the newest failed or running container.
func (j *hookJob) lastOutput(ctx context.Context) string {
	for _, pod := range j.pods {
		for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
			switch t := cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated); {
			case t != nil && t.ExitCode != 0:
				words := cmp.Or(rollout.OutOfMemory(pod, c), t.Message, j.logOf(ctx, pod.Name, c.Name))
				return strings.TrimSuffix(fmt.Sprintf(": container %s ended with exit code %d: %s", c.Name, t.ExitCode, words), ": ")
			case c.State.Running != nil:
				return strings.TrimSuffix(fmt.Sprintf(": container %s was running: %s", c.Name, j.logOf(ctx, pod.Name, c.Name)), ": ")
			}
		}
	}
	return ""
}

// logOf returns a container's last log lines. It never truncates a line, because a partial secret could not be redacted.
func (j *hookJob) logOf(ctx context.Context, pod, container string) string {
	const maxRead, maxShown = 16 << 10, 600
	stream, err := j.cluster.CoreV1().Pods(j.namespace).GetLogs(pod, &corev1.PodLogOptions{Container: container, TailLines: new(int64(5))}).Stream(ctx)
	if err != nil {
		return ""
	}
	defer func() { _ = stream.Close() }()
	raw, err := io.ReadAll(io.LimitReader(stream, maxRead))
	if err != nil || len(raw) == maxRead {
		return ""
	}
	lines := strings.TrimSpace(strings.ToValidUTF8(string(raw), ""))
	for len(lines) > maxShown && strings.Contains(lines, "\n") {
		_, lines, _ = strings.Cut(lines, "\n")
	}
	return lines
}
