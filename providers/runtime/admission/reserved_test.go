package admission

import (
	"strings"
	"testing"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func storage(amount string) *steading.Resources { return sizeOf("4", "16Gi", amount) }

// reserves gives the applicant a reservation larger than its grant.
func (a Applicant) reserves(r *steading.Resources) Applicant {
	a.Granted.Reserved = r
	return a
}

// Lowering a namespace's quota evicts no pods, so the old size of a shrunk environment stays reserved.
func TestTheOldSizeOfAShrunkEnvironmentStaysReserved(t *testing.T) {
	budget := func(s *State) { s.Quota.Total = sizeOf("160", "1Ti", "72Gi") }
	b := asks("b", sized(storage("68Gi"))).at(time.Second)
	const refusal = "the total storage of tenant acme would be 140Gi (68Gi for this environment and 72Gi for 1 other, counting 68Gi that is still in use after a size was lowered), which exceeds the quota of 72Gi by 68Gi"

	cases := map[string]struct {
		reason   string
		a        Applicant
		reserved *steading.Resources // reserved by applicant a
		refusal  string              // refusal of applicant b
	}{
		"Now":       {"In the pass in which it is granted, it counts as before.", asks("a", sized(storage("72Gi"))).holds("platform").now(sized(storage("4Gi"))), storage("72Gi"), refusal},
		"Later":     {"And in those after it.", asks("a", sized(storage("4Gi"))).holds("platform").reserves(storage("72Gi")), storage("72Gi"), refusal},
		"Free":      {"Until it is known to be free.", asks("a", sized(storage("4Gi"))).holds("platform"), nil, ""},
		"Larger":    {"What is reserved it may have back.", asks("a", sized(storage("4Gi"))).holds("platform").reserves(storage("72Gi")).now(sized(storage("60Gi"))), storage("72Gi"), "counting 12Gi that"},
		"AsBefore":  {"All of it, too.", asks("a", sized(storage("4Gi"))).holds("platform").reserves(storage("72Gi")).now(sized(storage("72Gi"))), nil, "68Gi for this environment and 72Gi for 1 other),"},
		"Undecided": {"It counts while a registry is asked.", asks("a", sized(storage("4Gi"))).holds("platform").reserves(storage("72Gi")).now(components(componentAsked("db"))).finds(Candidate{Request: componentAsked("db")}), storage("72Gi"), "and 72Gi for 1 other"},
		"Leaving":   {"And while it is being deleted.", asks("a", sized(storage("4Gi"))).holds("platform").reserves(storage("72Gi")).leaving(), storage("72Gi"), "and 72Gi for 1 other"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			ds := Decide(tenant(budget, with(tc.a, b)))
			if have := ds[0].Granted.Reserved; (have == nil) != (tc.reserved == nil) || have != nil && !have.Equal(*tc.reserved) {
				t.Errorf("%s a reserves %v, want %v", tc.reason, have, tc.reserved)
			}
			have := ""
			if r := ds[1].Refusal; r != nil {
				have = r.Reason + ": " + r.Message
			}
			if (tc.refusal == "") != (have == "") || !strings.Contains(have, tc.refusal) {
				t.Errorf("%s b: %q, want %q", tc.reason, have, tc.refusal)
			}
		})
	}
}
