package placement

// subject returns the applicant as it is judged. A dry run for another environment takes that one's name and what it holds,
// so that a change can be planned without touching the claim. Held returns the holding of the applicant at an index.
func (s *State) subject(a Applicant, held func(int) *Holding) Applicant {
	if !a.Request.DryRun || a.Request.PlanFor == "" || a.Held != nil {
		return a
	}
	a.Environment = a.Request.PlanFor
	for i, other := range s.Applicants {
		if other.Environment == a.Environment && !other.Leaving {
			a.Held, a.Seen, a.Down, a.Schedule = held(i), other.Seen, other.Down, other.Schedule
		}
	}
	return a
}
