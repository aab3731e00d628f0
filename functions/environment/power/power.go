// Package power computes whether an environment should be running or stopped, and implements restarts.
package power

import (
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/observed"
)

// Wanted returns the claim's power state, unless admission or a restart keeps the environment stopped.
func Wanted(e *observed.Environment) steading.Power {
	givenBack := e.Grant() != nil && e.Grant().GivenBack
	if e.Schedule().Stops() || givenBack || restarts(e) {
		return steading.PowerStopped
	}
	return Claimed(e)
}

// Claimed returns the power state that the claim requests. If spec.state is Planned, it returns the current power state.
func Claimed(e *observed.Environment) steading.Power {
	switch {
	case e.Spec.State == steading.StateStopped:
		return steading.PowerStopped
	case e.Planned() && e.Release != nil:
		return e.Release.Spec.ForProvider.Power
	case e.Planned() && e.Workload != nil:
		return e.Workload.Spec.ForProvider.Power()
	default:
		return steading.PowerRunning
	}
}

// restarts reports whether the annotation steading.dev/restart currently keeps the environment stopped. A restart is not passed to
// admission, so the environment keeps its granted CPU and memory during the restart.
func restarts(e *observed.Environment) bool {
	return e.AwaitsRestart() && !e.Planned() && !IsDown(e) && !isRecorded(e)
}

// RecordRestart copies status.restart to an annotation on the Releases or the Workload. The write that starts them again then also records
// that the restart is complete. Recording it only in the status is not enough: if Crossplane failed to write the status, or read an older
// one, the environment would be stopped again.
func RecordRestart(e *observed.Environment, out *compose.Output) {
	last := LastRestart(e)
	if last == "" {
		return
	}
	for _, child := range out.Children {
		switch child.Object.(type) {
		case *runtimev1.Release, *enginev1.Workload:
			meta.AddAnnotations(child.Object, map[string]string{names.AnnotationRestart: last})
		}
	}
}

// isRecorded reports whether any child was started again after the requested restart.
func isRecorded(e *observed.Environment) bool {
	has := func(m metav1.ObjectMeta) bool { return m.Annotations[names.AnnotationRestart] == e.AskedRestart() }
	for _, r := range e.Components {
		if has(r.ObjectMeta) {
			return true
		}
	}
	return e.Release != nil && has(e.Release.ObjectMeta) || e.Workload != nil && has(e.Workload.ObjectMeta)
}

// LastRestart returns the new value of status.restart. That is the requested restart once the environment has stopped for it, and the
// previous value until then.
func LastRestart(e *observed.Environment) string {
	if restarts(e) || e.Planned() {
		return e.Status.Restart
	}
	return e.AskedRestart()
}

// IsDown reports whether the Workload, or every Release that was requested to stop, has stopped. It ignores a component whose change was
// rejected, because such a component is not requested to stop.
func IsDown(e *observed.Environment) bool {
	if w := e.Workload; w != nil {
		d := e.Admission().Deployed
		return w.Spec.ForProvider.Power() == steading.PowerStopped && d != nil && d.Revision == w.Generation
	}
	for _, r := range e.Components {
		if r.DeletionTimestamp == nil && r.Spec.ForProvider.Power == steading.PowerStopped && !stopIsOver(r) {
			return false
		}
	}
	return e.Release == nil || e.Release.Spec.ForProvider.Power == steading.PowerStopped && stopIsOver(e.Release)
}

// stopIsOver reports whether a Release has stopped, or has failed to stop. Such a failure must not keep the rest of the environment
// stopped.
func stopIsOver(r *runtimev1.Release) bool {
	switch o := r.Status.AtProvider; o.State {
	case runtimev1.ReleaseDeployed:
		return o.Deployed != nil && o.Deployed.Power == steading.PowerStopped && !compose.IsStale(r)
	case runtimev1.ReleaseFailed, runtimev1.ReleaseRolledBack:
		return r.GetCondition(xpv2.TypeReady).ObservedGeneration >= r.Generation
	default:
		return false
	}
}
