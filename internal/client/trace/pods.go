package trace

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

const maxPods = 20

// reasonNotReady is the reason shown for a pod that is running but not ready.
const reasonNotReady = "NotReady"

// pods adds up to maxPods of the environment's pods to the chain, most urgent first. Each pod becomes a child of the part that deployed it.
func (r *chainBuilder) pods(ctx context.Context, e *steading.Environment) {
	pods, allowed := listIfAllowed[*corev1.Pod](ctx, r, podsIn(e))
	if allowed {
		r.allPods = slices.Clone(pods)
		r.progress(e, pods)
	}
	// Omit a service's healthy pods, since they add nothing to the service's own line.
	pods = slices.DeleteFunc(pods, func(pod *corev1.Pod) bool {
		p := r.podWithStep(pod)
		return r.deployerOf(pod).Kind == KindService && p.State != Broken && p.Message == ""
	})
	slices.SortStableFunc(pods, func(a, b *corev1.Pod) int { return podPart(b).State.Urgency() - podPart(a).State.Urgency() })
	if len(pods) > maxPods {
		r.Notes = append(r.Notes, fmt.Sprintf("%d of %d pods are shown. To list all: kubectl get pods -n %s", maxPods, len(pods), e.Status.Namespace))
		pods = pods[:maxPods]
	}
	for _, pod := range pods {
		parent := r.deployerOf(pod)
		parent.Parts = append(parent.Parts, r.podWithStep(pod))
	}
}

func (r *chainBuilder) podWithStep(pod *corev1.Pod) Part {
	p := podPart(pod)
	switch {
	case p.Message != "":
	case p.isPendingPod():
		p.Message = stepOf(pod, r.Events)
	case p.Reason == reasonNotReady && pod.Labels[names.LabelService] != "":
		p.Message = checkOutput(pod, r.Events)
	}
	return p
}

// checkOutput returns the output of a pod's most recent failed probe, or "".
func checkOutput(pod *corev1.Pod, events []Event) string {
	for _, e := range events {
		if _, answer, ok := strings.Cut(e.Message, "probe failed: "); ok && e.Object == "Pod/"+pod.Name {
			return "probe output: " + brief(answer)
		}
	}
	return ""
}

// brief condenses a ready check's output into one short line. It removes duplicate lines, because a single probe runs the check's command
// many times.
func brief(output string) string {
	const limit = 300
	var words []string
	seen := map[string]bool{}
	for line := range strings.SplitSeq(output, "\n") {
		if !seen[line] {
			words = append(words, strings.Fields(line)...)
		}
		seen[line] = true
	}
	text := []rune(strings.Join(words, " "))
	if len(text) > limit {
		return string(text[:limit]) + "…"
	}
	return string(text)
}

func (p *Part) isPendingPod() bool { return p.Kind == "Pod" && p.Reason == string(corev1.PodPending) }

// stepOf describes the slow step that a pending pod is in, such as pulling an image, or returns "". events must be sorted newest first.
func stepOf(pod *corev1.Pod, events []Event) string {
	for _, c := range pod.Status.InitContainerStatuses {
		if c.Name == names.CloneContainer && c.State.Running != nil {
			return "cloning the repository"
		}
	}
	i := slices.IndexFunc(events, func(e Event) bool {
		return e.Object == "Pod/"+pod.Name && (e.Reason == "Pulling" || e.Reason == "Pulled")
	})
	if i < 0 || events[i].Reason != "Pulling" {
		return ""
	}
	return "pulling image " + strings.Trim(strings.TrimPrefix(events[i].Message, "Pulling image "), `"`)
}

// deployerOf returns the part that deployed a pod, using Helm's conventional instance label. A pod without the label belongs to the claim.
func (r *chainBuilder) deployerOf(pod *corev1.Pod) *Part {
	release := pod.Labels["app.kubernetes.io/instance"]
	if service := r.Root.find(KindService, pod.Labels[names.LabelService]); service != nil {
		return service
	}
	if release == names.Release(r.Tenant) {
		return r.runtimePart()
	}
	component := strings.TrimPrefix(release, names.ComponentRelease(r.Tenant, ""))
	return cmp.Or(r.Root.find("Release", names.Component(r.Tenant, r.Name, component)), r.Root.find(KindComponent, component), &r.Root)
}

