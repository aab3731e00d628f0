package release

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent/activity"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

var signsOfUse = [...]steading.SignOfUse{steading.SignSessions, steading.SignConnections, steading.SignCPU}

// sightings are when each of signsOfUse was last seen.
type sightings [len(signsOfUse)]time.Time

func (s *sightings) note(use activity.Use, now time.Time) {
	for i, seen := range []bool{use.Sessions, use.Connections, use.CPU} {
		if seen {
			s[i] = now
		}
	}
}

// within returns the signs of the last period. A sign stays for as long as it keeps the runtime awake, so the status seldom changes.
func (s *sightings) within(period time.Duration, now time.Time) []steading.SignOfUse {
	var signs []steading.SignOfUse
	for i, at := range s {
		if now.Sub(at) < period {
			signs = append(signs, signsOfUse[i])
		}
	}
	return signs
}

// checkOf returns the readiness probe of the runtime's container.
func checkOf(pod *corev1.Pod) activity.Check {
	for _, c := range pod.Spec.Containers {
		if p := c.ReadinessProbe; c.Name == names.RuntimeContainer && p != nil {
			return activity.Check{Period: time.Duration(p.PeriodSeconds) * time.Second, Command: p.Exec != nil}
		}
	}
	return activity.Check{}
}

// foreignSidecar explains that a container which something else has added, such as a mesh's proxy, makes use unknown. It is empty
// without one.
func foreignSidecar(pod *corev1.Pod) string {
	for i, c := range slices.Concat(pod.Spec.Containers, pod.Spec.InitContainers) {
		if c.Name != names.RuntimeContainer && (i < len(pod.Spec.Containers) || c.RestartPolicy != nil) {
			return fmt.Sprintf("use cannot be told from the traffic of the sidecar %s; use hours, or turn its injection off for this namespace", c.Name)
		}
	}
	return ""
}
