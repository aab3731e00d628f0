package traceprint

import (
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/trace"
)

func TestWhyShowsEachProblemOnceOrElseWhatWasChecked(t *testing.T) {
	c := &trace.Chain{Summary: trace.Summary{Kind: steading.EnvironmentKind, Tenant: "acme", Name: "web", Phase: "Running", State: trace.Good}}
	if text := shown(t, 0, Why, c); !strings.Contains(text, "No problem was found in its conditions or its expiry") || !strings.Contains(text, "logs acme/web") {
		t.Errorf("without a problem:\n%s", text)
	}
	c.Message = "nothing listens"
	c.Problems = []trace.Problem{{Message: c.Message, Advice: "Start the server."}}
	if text := shown(t, 0, Why, c); strings.Contains(text, "No problem") || strings.Count(text, c.Message) != 1 || !strings.Contains(text, "Start the server.") {
		t.Errorf("with a problem:\n%s", text)
	}
	c.Message = "the environment expires at 2027-01-04T12:00:00Z, when its namespace and data are deleted"
	c.Problems = []trace.Problem{{Message: "acme/web expires at 2027-01-04 12:00 UTC, when its data is deleted", ReplacesMessage: true}}
	if text := shown(t, 0, Why, c); strings.Count(text, "expires at") != 1 {
		t.Errorf("with an expiry:\n%s", text)
	}
}
