package node

import (
	"cmp"
	"context"
	"maps"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
)

// scrapeTimeout limits how long a scrape waits for the usage of workloads. It is half of Prometheus' default scrape timeout. Workloads that
// have not responded by then are omitted.
const scrapeTimeout = 5 * time.Second

var (
	nodeUp  = prometheus.NewDesc("steading_engine_node_up", "Whether an engine node is reachable.", []string{"node"}, nil)
	cpuUsed = prometheus.NewDesc("steading_workload_cpu_seconds_total",
		"CPU time that the workloads of a docker or process node have used between scrapes.", []string{"node"}, nil)
	memoryUsed = prometheus.NewDesc("steading_workload_memory_bytes",
		"Memory working set of the running workloads of a docker or process node.", []string{"node"}, nil)
)

// usageCollector is a Prometheus collector that queries the nodes at each scrape. Storing these values in a status would cost a write for each
// change.
type usageCollector struct {
	engines *Engines

	mu    sync.Mutex
	nodes map[string]*nodeUse
}

// nodeUse holds the summed usage of a node's workloads. Metrics are reported per node, because metrics per workload would add a time series
// for every CI job.
type nodeUse struct {
	mu          sync.Mutex
	cpu, memory float64
	// before and now map each workload's ID to its CPU seconds at the previous scrape and at the current scrape.
	before, now map[string]float64
}

// next begins a scrape.
func (u *nodeUse) next() { u.before, u.now, u.memory = u.now, map[string]float64{}, 0 }

// add adds a workload's usage to the sums. It adds only the CPU time that the workload has used since the previous scrape, so that the CPU
// sum does not decrease when a workload is removed.
func (u *nodeUse) add(id string, cpu, memory float64) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if before, seen := u.before[id]; seen {
		u.cpu += max(0, cpu-before)
	}
	u.now[id] = cpu
	u.memory += memory
}

// Describe describes the metrics.
func (*usageCollector) Describe(to chan<- *prometheus.Desc) {
	to <- nodeUp
	to <- cpuUsed
	to <- memoryUsed
}

// Collect queries all workloads concurrently, because Docker 20.10 takes up to a second for each.
func (m *usageCollector) Collect(to chan<- prometheus.Metric) {
	m.mu.Lock()
	defer m.mu.Unlock()
	ctx, cancel := context.WithTimeout(context.Background(), scrapeTimeout)
	defer cancel()
	m.engines.mu.Lock()
	open := maps.Clone(m.engines.open)
	m.engines.mu.Unlock()
	nodes := map[string]*nodeUse{}
	var wg sync.WaitGroup
	for name, c := range open {
		on, err := c.get()
		to <- prometheus.MustNewConstMetric(nodeUp, prometheus.GaugeValue, map[bool]float64{true: 1}[err == nil], name)
		if meter, ok := on.(engine.Meter); ok {
			use := cmp.Or(m.nodes[name], &nodeUse{})
			use.next()
			nodes[name] = use
			for _, key := range m.engines.Ledger.On(name) {
				wg.Go(func() { m.read(ctx, meter, key, use) })
			}
		}
	}
	wg.Wait()
	m.nodes = nodes
	for name, use := range nodes {
		to <- prometheus.MustNewConstMetric(cpuUsed, prometheus.CounterValue, use.cpu, name)
		if len(use.now) > 0 {
			to <- prometheus.MustNewConstMetric(memoryUsed, prometheus.GaugeValue, use.memory, name)
		}
	}
}

func (m *usageCollector) read(ctx context.Context, meter engine.Meter, key client.ObjectKey, sum *nodeUse) {
	w := &v1alpha1.Workload{}
	if m.engines.client.Get(ctx, key, w) != nil || w.Status.AtProvider.State != v1alpha1.WorkloadRunning {
		return
	}
	if used, err := meter.Usage(ctx, w.Status.AtProvider.ID); err == nil {
		sum.add(w.Status.AtProvider.ID, used.CPUSeconds, float64(used.Memory))
	}
}
