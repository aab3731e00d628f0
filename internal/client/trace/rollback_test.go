package trace

import (
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestAdviceAfterARollbackNamesALogOnlyIfPodsHaveRun(t *testing.T) {
	const withLog, withoutLog = "logs acme/web --rolled-back", "revert the change first."
	const overQuota = "exceeded quota: steading-quota, requested: requests.storage=5Gi"
	for name, tc := range map[string]struct {
		rollback *steading.Rollback
		message  string
		path     []Part
		kept     []steading.KeptVolume
		want     string
	}{
		"Crash":          {rollback: &steading.Rollback{Reason: "ContainerCrashing"}, want: withLog},
		"FailingCheck":   {rollback: &steading.Rollback{Reason: "CheckFailing"}, want: withLog},
		"UnknownCause":   {want: withLog},
		"MissingImage":   {rollback: &steading.Rollback{Reason: "ImagePull"}, want: withoutLog},
		"UnboundVolume":  {rollback: &steading.Rollback{Reason: "Unschedulable"}, want: withoutLog},
		"RejectedPod":    {rollback: &steading.Rollback{Reason: "QuotaExceeded"}, want: withoutLog},
		"RejectedObject": {rollback: &steading.Rollback{Reason: "DeployFailed"}, want: withoutLog},
		"StorageQuota":   {message: overQuota, want: "smaller volumes."},
		"VolumeInUse":    {message: overQuota, kept: []steading.KeptVolume{{InUse: true}}, want: "smaller volumes."},
		"UnusedVolume":   {message: overQuota, kept: []steading.KeptVolume{{}}, want: "kubectl steading purge acme/web VOLUME"},
		"Component": {
			rollback: &steading.Rollback{Reason: "ImagePull"}, path: []Part{{Kind: KindComponent, Name: "db"}},
			want: "logs acme/web --component db --rolled-back",
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := Summary{Tenant: "acme", Name: "web"}
			cause := &Cause{Reason: "RolledBack", Message: tc.message, Path: tc.path}
			cause.Advice = adviceFor(cause, s)
			adviseOnRollback(cause, s, steading.EnvironmentStatus{Rollback: tc.rollback, KeptVolumes: tc.kept})
			if !strings.HasSuffix(cause.Advice, tc.want) {
				t.Errorf("got %q, want the ending %q", cause.Advice, tc.want)
			}
		})
	}
}
