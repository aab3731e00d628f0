package rollout

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/imagefacts"
)

// Facts returns what the runtime's Deployment and its pods know of the image.
func (w Workloads) Facts() imagefacts.Facts {
	if len(w.deployments) == 0 {
		return imagefacts.Facts{}
	}
	return imagefacts.Of(w.deployments[0].Annotations).With(w.missingVolumes())
}

// missingVolumes returns the VOLUMEs that keep the runtime's pod from starting.
func (w Workloads) missingVolumes() []string {
	var all []string
	for _, pod := range w.upcoming() {
		report, _ := imagefacts.ReportOf(&pod)
		all = append(all, report.Missing...)
	}
	return all
}

// unmountedVolumes asks for another deployment if a pod has found VOLUMEs that the Deployment does not know.
func (w Workloads) unmountedVolumes(waiting string, _ time.Time) (Progress, bool) {
	missing := w.missingVolumes()
	if len(missing) == 0 || len(w.deployments) == 0 {
		return Progress{}, false
	}
	known := imagefacts.Of(w.deployments[0].Annotations)
	if !slices.ContainsFunc(missing, func(v string) bool { return !slices.Contains(known.Volumes, v) }) {
		// The pod is about to be replaced.
		return Progress{Reason: steading.ReasonRollingOut, Message: waiting}, true
	}
	return Progress{Missing: true, Reason: steading.ReasonRollingOut, Message: "mounting the image's volumes " + strings.Join(missing, ", ")}, true
}

// uncheckedRuntime detects a runtime that runs and does not pass its ready check.
func (w Workloads) uncheckedRuntime(_ string, now time.Time) (Progress, bool) {
	for _, pod := range w.upcoming() {
		i := slices.IndexFunc(pod.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool { return c.Name == names.RuntimeContainer })
		if w.check == nil || i < 0 {
			continue
		}
		c := pod.Status.ContainerStatuses[i]
		if c.Ready || c.State.Running == nil {
			continue
		}
		// Most servers pass within moments, and a state in between would only delay Ready.
		const moments = 2 * time.Second
		ran, within := now.Sub(c.State.Running.StartedAt.Time), time.Duration(w.check.WithinSeconds)*time.Second
		switch {
		case ran >= within:
			return Progress{Failing: true, Reason: steading.ReasonCheckFailing, Message: fmt.Sprintf(
				"the runtime runs, but its ready check does not pass (%s): read its logs, correct spec.runtime.ready, or raise its withinSeconds",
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

// describe leaves out a command's arguments, which may be long.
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
