package schedule

import (
	"slices"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
)

var (
	byTenant    = []string{"tenant"}
	lastSuccess = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "steading_backup_last_success_timestamp_seconds", Help: "Start time of the latest backup of the scheduled environment that was backed up least recently.",
	}, byTenant)
	lastVerification = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "steading_backup_last_verification_timestamp_seconds", Help: "Verification time of the latest backup of the scheduled environment that was backed up least recently.",
	}, byTenant)
	sizeBytes = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "steading_backup_size_bytes", Help: "Total size of the latest backup of each scheduled environment.",
	}, byTenant)
	durationSeconds = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "steading_backup_duration_seconds", Help: "Longest duration among the latest backups of the scheduled environments, including verification.",
	}, byTenant)
	failingEnvironments = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "steading_backup_failing_environments", Help: "Environments whose last scheduled export failed or was missed.",
	}, byTenant)
	shrunkEnvironments = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "steading_backup_shrunk_environments", Help: "Existing environments whose backups have shrunk by half or have an emptied store, which delays the expiry of earlier backups.",
	}, byTenant)
	rehearsalFailed = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "steading_backup_rehearsal_failed", Help: "1 if the last restore into a scratch environment failed.",
	}, byTenant)

	ofBundles = []*prometheus.GaugeVec{lastSuccess, lastVerification, sizeBytes, durationSeconds}
)

func init() {
	metrics.Registry.MustRegister(lastSuccess, lastVerification, sizeBytes, durationSeconds, failingEnvironments, shrunkEnvironments, rehearsalFailed)
}

func (p *plan) measure(tenant string, shrunk int) {
	failingEnvironments.WithLabelValues(tenant).Set(float64(p.failing))
	shrunkEnvironments.WithLabelValues(tenant).Set(float64(shrunk))
	rehearsalFailed.WithLabelValues(tenant).Set(p.rehearsalFailed)
	if p.stalest == nil {
		for _, g := range ofBundles {
			g.DeleteLabelValues(tenant)
		}
		return
	}
	lastSuccess.WithLabelValues(tenant).Set(float64(p.stalest.Began().Unix()))
	lastVerification.WithLabelValues(tenant).Set(float64(p.stalest.VerifiedAt.Unix()))
	sizeBytes.WithLabelValues(tenant).Set(float64(p.size))
	durationSeconds.WithLabelValues(tenant).Set(p.longest.Seconds())
}

func forget(tenant string) {
	for _, g := range append(slices.Clone(ofBundles), failingEnvironments, shrunkEnvironments, rehearsalFailed) {
		g.DeleteLabelValues(tenant)
	}
}
