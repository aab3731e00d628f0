package schedule

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func wantMetrics(t *testing.T, want map[string]int64) {
	t.Helper()
	families, err := metrics.Registry.Gather()
	have := map[string]int64{}
	for _, f := range families {
		if name, ok := strings.CutPrefix(f.GetName(), "steading_backup_"); ok {
			have[name] = int64(f.GetMetric()[0].GetGauge().GetValue())
		}
	}
	if diff := cmp.Diff(want, have); diff != "" || err != nil {
		t.Errorf("%v: -want, +got:\n%s", err, diff)
	}
}

func TestMetricsShowTheStalestEnvironment(t *testing.T) {
	var claims []steading.Environment
	for _, name := range []string{"dev", "stale"} {
		claims = append(claims, steading.Environment{ObjectMeta: metav1.ObjectMeta{Name: name, UID: "uid"}, Status: steading.EnvironmentStatus{Power: steading.PowerRunning}})
	}
	stale := func(e *v1alpha1.EnvironmentExport) {
		e.Name, e.VerifiedAt = "stale", new(metav1.NewTime(e.StartedAt.Add(time.Hour)))
	}
	p := plan{since: at(1, 3), now: at(3, 4), settings: steading.TenantBackup{Schedule: "0 2 * * *", Rehearse: "@yearly", Window: "4h"}}
	p.decide(claims, recordsOf(exports{nightly(2), nightly(3), nightly(2, stale, small), nightly(3, stale, failed)}))
	seen := &v1alpha1.BackupScheduleObservation{}
	seen.Rehearsal = &steading.Rehearsal{StartedAt: metav1.NewTime(at(2, 0))}
	p.rehearse(seen, claims)
	p.measure("acme", 2)
	wantMetrics(t, map[string]int64{
		"last_success_timestamp_seconds": at(2, 2).Unix(), "last_verification_timestamp_seconds": at(2, 3).Unix(),
		"size_bytes": 110, "duration_seconds": 3600, "failing_environments": 1, "shrunk_environments": 2, "rehearsal_failed": 1,
	})
	(&plan{}).measure("acme", 0)
	wantMetrics(t, map[string]int64{"failing_environments": 0, "shrunk_environments": 0, "rehearsal_failed": 0})
	forget("acme")
	wantMetrics(t, map[string]int64{})
}
