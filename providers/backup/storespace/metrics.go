package storespace

import (
	"sync/atomic"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/steading-dev/steading/providers/backup/bucket"
)

var (
	capacityBytes = prometheus.NewDesc("steading_backup_store_capacity_bytes",
		"Bytes that the built-in object store could hold if nothing else used its file system.", nil, nil)
	freeBytes = prometheus.NewDesc("steading_backup_store_free_bytes",
		"Bytes that the built-in object store still accepts.", nil, nil)
	tenantBytes = prometheus.NewDesc("steading_backup_store_tenant_bytes",
		"Size of all bundles of a tenant in the built-in object store, even if the tenant was deleted.", []string{"tenant"}, nil)

	exported = &collector{}
)

func init() { metrics.Registry.MustRegister(exported) }

// A collector exports the last measurement. It exports nothing while the space is unknown, because a zero would mean a full store.
type collector struct{ space atomic.Pointer[bucket.Space] }

// Describe implements prometheus.Collector.
func (*collector) Describe(out chan<- *prometheus.Desc) {
	out <- capacityBytes
	out <- freeBytes
	out <- tenantBytes
}

// Collect implements prometheus.Collector.
func (c *collector) Collect(out chan<- prometheus.Metric) {
	s := c.space.Load()
	if s == nil {
		return
	}
	out <- prometheus.MustNewConstMetric(capacityBytes, prometheus.GaugeValue, float64(s.Capacity))
	out <- prometheus.MustNewConstMetric(freeBytes, prometheus.GaugeValue, float64(s.Free))
	for tenant, size := range s.Tenants() {
		out <- prometheus.MustNewConstMetric(tenantBytes, prometheus.GaugeValue, float64(size), tenant)
	}
}
