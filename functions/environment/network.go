package environment

import steading "github.com/steading-dev/steading/apis/v1alpha1"

// network returns the Boundary's network settings, or nil unless it is isolated. Isolation needs no grant, so it applies even while
// the claim is refused. A plan changes nothing.
func (s *stages) network() *steading.Network {
	if s.env.Spec.State == steading.StatePlanned && s.boundary != nil {
		return s.boundary.Spec.ForProvider.Network
	}
	if n := s.env.Spec.Network; n != nil && n.Isolated {
		return n
	}
	return nil
}
