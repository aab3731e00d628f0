// Package boundary composes the Boundary, which is an environment's namespace with its quota, policies and retained volumes.
package boundary

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/observed"
)

// sparePods is how many pods a namespace always allows in addition to those of its services, for the runtime and the components. A service
// may have less CPU than entitles the namespace to a pod, so the quota that follows from the size can be too low for the granted services.
const sparePods = 5

func podsFor(services int) int64 { return int64(services) + sparePods }

// Parts are the parts of the Boundary that other packages compute.
type Parts struct {
	Power       steading.Power
	BehindLogin bool
	Network     *steading.Network
	Proxy       *runtimev1.ProxyParameters
}

// Emit adds the Boundary once a context is granted, and keeps an existing one.
func Emit(e *observed.Environment, parts Parts, out *compose.Output) error {
	g := e.Grant()
	if !e.IsPlaced() || g.Caps == nil {
		return e.Keep(out, observed.ChildBoundary, e.Boundary)
	}
	if e.Boundary == nil && e.Planned() {
		return nil
	}
	t := e.Tenant()
	p := runtimev1.BoundaryParameters{
		Identity:    e.ID,
		Claim:       e.Claim,
		Context:     g.Context,
		Namespace:   e.OwnNamespace(),
		Caps:        *g.Caps,
		Docker:      g.Docker,
		Builder:     g.Builder != nil,
		Class:       g.Class,
		Network:     parts.Network,
		Proxy:       parts.Proxy,
		Purge:       purge(e),
		BehindLogin: parts.BehindLogin,
		Owners:      t.Owners,
	}
	if parts.Power != steading.PowerStopped { // A stopped environment frees its room, since it may stay stopped for a long time.
		keepRoomForRollback(e, &p)
	}
	p.Pods = max(p.Pods, podsFor(len(g.Workspace.GetServices())))
	if p.Pods <= runtimev1.MostPods(p.Caps) {
		p.Pods = 0
	}
	if t.AllowedImagesFor == runtimev1.ImageScopeAllPods {
		p.AllowedImages = t.AllowedImages
	}
	// Reserve the classes' nodes only on the platform's cluster. On a tenant's own cluster, the tenant decides who uses the nodes.
	if g.Class == nil && g.Context == steading.PlatformContext {
		p.Reserved = t.Reserved
	}
	if t.Registry != nil {
		p.PullSecretRef = t.Registry.PullSecretRef
	}
	desired := &runtimev1.Boundary{
		TypeMeta:   observed.TypeMeta(runtimev1.GroupVersion, runtimev1.BoundaryKind),
		ObjectMeta: e.ChildMeta(),
		Spec:       runtimev1.BoundarySpec{ForProvider: p},
	}
	return e.Add(out, observed.ChildBoundary, desired, e.Boundary, true)
}

// Condition returns the condition BoundaryReady.
func Condition(e *observed.Environment, out compose.Output) xpv2.Condition {
	const t = steading.ConditionBoundaryReady
	switch child := out.Children[observed.ChildBoundary]; {
	case child.Ready:
		return compose.True(t, steading.ReasonStands, "")
	case child.Object == nil:
		return compose.False(t, steading.ReasonWaitingForPlacement, "")
	case e.Boundary == nil:
		// Report the reason that the new Boundary will report first, so that the claim's status needs no extra update.
		return compose.False(t, xpv2.ReasonCreating, "")
	default:
		return compose.NotReady(t, e.Boundary)
	}
}

// SetStatus adds the namespace, and the kept and the uncreated volumes, to the status.
func SetStatus(e *observed.Environment, out compose.Output, st *steading.EnvironmentStatus) {
	if _, emitted := out.Children[observed.ChildBoundary]; emitted {
		st.Namespace = e.OwnNamespace()
	}
	st.KeptVolumes = keptVolumes(e)
	st.UncreatedVolumes = uncreatedVolumes(e)
}
