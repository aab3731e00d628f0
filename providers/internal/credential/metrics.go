package credential

import (
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
)

var (
	ageSeconds = prometheus.NewDesc("steading_credential_age_seconds",
		"Time since the oldest credential of a tenant's Contexts last changed.", []string{"tenant"}, nil)
	externalSecrets = prometheus.NewDesc("steading_external_secrets",
		"ExternalSecrets of Contexts, by state (synced, failing, pending).", []string{"tenant", "state"}, nil)
)

var tracked = newTracker()

func init() { metrics.Registry.MustRegister(tracked) }

// A tracker caches what reconciles have read, so that a scrape needs no request. Its keys are the keys of the stored Secrets.
type tracker struct {
	mu    sync.Mutex
	ages  map[client.ObjectKey]keptAt
	syncs map[client.ObjectKey]syncState
}

type keptAt struct {
	tenant string
	since  time.Time
}

type syncState struct{ tenant, state string }

func newTracker() *tracker {
	return &tracker{ages: map[client.ObjectKey]keptAt{}, syncs: map[client.ObjectKey]syncState{}}
}

func (t *tracker) sawKept(c Context, s *corev1.Secret) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.ages[c.Kept()] = keptAt{c.Identity.Tenant, keptSince(s)}
}

func (t *tracker) forgetKept(s *corev1.Secret) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.ages, client.ObjectKeyFromObject(s))
}

func (t *tracker) sawSync(c Context, ready corev1.ConditionStatus) {
	state := "pending"
	switch ready {
	case corev1.ConditionTrue:
		state = "synced"
	case corev1.ConditionFalse:
		state = "failing"
	default:
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.syncs[c.Kept()] = syncState{c.Identity.Tenant, state}
}

func (t *tracker) forgetSync(c Context) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.syncs, c.Kept())
}

// Describe implements prometheus.Collector.
func (*tracker) Describe(to chan<- *prometheus.Desc) {
	to <- ageSeconds
	to <- externalSecrets
}

// Collect implements prometheus.Collector.
func (t *tracker) Collect(to chan<- prometheus.Metric) {
	oldest, counts := map[string]float64{}, map[syncState]float64{}
	t.mu.Lock()
	for _, a := range t.ages {
		oldest[a.tenant] = max(oldest[a.tenant], time.Since(a.since).Seconds())
	}
	for _, s := range t.syncs {
		counts[s]++
	}
	t.mu.Unlock()
	for tenant, seconds := range oldest {
		to <- prometheus.MustNewConstMetric(ageSeconds, prometheus.GaugeValue, seconds, tenant)
	}
	for s, n := range counts {
		to <- prometheus.MustNewConstMetric(externalSecrets, prometheus.GaugeValue, n, s.tenant, s.state)
	}
}
