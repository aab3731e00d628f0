package egressproto

import (
	"regexp"
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestTheLastCompleteReportCounts(t *testing.T) {
	report, found := LastReport([]byte("{\"version\":\"one\"}\n{\"version\":\"two\"}\nanother line\n{\"version\":\"thr"))
	if !found || report.Version != "two" {
		t.Errorf("got %+v", report)
	}
}

func FuzzAReportFitsIntoAStatus(f *testing.F) {
	refusal := `{"host":"<A>\u001b` + strings.Repeat("é", 300) + `","reason":"NotListed","lastAt":"2027-01-31T18:00:00Z"},`
	f.Add([]byte(`{"version":"one","refusals":[` + strings.Repeat(refusal, 30) + `{"reason":"<b>"}]}`))
	f.Add([]byte(`{"version":"one","refusals":[{"reason":"NotListed"}]}`))
	printable := regexp.MustCompile(`^[-a-z0-9._?]{0,253}$`)
	f.Fuzz(func(t *testing.T, log []byte) {
		report, _ := LastReport(log)
		for i, r := range report.Refusals {
			if i >= steading.MaxRefusals || !printable.MatchString(r.Host) || !printable.MatchString(strings.ToLower(string(r.Reason))) || r.LastAt.IsZero() {
				t.Errorf("refusal %d is %+v", i, r)
			}
		}
	})
}
