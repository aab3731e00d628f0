package pool

import (
	"strings"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
)

// Metrics of pools. No label names a runner or a job, so cardinality is bounded by pools and reasons.
var (
	byPool = []string{"tenant", "pool"}

	waitingGauge = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "steading_runners_waiting_jobs",
		Help: "Jobs assigned to a pool at its last poll that no runner has taken yet. Absent while polls fail.",
	}, byPool)
	oldestWait = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "steading_runners_oldest_wait_seconds",
		Help: "Longest observed wait of a queued job at the last poll. Absent while polls fail.",
	}, byPool)
	liveRunners = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "steading_runners_live",
		Help: "Unfinished runners, which count toward maxRunners.",
	}, byPool)
	availableRunners = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "steading_runners_available",
		Help: "Runners that can still take a job.",
	}, byPool)
	activeRunners = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "steading_runners_active",
		Help: "Runners that are running a job.",
	}, byPool)
	resultsTotal = prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "steading_runners_verdicts_total",
		Help: "Runners that have finished, by reason.",
	}, []string{"tenant", "pool", "reason"})
	spawnSeconds = prometheus.NewHistogram(prometheus.HistogramOpts{
		Name:    "steading_runners_spawn_seconds",
		Help:    "Time from a poll's start until a job's runner was registered and created.",
		Buckets: prometheus.ExponentialBuckets(0.05, 2, 12),
	})
	runnerSeconds = prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "steading_runners_runner_seconds_total",
		Help: "Total running time of runners' Jobs or virtual machines.",
	}, byPool)
)

func init() {
	metrics.Registry.MustRegister(waitingGauge, oldestWait, liveRunners, availableRunners, activeRunners, resultsTotal, spawnSeconds, runnerSeconds)
}

// labelsOf returns the metric labels tenant and pool. It splits the Runner's name at the first hyphen, which works because tenant names
// contain none.
func labelsOf(pool client.ObjectKey) prometheus.Labels {
	tenant, name, _ := strings.Cut(pool.Name, "-")
	return prometheus.Labels{"tenant": tenant, "pool": name}
}

// gauge updates the pool's gauges. Without a listing it removes the queue's gauges, since a stale value would keep an alert firing.
func (p *reconciliation) gauge() {
	l := labelsOf(p.key)
	liveRunners.With(l).Set(float64(p.decision.Live))
	availableRunners.With(l).Set(float64(p.decision.Available))
	activeRunners.With(l).Set(float64(p.decision.Active))
	if p.state.Listing == nil {
		forgetQueue(p.key)
		return
	}
	waitingGauge.With(l).Set(float64(p.decision.Waiting))
	oldest := p.now
	for _, since := range p.memory.waiting {
		if since.Before(oldest) {
			oldest = since
		}
	}
	oldestWait.With(l).Set(p.now.Sub(oldest).Seconds())
}

// timeStarts records how long new runners took to get a registration and a child.
func (p *reconciliation) timeStarts() {
	there := map[string]bool{}
	for n := range p.instances {
		i := &p.instances[n]
		o := i.Status.AtProvider
		began, ok := p.memory.starting[i.Name]
		if !ok {
			continue
		}
		if o.Registration != nil && o.Child != nil {
			spawnSeconds.Observe(p.now.Sub(began).Seconds())
			continue
		}
		there[i.Name] = !hasResult(i)
	}
	for name := range p.memory.starting {
		if !there[name] {
			delete(p.memory.starting, name)
		}
	}
}

func countResult(pool client.ObjectKey, i *forgejov1.RunnerInstance) {
	o := i.Status.AtProvider
	l := labelsOf(pool)
	if o.StartTime != nil && o.CompletionTime != nil && o.CompletionTime.After(o.StartTime.Time) {
		runnerSeconds.With(l).Add(o.CompletionTime.Sub(o.StartTime.Time).Seconds())
	}
	l["reason"] = string(o.Reason)
	resultsTotal.With(l).Inc()
}

// forgetQueue removes the gauges that depend on polling.
func forgetQueue(pool client.ObjectKey) {
	l := labelsOf(pool)
	waitingGauge.Delete(l)
	oldestWait.Delete(l)
}

func forgetMetrics(pool client.ObjectKey) {
	l := labelsOf(pool)
	for _, v := range []interface{ DeletePartialMatch(prometheus.Labels) int }{
		waitingGauge, oldestWait, liveRunners, availableRunners, activeRunners, resultsTotal, runnerSeconds,
	} {
		v.DeletePartialMatch(l)
	}
}
