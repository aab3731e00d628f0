package environment

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/environment/observed"
)

// stagesOf lists the stages of the first start whose end times the providers have recorded. A stage is added only together with another
// change of the status, so that it causes no extra write. For that reason, the namespace stage appears only with the runtime stage.
func stagesOf(e *observed.Environment) []steading.Stage {
	p := e.Admission()
	if p.PlacedAt == nil {
		return nil
	}
	all := []steading.Stage{stage("admission", e.CreationTimestamp, *p.PlacedAt)}
	if p.FirstDeployedAt != nil {
		return append(all, stage("runtime", *p.PlacedAt, *p.FirstDeployedAt))
	}
	if e.Boundary == nil || e.Release == nil {
		return all
	}
	ready, deployed := e.Boundary.Status.AtProvider.FirstReadyAt, e.Release.Status.AtProvider.FirstDeployedAt
	if ready == nil || deployed == nil {
		return all
	}
	all = append(all, stage("namespace", *p.PlacedAt, *ready), stage("runtime", *ready, *deployed))
	for _, c := range e.Spec.Components {
		r := e.Components[c.Name]
		if r == nil || r.Status.AtProvider.FirstDeployedAt == nil {
			continue
		}
		start := *ready
		if start.Before(&r.CreationTimestamp) {
			start = r.CreationTimestamp
		}
		all = append(all, stage("component/"+c.Name, start, *r.Status.AtProvider.FirstDeployedAt))
	}
	return all
}

// stage returns a stage with the given times. The times come from different clocks, so a start time after the end time is replaced with
// the end time, to avoid a negative duration.
func stage(name string, start, end metav1.Time) steading.Stage {
	if start.IsZero() || end.Before(&start) {
		start = end
	}
	return steading.Stage{Name: name, StartedAt: start, EndedAt: end}
}
