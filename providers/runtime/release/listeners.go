package release

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/podselect"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
)

const (
	// soonestListenerCheck is the shortest interval between two checks of a container. The interval grows with the time since the first
	// check, so that a container that never listens costs few requests.
	soonestListenerCheck = 200 * time.Millisecond
	// listenerTimeout limits all checks of one reconcile. A slower check would save little of the delay.
	listenerTimeout = 2 * time.Second
)

// A listenerCheck holds the result of the checks of one run of a container.
type listenerCheck struct {
	first, due time.Time
	listens    bool
	failed     bool
}

// listenerChecks holds the checks of each Release that is settling in memory, as a map from container ID to [listenerCheck].
type listenerChecks struct{ sync.Map }

// observeListeners sets s.listening during the first rollout of a revision. No command waits for a pod that is replaced later.
func (e *external) observeListeners(ctx context.Context, mg *v1alpha1.Release, s *observation) {
	if s.state() != stateApplied || s.history.Last().Serves(s.status.Deployed) {
		e.listeners.Delete(keyOf(mg))
		return
	}
	s.listening, s.listenAfter = e.checkListeners(ctx, mg, s.rollout)
	if !s.listening || s.rollout.Settling.Runtime == nil {
		return
	}
	// Commands return at this step, and print the notes about the runtime.
	seen, ready := mg.Status.AtProvider.Workspace, &rollout.Progress{Pod: s.rollout.Settling.Runtime, Facts: &s.rollout.Settling.Facts}
	seen.NotCheckedOut = notCheckedOut(ready.Pod)
	s.inspectAfter = e.inspectRuntime(ctx, mg, ready, seen)
}

// checkListeners reports whether a rollout waits only for containers that already listen, which is the step that package settling
// describes. If a container may listen later, it also returns the delay until the next check.
func (e *external) checkListeners(ctx context.Context, mg *v1alpha1.Release, r *rollout.Progress) (listening bool, again time.Duration) {
	p := mg.Spec.ForProvider
	if r.Settling == nil || p.Workspace == nil || p.Docker { // The ports of docker's containers would count as the runtime's.
		e.listeners.Delete(keyOf(mg))
		return false, 0
	}
	stored, _ := e.listeners.LoadOrStore(keyOf(mg), map[string]listenerCheck{})
	checks, _ := stored.(map[string]listenerCheck)
	// The context is canceled instead of timing out, so that one slow node does not trip the whole cluster's breaker.
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer time.AfterFunc(listenerTimeout, cancel).Stop()
	for _, pod := range r.Settling.Pods {
		container, ports := mainContainerOf(&pod, p.Workspace.Containers())
		id, now := podselect.Status(&pod, container).ContainerID, e.o.Clock.Now()
		c := checks[id]
		if id == "" || c.failed { // A simulated container has no ID.
			return false, 0
		}
		if !c.listens && !now.Before(c.due) {
			listens, err := e.listens(ctx, &pod, container, ports)
			first := cmp.Or(c.first, now)
			c = listenerCheck{first: first, due: now.Add(max(soonestListenerCheck, now.Sub(first)/2)), listens: listens, failed: err != nil}
			checks[id] = c
		}
		if !c.listens {
			return false, c.due.Sub(now)
		}
	}
	return true, 0
}

// mainContainerOf returns the name of the container that runs a pod's command, and the ports that the Environment declares for it.
func mainContainerOf(pod *corev1.Pod, all []steading.Container) (name string, ports []int32) {
	service := pod.Labels[names.LabelService]
	if i := slices.IndexFunc(all, func(c steading.Container) bool { return rollout.ServiceOf(c) == service }); i >= 0 {
		ports = all[i].Ports
	}
	if service == "" {
		return names.RuntimeContainer, ports
	}
	return names.ServiceContainer, ports
}

// listens reports whether a container listens on all its declared ports, or on any port if it declares none. Loopback addresses do not
// count, because Steading's own sidecar listens there.
func (e *external) listens(ctx context.Context, pod *corev1.Pod, container string, declared []int32) (bool, error) {
	out, err := e.cluster.Exec(ctx, pod.Namespace, pod.Name, container, agent.InspectCommand())
	if err != nil {
		return false, err
	}
	var found agent.Inspection
	if err := json.Unmarshal(out, &found); err != nil {
		return false, err
	}
	isClosed := func(port int32) bool { return !slices.Contains(found.Open, port) }
	return len(found.Open) > 0 && !slices.ContainsFunc(declared, isClosed), nil
}
