package task

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

// A hook holds the state of one hook command that the Environment declares, during one reconcile.
type hook struct {
	*external
	state     *v1alpha1.HookObservation
	declared  steading.ComponentHooks
	variables []string
	// workload is the workload in which the hook runs. Its Object is nil if the workload is gone.
	workload workload
	all      workloads
}

// advance moves the hook to its next state if possible, and returns a message about what the Task is waiting for.
func (h hook) advance(ctx context.Context) (string, error) {
	running, err := h.runningPods(ctx)
	if err != nil {
		return "", err
	}
	h.RequeueAfter(livePoll)
	before := h.state.State
	switch before {
	case v1alpha1.HookWaiting:
		h.begin(running)
	case v1alpha1.HookRunning:
		err = h.follow(ctx)
	default:
		err = h.stop(ctx, running)
	}
	if h.state.State != before {
		h.RequeueNow()
	}
	if h.state.State == v1alpha1.HookWaiting {
		return strings.TrimSuffix("waiting to run "+h.state.Describe()+": "+h.state.Message, ": "), err
	}
	return "running " + h.state.Describe(), err
}

// repeatable reports whether the hook is retried until it succeeds. Only afterBackup hooks are retried, because the application or its
// database may still be starting when they run.
func (h hook) repeatable() bool { return h.state.Event == steading.AfterBackup }

func (h hook) overdue() bool { return h.now.Sub(h.state.Since.Time) > podStartTimeout }

// key identifies the command of the current attempt.
func (h hook) key() string { return fmt.Sprint(h.task.UID, h.state.HookReference, h.state.Tries) }

func (h hook) fail(why string) {
	h.state.State = v1alpha1.HookFailed
	h.state.Message = framework.CleanMessage(why)
}

// begin chooses the pod in which the hook runs. The command starts in a later reconcile, once the pod is recorded in the Task's status.
func (h hook) begin(running []corev1.Pod) {
	if h.workload.Object == nil {
		h.fail("the hook's workload no longer exists")
		return
	}
	i := slices.IndexFunc(running, h.fits)
	switch {
	case h.workload.replicas == 0: // Nothing is running that could be in maintenance mode.
		h.state.State = v1alpha1.HookSucceeded
	case i < 0 && (h.state.Event == steading.BeforeBackup || h.overdue()):
		why, _ := h.workload.failure(running, 1)
		h.fail(strings.TrimSuffix(h.workload.ref()+" has no available pod: "+why, ": "))
	case i < 0, h.awaitsOthers(running), h.now.Before(h.state.Since.Add(time.Duration(h.state.Tries) * poll)):
	default:
		h.state.State = v1alpha1.HookRunning
		h.state.Tries++
		h.state.Pod = running[i].Name
		h.state.PodUID = running[i].UID
		h.commands.plan(h.key())
	}
}

// fits reports whether the hook can run in a pod. An app in maintenance mode may not be ready, so only afterRestore waits for readiness.
func (h hook) fits(pod corev1.Pod) bool {
	c, err := h.workload.container(h.declared.Container)
	if err != nil || !h.workload.owns(pod) || pod.DeletionTimestamp != nil {
		return false
	}
	return slices.ContainsFunc(pod.Status.ContainerStatuses, func(s corev1.ContainerStatus) bool {
		return s.Name == c.Name && s.State.Running != nil && (s.Ready || h.state.Event != steading.AfterRestore)
	})
}

// awaitsOthers reports whether an afterRestore hook must wait for a workload that the Task is starting. Such a hook waits because it gets
// only one attempt.
func (h hook) awaitsOthers(running []corev1.Pod) bool {
	return h.state.Event == steading.AfterRestore && !h.overdue() &&
		slices.ContainsFunc(h.all, func(w workload) bool { return h.up(w) && !w.settled(running) && !w.failing(running) })
}

// follow starts the command, and records its result once it finishes.
func (h hook) follow(ctx context.Context) error {
	c := h.commands.planned(h.key())
	if c == nil {
		h.unfinished("provider-runtime was restarted while the hook was running", true)
		return nil
	}
	namespace, pod, run := h.boundary.Namespace, h.state.Pod, h.run
	container, line := h.commandLine()
	ended := c.start(ctx, h.declared.Timeout(), func(ctx context.Context) (clusterclient.Output, error) {
		return run(ctx, namespace, pod, container, line)
	})
	switch {
	case !ended && h.seen.Ended != nil && !h.repeatable():
		c.cancel()
		h.unfinished("the Task has ended", false)
	case !ended:
	case c.err == nil:
		return h.succeed(ctx)
	default:
		h.noteError(ctx, c)
	}
	return nil
}

