package recoverykit

import (
	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
)

var (
	lastSuccess = prometheus.NewGauge(prometheus.GaugeOpts{
		Name: "steading_backup_kit_last_success_timestamp_seconds", Help: "When the newest recovery kit in the bucket was written; 0 if there is none.",
	})
	due = prometheus.NewGauge(prometheus.GaugeOpts{
		Name: "steading_backup_kit_due_timestamp_seconds", Help: "When the next recovery kit is due (in the past if overdue); 0 if none is scheduled.",
	})
)

func init() { metrics.Registry.MustRegister(lastSuccess, due) }

// measure updates the metrics from status, which is nil if no kits are scheduled.
func measure(status *v1alpha1.RecoveryKitStatus) {
	s := ptr.Deref(status, v1alpha1.RecoveryKitStatus{})
	lastSuccess.Set(seconds(s.LastSuccess))
	due.Set(seconds(s.Next))
}

func seconds(t *metav1.Time) float64 {
	if t == nil {
		return 0
	}
	return float64(t.Unix())
}
