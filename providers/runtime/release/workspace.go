package release

import (
	"cmp"
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
)

const (
	// restartAfter is how long a runtime has to be unused before changed variables restart it.
	restartAfter = 30 * time.Second
)

// observeWorkspace reads a workspace's settings and the size of its home volume, and samples its activity if needed. It selects the version
// of the settings to deploy, and returns the time until the next sample, or zero.
func (e *external) observeWorkspace(ctx context.Context, mg *v1alpha1.Release, s *observation) (time.Duration, error) {
	p := mg.Spec.ForProvider
	if p.Workspace == nil || !s.usable {
		return 0, nil
	}
	var err error
	if e.settings, err = e.values.settings(ctx, mg); err != nil {
		return 0, err
	}
	s.from = e.settings.version.from()
	seen := &v1alpha1.WorkspaceObservation{Home: e.volumes[names.HomeClaim(p.Identity.Tenant)], Services: servicesSeen(*s), FullStarts: fullStartsSeen(*s)}
	if before := s.status.Workspace; before != nil && p.Workspace.Image() != "" {
		seen.NotKept = before.NotKept // Retain the previous note until the next pod reports.
	}
	mg.Status.AtProvider.Workspace = seen
	e.observeListeners(ctx, mg, s)
	if s.rollout == nil || s.rollout.Pod == nil && len(s.rollout.Running) == 0 {
		e.meters.forget(keyOf(mg))
		return 0, nil
	}
	if s.rollout.Pod != nil {
		seen.NotCheckedOut = notCheckedOut(s.rollout.Pod)
		s.inspectAfter = e.inspectRuntime(ctx, mg, s.rollout, seen)
	}

	idleAfter, restarts := p.StopAfterIdle.Duration(), e.onlyVariablesChanged(*s)
	every := min(max(idleAfter/3, 5*time.Second), time.Minute)
	switch {
	case restarts:
		every = restartAfter / 3
	case idleAfter == 0:
		e.meters.forget(keyOf(mg))
		return 0, nil
	}
	m := e.measure(ctx, mg, s.rollout, every)
	seen.Unmeasured = m.problem
	if signs := m.seen.within(idleAfter, m.at); len(signs) > 0 {
		seen.KeptAwakeBy = &signs
	}
	if restarts && m.unused < restartAfter {
		seen.VariablesWait, s.from = true, settingsVersion(s.history.Last().Settings).from()
	}
	// Two cases never count as idle. A runtime that is about to be replaced was just changed by a user. A runtime whose volume is being
	// deleted would lose that volume if it stopped.
	last := s.history.Last()
	unused := idleAfter > 0 && m.unused >= idleAfter && (last.Request == s.want() || last.Failed == s.want()) && len(s.volumes.Deleting()) == 0
	seen.SaveFailure = e.saveFailure(ctx, mg, *s, m, unused)
	seen.Idle = unused && seen.SaveFailure == ""
	if m.problem != "" {
		every = time.Minute
	}
	return max(m.at.Add(every).Sub(e.o.Clock.Now()), time.Second), nil
}

// onlyVariablesChanged reports whether the runtime needs a restart only because of new data in Secrets or ConfigMaps, and not because the
// Environment changed.
func (e *external) onlyVariablesChanged(s observation) bool {
	last := s.history.Last()
	deployed := settingsVersion(last.Settings)
	return e.settings.problem == nil && last.Failed != s.want() && deployed.services() == e.settings.version.services() &&
		deployed.variables() != e.settings.version.variables() && last.Request == digest(s.parameters, deployed.from()...)
}

func notCheckedOut(pod *corev1.Pod) string {
	for _, c := range pod.Status.InitContainerStatuses {
		if c.Name == names.CloneContainer && c.State.Terminated != nil {
			return fmt.Sprintf("%.1000s", framework.CleanMessage(c.State.Terminated.Message))
		}
	}
	return ""
}

// forWorkspace prepares a Helm operation on a workspace. It adds the version of the settings to the labels of Helm's record, and prevents
// the volumes from shrinking.
func (e *external) forWorkspace(h *helm.Client, p v1alpha1.ReleaseParameters, labels map[string]string, v settingsVersion) {
	if p.Workspace != nil {
		h.KeepSizes(e.volumes)
		labels[helm.LabelSettings] = cmp.Or(string(v), helm.Unset)
	}
}

// servicesSeen returns the services' status. While a Helm operation runs, it returns the previous status, unless the Environment no longer
// has services.
func servicesSeen(s observation) *[]steading.ServiceStatus {
	switch before := s.status.Workspace; {
	case len(s.parameters.Workspace.GetStack().Services) == 0:
		return nil
	case s.rollout != nil:
		return new(s.servicesWithCrashes())
	case before != nil:
		return before.Services
	default:
		return nil
	}
}

// fullStartsSeen returns the containers that need a full start, which is a start with init containers. The result changes only when a
// rollout finishes with running pods, so that it causes no additional status update of the Environment.
func fullStartsSeen(s observation) *[]steading.FullStart {
	switch before := s.status.Workspace; {
	case s.rollout != nil && s.rollout.Done && s.parameters.Power != steading.PowerStopped:
		if len(s.rollout.FullStarts) > 0 {
			return &s.rollout.FullStarts
		}
	case before != nil:
		return before.FullStarts
	}
	return nil
}

// noteSizes records the sizes and UIDs of a workspace's PersistentVolumeClaims.
func (e *external) noteSizes(claims []corev1.PersistentVolumeClaim) {
	e.volumes, e.claims = map[string]*resource.Quantity{}, map[string]types.UID{}
	for _, c := range claims {
		e.volumes[c.Name] = c.Spec.Resources.Requests.Storage()
		e.claims[c.Name] = c.UID
	}
}