// runtimePart returns the part that deploys the runtime and the services.
func (c *Chain) runtimePart() *Part {
	return cmp.Or(c.Root.find("Release", names.Environment(c.Tenant, c.Name)), c.Root.find(KindCondition, string(steading.ConditionDeployed)), &c.Root)
}

func podPart(pod *corev1.Pod) Part {
	p := Part{Kind: "Pod", Namespace: pod.Namespace, Name: pod.Name}
	p.State, p.Reason, p.Message = podState(pod)
	return p
}

func podState(pod *corev1.Pod) (state State, reason, message string) {
	v, phase := podstate.Judge(pod), string(pod.Status.Phase)
	c := v.Container
	if v.Exhausted() { // The container is idle after its last retry, and reports no reason.
		v.Reason = "Error"
	}
	switch v.State {
	case podstate.Terminating:
		return Waiting, "Terminating", ""
	case podstate.Ended:
		if pod.Status.Phase == corev1.PodSucceeded {
			return Off, "Completed", ""
		}
		return Off, cmp.Or(v.Reason, phase), v.Detail
	case podstate.Unscheduled:
		if podstate.AwaitsPreviousPod(pod) {
			return Waiting, phase, "waiting for the previous pod to exit"
		}
		return Waiting, v.Reason, v.Detail
	case podstate.FindsVolumes:
		return Waiting, phase, "mounting the image's volumes"
	case podstate.Unprepared:
		return Waiting, phase, "preparing the volumes again"
	case podstate.Retrying, podstate.NotPulled, podstate.Crashing:
		if endedWithNode(c.State.Terminated) { // The container has not failed. The claim's status says why it does not start again.
			return Waiting, reasonNotReady, containerOf(pod, c) + " ended because " + nodeRestart
		}
		return Broken, v.Reason, containerOf(pod, c) + ": " + cmp.Or(exitOf(cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated)), v.Detail)
	case podstate.Completed:
		return Good, phase, ""
	case podstate.Ready:
		return Good, phase, restartsOf(pod, c)
	case podstate.Starting, podstate.Held:
	}
	if pod.Status.Phase == corev1.PodRunning {
		return Waiting, reasonNotReady, restartsOf(pod, c)
	}
	return Waiting, phase, restartsOf(pod, c)
}

// restartsOf describes why a container was last restarted, or returns "".
func restartsOf(pod *corev1.Pod, c corev1.ContainerStatus) string {
	if c.RestartCount == 0 {
		return ""
	}
	why := cmp.Or(exitOf(c.LastTerminationState.Terminated), "the node no longer reports the reason")
	return fmt.Sprintf("%s, restart %d: %s", containerOf(pod, c), c.RestartCount, why)
}

// containerOf returns a container's display name. For a service it uses the service's name, because all service containers have the same
// name.
func containerOf(pod *corev1.Pod, c corev1.ContainerStatus) string {
	if service := pod.Labels[names.LabelService]; service != "" && c.Name == names.ServiceContainer {
		return "service " + service
	}
	return "container " + c.Name
}

const nodeRestart = "the node or its container runtime has restarted"

// endedWithNode reports whether a termination is the one that containerd records for a container that it has not found after a restart.
func endedWithNode(t *corev1.ContainerStateTerminated) bool {
	return t != nil && t.Reason == "Unknown" && t.ExitCode == 255
}

func exitOf(t *corev1.ContainerStateTerminated) string {
	switch {
	case t == nil:
		return ""
	case endedWithNode(t):
		return nodeRestart
	}
	why := t.Message
	if why == "" && t.Reason != "Error" { // "Error" is the kubelet's generic reason for a nonzero exit code.
		why = t.Reason
	}
	return strings.TrimSuffix(fmt.Sprintf("exit code %d: %s", t.ExitCode, why), ": ")
}
