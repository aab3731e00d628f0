// Package machine composes the Workload, which replaces the Boundary, the Releases and the Edge for an environment on a machine.
package machine

import (
	"fmt"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/api/equality"

	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/edge"
	"github.com/steading-dev/steading/functions/environment/observed"
	"github.com/steading-dev/steading/functions/environment/workspace"
)

// A Container is the runtime of an environment on a machine.
type Container struct {
	Env       *observed.Environment
	Workspace workspace.Workspace
	Exposure  edge.Exposure
	Power     steading.Power
}

// Emit adds the Workload with the granted settings. While the claim's runtime is not granted, or spec.state is Planned, the Workload keeps
// its parameters. It can still be stopped, and its ports can still be unpublished.
func (c Container) Emit(out *compose.Output) error {
	e := c.Env
	_, known := c.Workspace.Granted()
	var p enginev1.WorkloadParameters
	switch {
	case !e.Grant().OnMachine():
		return e.Keep(out, observed.ChildWorkload, e.Workload)
	case known && !e.Planned():
		p = c.parameters()
	case e.Workload == nil:
		return nil
	default:
		p = *e.Workload.Spec.ForProvider.DeepCopy()
		if enabled := e.Spec.Expose.Enabled; !e.Planned() && enabled != nil && !*enabled || c.Exposure.BehindLogin() {
			p.Publish = nil
		}
	}
	p.AcceptLoss = fmt.Sprintf("%.64s", e.Annotations[names.AnnotationAcceptLoss])
	p.State = enginev1.WorkloadRunning
	if c.Power == steading.PowerStopped {
		p.State = enginev1.WorkloadStopped
	}
	desired := &enginev1.Workload{
		TypeMeta:   observed.TypeMeta(enginev1.GroupVersion, enginev1.WorkloadKind),
		ObjectMeta: e.ChildMeta(),
		Spec:       enginev1.WorkloadSpec{ForProvider: p},
	}
	d := e.Admission().Deployed
	served := e.Workload != nil && d != nil && d.Revision == e.Workload.Generation && equality.Semantic.DeepEqual(p, e.Workload.Spec.ForProvider)
	return e.Add(out, observed.ChildWorkload, desired, e.Workload, served)
}

// IsHealthy reports whether the Workload exists, has not failed, and is on a machine that responds.
func IsHealthy(e *observed.Environment) bool {
	return e.Workload != nil && !e.Workload.Failed() && e.Workload.Status.AtProvider.StaleSince == nil
}

// Resizes reports whether the only pending change of a ready environment is spec.size, which causes no interruption. Any other change makes
// the claim unready in the first reconcile. Resizes requires a ready claim, so it stays false in the later reconciles of such a change.
func Resizes(e *observed.Environment, out compose.Output) bool {
	asked, _ := out.Children[observed.ChildPlacement].Object.(*runtimev1.Placement)
	desired, _ := out.Children[observed.ChildWorkload].Object.(*enginev1.Workload)
	if asked == nil || desired == nil || e.Placement == nil || e.Workload == nil || e.Refusal() != nil {
		return false
	}
	request := asked.Spec.ForProvider.Request
	request.Size = e.Placement.Spec.ForProvider.Request.Size
	_, failed := compose.Failure(e.Workload)
	return e.Status.GetCondition(xpv2.TypeReady).Status == "True" && e.Workload.GetCondition(xpv2.TypeReady).Status == "True" && !failed &&
		equality.Semantic.DeepEqual(request, e.Placement.Spec.ForProvider.Request) &&
		equality.Semantic.DeepEqual(unsized(desired), unsized(e.Workload))
}

// unsized returns a copy of a Workload's parameters without the fields, such as the resource limits, that can change without affecting the
// container's processes.
func unsized(w *enginev1.Workload) *enginev1.WorkloadParameters {
	p := w.Spec.ForProvider.DeepCopy()
	p.Resources = enginev1.Resources{}
	p.AcceptLoss = ""
	if p.Environment != nil {
		p.Environment.Caps = steading.Resources{}
		p.Environment.Ports = nil
	}
	return p
}
