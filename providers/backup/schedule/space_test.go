package schedule

import (
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestSpaceWarningNeitherHidesAProblemNorIsHiddenByOne(t *testing.T) {
	for name, tc := range map[string]struct {
		failure, warning string
		reason           xpv2.ConditionReason
		message          string
	}{
		"Neither": {"", "", xpv2.ReasonAvailable, ""},
		"Warning": {"", "80% full", steading.ReasonStoreNearlyFull, "80% full"},
		"Both":    {"failed", "80% full", steading.ReasonExportFailed, "failed\n80% full"},
	} {
		p, mg := &plan{}, &v1alpha1.BackupSchedule{}
		if tc.failure != "" {
			p.problem(steading.ReasonExportFailed, "%s", tc.failure)
		}
		p.warnOfSpace(tc.warning)
		p.report(mg)
		if got := mg.GetCondition(xpv2.TypeReady); got.Reason != tc.reason || got.Message != tc.message {
			t.Errorf("%s: got %+v, want %s with %q", name, got, tc.reason, tc.message)
		}
	}
}
