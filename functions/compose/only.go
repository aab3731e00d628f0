package compose

// Only returns the initial output for a composite whose readiness depends on a single child. The output contains the desired object as
// that child. The second result is the observed child, or nil if it does not exist yet.
func Only[T any, P interface {
	*T
	Conditioned
}](in Input, name string, desired P) (Output, P, error) {
	observed, err := DecodeChild[T](in, name)
	if err != nil {
		return Output{}, nil, err
	}
	reported, err := HasReported(in, name, desired)
	if err != nil {
		return Output{}, nil, err
	}
	out := Output{InProgress: observed == nil || !reported}
	if observed != nil {
		if out.Ready, err = Satisfied(in, name, P(observed), desired); err != nil {
			return Output{}, nil, err
		}
	}
	out.Add(name, Child{Object: desired, Ready: out.Ready})
	return out, observed, nil
}
