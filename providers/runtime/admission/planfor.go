package admission

import "iter"

// subject returns the applicant to evaluate in place of the given applicant. A dry run that plans for another environment takes that
// environment's name and allocation, so that a change can be planned without modifying that Environment. The callback returns the
// allocation of the applicant at an index.
func (s *State) subject(a Applicant, granted func(int) *Allocation) Applicant {
	if !a.Request.DryRun || a.Request.PlanFor == "" || a.Granted != nil {
		return a
	}
	a.Environment = a.Request.PlanFor
	if a.PlansMove() { // The moved environment is new.
		return a
	}
	for i, other := range s.Applicants {
		if other.Environment == a.Environment && !other.Leaving {
			a.Granted, a.Seen, a.Down, a.Schedule = granted(i), other.Seen, other.Down, other.Schedule
			a.Resting = other.Resting
		}
	}
	return a
}

// ToDecide yields each applicant that [Decide] will evaluate, with its index, so that the caller can resolve its image or components.
func (s *State) ToDecide() iter.Seq2[int, Applicant] {
	return func(yield func(int, Applicant) bool) {
		for i, applicant := range s.Applicants {
			a := s.subject(applicant, func(j int) *Allocation { return s.Applicants[j].Granted })
			if s.needsDecision(a) && !yield(i, a) {
				return
			}
		}
	}
}
