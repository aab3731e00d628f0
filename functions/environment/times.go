package environment

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// times lists the stages whose ends the providers have recorded. A stage appears only together with another change of the status,
// so it costs no write of its own. That is why the namespace's stage waits for the runtime's.
func (s *stages) times() []steading.Stage {
	p := s.placement.Status.AtProvider
	if p.PlacedAt == nil {
		return nil
	}
	all := []steading.Stage{stage("admission", s.env.CreationTimestamp, *p.PlacedAt)}
	if p.FirstDeployedAt != nil {
		return append(all, stage("runtime", *p.PlacedAt, *p.FirstDeployedAt))
	}
	if s.boundary == nil || s.release == nil {
		return all
	}
	ready, deployed := s.boundary.Status.AtProvider.FirstReadyAt, s.release.Status.AtProvider.FirstDeployedAt
	if ready == nil || deployed == nil {
		return all
	}
	all = append(all, stage("namespace", *p.PlacedAt, *ready), stage("runtime", *ready, *deployed))
	for _, c := range s.env.Spec.Components {
		r := s.components[c.Name]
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

// stage returns a stage whose duration is at least zero, although its times come from different clocks.
func stage(name string, start, end metav1.Time) steading.Stage {
	if start.IsZero() || end.Before(&start) {
		start = end
	}
	return steading.Stage{Name: name, StartedAt: start, EndedAt: end}
}
