package runnernode

import (
	"net/http"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
)

// A FaultKind identifies a simulated failure of a pod.
type FaultKind string

const (
	// FaultImagePull keeps the pod pending, because the image of the runner's container cannot be pulled.
	FaultImagePull FaultKind = "image-pull"
	// FaultExits makes the runner exit with code 1 before it has contacted Forgejo.
	FaultExits FaultKind = "exits"
	// FaultDies kills the runner once it has reported that its job is running, which is one report interval after it took the job. A job
	// that has finished by then is still reported.
	FaultDies FaultKind = "dies"
	// FaultIgnoresStop keeps the runner running after its pod is deleted, as on a node that is disconnected from the control plane.
	FaultIgnoresStop FaultKind = "ignores-stop"
)

// A Fault describes a simulated failure, which is assigned to pods when they start.
type Fault struct {
	Kind FaultKind
	// Pods selects the affected pods by label. Nil selects all.
	Pods labels.Selector
	// Times is how often the fault occurs. Zero means until the faults are unset.
	Times int
}

type fault struct {
	Fault
	left int
}

// SetFault sets a fault, starting with the next pod. If several faults match, the one that was set first applies.
func (n *Node) SetFault(f Fault) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.faults = append(n.faults, &fault{Fault: f, left: f.Times})
}

// UnsetFaults removes all faults for the pods that start from now on.
func (n *Node) UnsetFaults() {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.faults = nil
}

// strike returns a pod's fault, if any.
func (n *Node) strike(pod *corev1.Pod) FaultKind {
	n.mu.Lock()
	defer n.mu.Unlock()
	for i, f := range n.faults {
		if f.Pods != nil && !f.Pods.Matches(labels.Set(pod.Labels)) {
			continue
		}
		if f.left--; f.left == 0 {
			n.faults = slices.Delete(n.faults, i, i+1)
		}
		return f.Kind
	}
	return ""
}

// A mortal is a transport to Forgejo that kills the runner after its first report on a task.
type mortal struct {
	http.RoundTripper
	kill func()
}

// RoundTrip sends the request. After a report, it kills the runner.
func (m mortal) RoundTrip(r *http.Request) (*http.Response, error) {
	res, err := m.RoundTripper.RoundTrip(r)
	if err == nil && strings.HasSuffix(r.URL.Path, "/UpdateTask") {
		m.kill()
	}
	return res, err
}
