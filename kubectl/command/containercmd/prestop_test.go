package containercmd

import (
	"fmt"
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/names"
)

func TestOnlyAFailedPreStopHookFailsAStop(t *testing.T) {
	event := func(service, message string) string {
		return fmt.Sprintf(`{"object": {"metadata": {"labels": {%q: %q}}, "status": {"containerStatuses": [{"state": {"terminated": {"message": %q}}}]}}}`,
			names.LabelService, service, message)
	}
	harmless := event("job", "finished") + event("web", "") + event("app", "preStop[] is in the log") + event("api", "postStart[0] failed (exit status 1)")
	if err := preStopFailures(strings.NewReader(harmless)); err != nil {
		t.Errorf("got %v, want no error", err)
	}
	failure := event("db", "preStop[1] failed (exit status 127)")
	err := preStopFailures(strings.NewReader(harmless + failure + failure))
	if want := "db was stopped, but its hook preStop[1] failed (exit status 127)"; err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}
