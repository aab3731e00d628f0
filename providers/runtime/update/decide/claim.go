package decide

import "github.com/steading-dev/steading/apis/runtime/v1alpha1"

// takeDefinition treats the versions in the claim as a requested update, and records the definition that a rollback would deploy.
func (d *decision) takeDefinition(t v1alpha1.UpdateTarget, part *v1alpha1.UpdatedPart) {
	d.takeOffer(t, part, Offer{Newest: t.From})
	part.Requested = part.Available != nil && part.Failure == nil
	if part.Available == nil {
		part.Definition = t.Definition
	}
}

// followClaim adapts the attempt to a claim whose versions have changed again, and reports whether that has ended the current step.
// Another new version reuses the attempt's backup. A return to the previous versions restores that backup, because the withdrawn
// versions may have migrated the data.
func (s step) followClaim() bool {
	if s.target.Source != v1alpha1.SourceClaim || s.target.From == s.To || s.Step == v1alpha1.StepWaiting || s.GoesBack() {
		return false
	}
	switch {
	case s.part.Available != nil:
		s.To = s.target.From
		s.ServesSince = nil
		s.FailingSince = nil
		return false
	case s.Step == v1alpha1.StepTrying:
		s.revert("the claim returned to the previous versions before the new ones were ready")
	default:
		s.st.Attempt = nil
	}
	return true
}
