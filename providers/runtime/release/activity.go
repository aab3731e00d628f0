package release

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent/activity"
	"github.com/steading-dev/steading/agent/probe"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

var signsOfUse = [...]steading.SignOfUse{steading.SignSessions, steading.SignConnections, steading.SignCPU, steading.SignJobs}

// sightings holds the time at which each of signsOfUse was last seen.
type sightings [len(signsOfUse)]time.Time

func (s *sightings) note(use activity.Use, now time.Time) {
	for i, seen := range []bool{use.Sessions, use.Connections, use.CPU, use.Jobs} {
		if seen {
			s[i] = now
		}
	}
}

// within returns the signs of use that were seen in the last period. A sign stays in the result for as long as it prevents an idle stop, so
// the status seldom changes.
func (s *sightings) within(period time.Duration, now time.Time) []steading.SignOfUse {
	var signs []steading.SignOfUse
	for i, at := range s {
		if now.Sub(at) < period {
			signs = append(signs, signsOfUse[i])
		}
	}
	return signs
}

// checkOf describes the activity that a readiness check causes in the container.
func checkOf(ready *steading.ReadyCheck) activity.Check {
	if ready == nil {
		return activity.Check{}
	}
	return activity.Check{Period: probe.Period, Command: len(ready.Command) > 0}
}

func runtimeCheck(w *v1alpha1.Workspace) *steading.ReadyCheck {
	if w == nil || w.Runtime == nil {
		return nil
	}
	return w.Runtime.Ready
}

// foreignSidecar returns a message that activity cannot be measured if the pod has an injected container, such as a service mesh's proxy.
// Otherwise it returns "". It reads the pod's status, because cached pods have no spec.
func foreignSidecar(pod *corev1.Pod) string {
	for _, c := range slices.Concat(pod.Status.ContainerStatuses, pod.Status.InitContainerStatuses) {
		if !slices.Contains([]string{names.RuntimeContainer, names.ServiceContainer, names.LinkContainer}, c.Name) && c.State.Running != nil {
			return fmt.Sprintf("activity cannot be distinguished from the traffic of the sidecar %s; use working hours, or disable sidecar injection for this namespace", c.Name)
		}
	}
	return ""
}
