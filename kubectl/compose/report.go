package compose

import (
	"cmp"
	"slices"
)

// A Verdict says what became of a key.
type Verdict string

// Verdicts. A key that is changed works differently than under docker, or has no effect. One that is refused keeps all from starting.
const (
	Kept    Verdict = "kept"
	Changed Verdict = "changed"
	Refused Verdict = "refused"
)

// A Finding is the verdict on one key. A key with several entries, such as volumes, may have several.
type Finding struct {
	Verdict Verdict
	// Service is empty for a key at the top of the file.
	Service string
	Key     string
	// Text says how the key was changed, or why it is refused and what to do. It never has a secret value.
	Text string
}

// A Report has a finding for every key.
type Report []Finding //nolint:recvcheck // Only Add changes it.

// Add a finding, unless the report has it.
func (r *Report) Add(verdict Verdict, service, key, text string) {
	if f := (Finding{verdict, service, key, text}); !slices.Contains(*r, f) {
		*r = append(*r, f)
	}
}

// With returns the findings of a verdict, by service and key.
func (r Report) With(verdict Verdict) []Finding {
	found := slices.DeleteFunc(slices.Clone(r), func(f Finding) bool { return f.Verdict != verdict })
	slices.SortStableFunc(found, func(a, b Finding) int { return cmp.Or(cmp.Compare(a.Service, b.Service), cmp.Compare(a.Key, b.Key)) })
	return found
}

func (r Report) has(service, key string) bool {
	return slices.ContainsFunc(r, func(f Finding) bool { return f.Service == service && f.Key == key })
}