func (h hook) succeed(ctx context.Context) error {
	if h.state.Event == steading.AfterRestore { // Delete the stored output of an earlier attempt: it may quote data that this attempt removed.
		if err := h.dropLog(ctx); err != nil {
			return err
		}
	}
	h.state.State = v1alpha1.HookSucceeded
	h.state.Message = ""
	return nil
}

// noteError handles a command that has failed, and stores its output unless the hook is retried.
func (h hook) noteError(ctx context.Context, c *command) {
	switch {
	case errors.Is(c.err, errTimeout):
		h.unfinished(fmt.Sprintf("the hook did not finish within %s; raise hooks.timeoutSeconds if it needs longer", h.declared.Timeout()), false)
	case errors.Is(c.err, clusterclient.ErrUnfinished):
		h.unfinished("the connection to the hook's pod was lost", true)
	default:
		h.fail(strings.TrimSuffix(fmt.Sprintf("%v: %.300s", c.err, h.withoutSecrets(ctx, c.output.Complaint)), ": "))
		if h.repeatable() && !h.overdue() {
			h.state.State = v1alpha1.HookWaiting
		}
	}
	if h.state.State != v1alpha1.HookWaiting {
		h.keepLog(ctx, c.output.Tail)
	}
}

// entry returns the hook's container, and the start of a command line that runs as the container's user.
func (h hook) entry() (container string, asUser []string) {
	c, _ := h.workload.container(h.declared.Container) // Ignore the error: if the container is missing, the cluster rejects the command.
	for _, v := range c.Env {
		if v.Name == service.UserVariable && slices.ContainsFunc(c.VolumeMounts, mountsAgent) {
			asUser = []string{agent.Path, service.AsCommand, v.Value}
		}
	}
	return c.Name, asUser
}

// commandLine returns the container, and the command line that runs the hook with its variables.
func (h hook) commandLine() (container string, line []string) {
	container, line = h.entry()
	if !h.repeatable() { // Use env, because Kubernetes exec cannot set variables.
		line = slices.Concat(line, []string{"env", h.mark()}, h.variables)
	}
	return container, append(line, h.declared.Command(h.state.Event)...)
}

// unfinished handles a command whose exit was not observed, and which may therefore still be running. If interrupted is true, the hook is
// not at fault, and the backup or restore is restarted.
func (h hook) unfinished(why string, interrupted bool) {
	h.fail(why)
	switch {
	case !h.repeatable():
		h.state.State = v1alpha1.HookStopping
		if interrupted {
			h.end(v1alpha1.ReasonInterrupted, h.state.Describe()+" was interrupted: "+why)
		}
	case !h.overdue(), interrupted && h.state.Tries < lateTries:
		h.state.State = v1alpha1.HookWaiting
	}
}

// lateTries is the number of attempts up to which an interrupted repeatable hook is retried, no matter how long the provider was down.
const lateTries = 100

// killScript kills each process whose environment contains $0, with its process group. It uses only builtins of the shell, whose read
// skips the null bytes between the variables.
const killScript = `for p in /proc/[0-9]*; do
  while read -r variables || [ -n "$variables" ]; do
    case $variables in *"$0"*) kill -9 "-${p#/proc/}" "${p#/proc/}";; esac
  done <"$p/environ"
done 2>/dev/null; exit 0`

// mark returns the variable that identifies the processes of the Task's hooks.
func (h hook) mark() string { return "STEADING_HOOK_ID=" + string(h.task.UID) }

// stop kills the hook's processes. Kubernetes cannot stop a command, and stopping the pod would erase its data outside volumes.
func (h hook) stop(ctx context.Context, running []corev1.Pod) error {
	if h.workload.Object != nil && slices.ContainsFunc(running, func(p corev1.Pod) bool { return p.UID == h.state.PodUID }) {
		container, asUser := h.entry()
		_, err := h.run(ctx, h.boundary.Namespace, h.state.Pod, container, append(asUser, "sh", "-c", killScript, h.mark()))
		// Retry only for a limited time, because a pod on a dead node never responds.
		if errors.Is(err, clusterclient.ErrUnfinished) && h.now.Sub(h.state.Since.Time) < h.declared.Timeout()+2*podStartTimeout {
			return errors.Wrapf(err, "cannot kill %s", h.state.Describe())
		}
		if err != nil {
			h.fail(fmt.Sprintf("%s. The hook may still be running, because sh could not kill it: %v", h.state.Message, err))
		}
	}
	h.state.State = v1alpha1.HookFailed
	return nil
}
