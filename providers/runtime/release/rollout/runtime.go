package rollout

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
)

// Facts returns the image facts recorded by the runtime's Deployment and its pods.
func (w Workloads) Facts() imageconfig.Facts { return w.FactsOf("") }

// FactsOf is like [Workloads.Facts], for a service.
func (w Workloads) FactsOf(service string) imageconfig.Facts {
	d := w.deploymentOf(service)
	if d == nil {
		return imageconfig.Facts{}
	}
	return imageconfig.Of(d.Annotations).With(w.missingVolumes(service))
}

// missingVolumes returns the image's VOLUMEs that are not mounted, and therefore prevent a service's pod from starting. If service is "",
// it returns those of the runtime.
func (w Workloads) missingVolumes(service string) []string {
	var all []string
	for _, pod := range w.upcomingOf(service) {
		report, _ := imageconfig.ReportOf(&pod)
		all = append(all, report.Missing...)
	}
	return all
}

// unmountedVolumes requests another deployment if a pod has found VOLUMEs that its Deployment does not mount.
func (w Workloads) unmountedVolumes(waiting string, _ time.Time) (Progress, bool) {
	found := false
	for _, d := range w.deployments {
		missing, known := w.missingVolumes(d.Labels[names.LabelService]), imageconfig.Of(d.Annotations)
		if slices.ContainsFunc(missing, func(v string) bool { return !slices.Contains(known.Volumes, v) }) {
			return Progress{Missing: true, Reason: steading.ReasonRollingOut, Message: "mounting the image's volumes " + strings.Join(missing, ", ")}, true
		}
		found = found || len(missing) > 0 // The Deployment already mounts them, so the pod is about to be replaced.
	}
	return Progress{Reason: steading.ReasonRollingOut, Message: waiting}, found
}

// uncheckedRuntime detects a running runtime that has not finished its setup or does not pass its readiness check.
func (w Workloads) uncheckedRuntime(_ string, now time.Time) (Progress, bool) {
	for _, pod := range w.upcoming() {
		i := slices.IndexFunc(pod.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool { return c.Name == names.RuntimeContainer })
		if w.check == nil && w.setup == 0 || i < 0 {
			continue
		}
		c := pod.Status.ContainerStatuses[i]
		if c.Ready || c.State.Running == nil {
			continue
		}
		began, hasBegun := w.began(w.runtime, pod, c.State.Running.StartedAt.Time)
		if !hasBegun {
			continue
		}
		// Delay reporting the wait for the check. Most applications pass it almost immediately, and writing an intermediate status would
		// only delay Ready.
		const moments = 2 * time.Second
		ran, within := now.Sub(began), w.setup
		if w.check != nil {
			within += time.Duration(w.check.WithinSeconds) * time.Second
		}
		switch {
		case ran >= moments && w.check == nil: // No deadline here: the in-pod agent enforces each step's timeout.
			return Progress{Reason: steading.ReasonSettingUp, Message: "running the set-up steps"}, true
		case ran >= moments && ran < within && w.setup > 0:
			message := fmt.Sprintf("waiting for the set-up steps, and then for the ready check (%s)", describe(*w.check))
			return Progress{Reason: steading.ReasonSettingUp, Message: message, Recheck: within - ran}, true
		case ran >= within && w.check != nil:
			return Progress{Failing: true, Reason: steading.ReasonCheckFailing, Message: fmt.Sprintf(
				"the runtime is running, but its ready check does not pass (%s): read its logs, correct spec.runtime.ready, or raise its withinSeconds",
				describe(*w.check))}, true
		case ran >= moments:
			message := fmt.Sprintf("waiting for the ready check (%s)", describe(*w.check))
			return Progress{Reason: steading.ReasonCheckFailing, Message: message, Recheck: within - ran}, true
		default:
			return Progress{Reason: steading.ReasonRollingOut, Message: "the runtime is starting", Recheck: min(moments-ran, moments)}, true
		}
	}
	return Progress{}, false
}

// describe formats a readiness check for a message. It omits a command's arguments, which may be long.
func describe(check steading.ReadyCheck) string {
	switch {
	case len(check.Command) > 0:
		return fmt.Sprintf("command %.100s", check.Command[0])
	case check.Path != "":
		return fmt.Sprintf("GET %s on port %d", check.Path, check.Port)
	default:
		return fmt.Sprintf("port %d", check.Port)
	}
}
