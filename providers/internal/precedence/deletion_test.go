package precedence

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
)

// backup returns a user's backup of dev. created and finished are seconds since the deletion arrived.
func backup(name string, created int, phase v1alpha1.Phase, finished int, edits ...func(*v1alpha1.TenantExport)) v1alpha1.TenantExport {
	at := func(seconds int) metav1.Time { return metav1.NewTime(start.Add(time.Duration(seconds) * time.Second)) }
	x := v1alpha1.TenantExport{ObjectMeta: metav1.ObjectMeta{Name: name, CreationTimestamp: at(created)}}
	x.Spec = v1alpha1.TenantExportSpec{Environments: []string{"dev"}, Trigger: v1alpha1.TriggerRequest}
	if phase != "" {
		x.Status.Environments = []v1alpha1.EnvironmentExport{{Name: "dev", UID: "uid", Progress: v1alpha1.Progress{Phase: phase, CompletedAt: new(at(finished))}}}
	}
	for _, edit := range edits {
		edit(&x)
	}
	return x
}

func TestBackupsThatADeletionWaitsFor(t *testing.T) {
	type (
		export  = v1alpha1.TenantExport
		exports = []export
	)
	failed := backup("a", -5, v1alpha1.Failed, 1)
	for name, tc := range map[string]struct {
		exports exports
		want    string
	}{
		"NotSeenYet":         {exports{backup("a", 0, "", 0)}, "a"},
		"Verifying":          {exports{backup("a", -5, v1alpha1.Verifying, 0)}, "a"},
		"Complete":           {exports{backup("a", -5, v1alpha1.Complete, 1)}, ""},
		"Skipped":            {exports{backup("a", -5, v1alpha1.Skipped, 1)}, ""},
		"RequestedLater":     {exports{backup("a", 1, v1alpha1.Pending, 0)}, ""},
		"FailedEarlier":      {exports{backup("a", -5, v1alpha1.Failed, 0)}, ""},
		"FailedMeanwhile":    {exports{failed, backup("b", -4, v1alpha1.Complete, 2)}, "a"},
		"Retrying":           {exports{backup("b", 9, v1alpha1.Running, 0), failed}, "b a"},
		"RetryFailed":        {exports{failed, backup("b", 9, v1alpha1.Failed, 10)}, "b a"},
		"RetrySucceeded":     {exports{failed, backup("b", 9, v1alpha1.Complete, 10)}, ""},
		"NothingToCopy":      {exports{backup("a", -5, v1alpha1.Failed, 1, func(x *export) { x.Status.Environments[0].Reason = reasonNoData })}, ""},
		"Scheduled":          {exports{backup("a", -5, v1alpha1.Running, 0, func(x *export) { x.Spec.Trigger = v1alpha1.TriggerSchedule })}, ""},
		"Update":             {exports{backup(names.UpdateExport("dev", start), -5, v1alpha1.Running, 0)}, ""},
		"AllEnvironments":    {exports{backup("a", -5, "", 0, func(x *export) { x.Spec.Environments = nil })}, "a"},
		"OtherEnvironment":   {exports{backup("a", -5, "", 0, func(x *export) { x.Spec.Environments = []string{"other"} })}, ""},
		"EarlierEnvironment": {exports{backup("a", -5, v1alpha1.Running, 0, func(x *export) { x.Status.Environments[0].UID = "earlier" })}, ""},
	} {
		var got []string
		for _, b := range (Deletion{Environment: "dev", UID: "uid", Arrived: start}).Awaited(tc.exports) {
			got = append(got, b.Export)
		}
		if strings.Join(got, " ") != tc.want {
			t.Errorf("%s: the deletion waits for %q, want %q", name, got, tc.want)
		}
	}
}
