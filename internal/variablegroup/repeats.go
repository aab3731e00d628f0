package variablegroup

// mostRepeatedBytes is how much repeated data is exempt from the limit of an environment's data. The sum must fit twice into a Secret, which
// holds the old and the new values during a change.
const mostRepeatedBytes = 128 << 10

// Repeats measures the variables that several containers have in common. They compress well in Helm's record, whose size is the reason for
// the limit. The zero value is ready for use.
type Repeats struct {
	seen  map[[2]string]bool
	bytes int
}

// Add records the variables of one container.
func (r *Repeats) Add(variables map[string][]byte) {
	if r.seen == nil {
		r.seen = map[[2]string]bool{}
	}
	for name, value := range variables {
		variable := [2]string{name, string(value)}
		if r.seen[variable] {
			r.bytes += len(name) + len(value)
		}
		r.seen[variable] = true
	}
}

// Exempt returns the number of bytes that do not count toward the limit.
func (r *Repeats) Exempt() int { return min(r.bytes, mostRepeatedBytes) }
