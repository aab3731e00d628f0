package placement

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/kit"
	"github.com/steading-dev/steading/providers/runtime/admission"
)

// countWithin bounds how long counting may delay a metrics scrape.
const countWithin = 5 * time.Second

var environments = prometheus.NewGaugeVec(prometheus.GaugeOpts{
	Name: "steading_environments",
	Help: "Environments by phase (Registered, Pending, Provisioning, Running, Failed, Expired, Deleting, DeletionBlocked). Only the leader counts them.",
}, []string{"phase"})

// A census counts environments from the cache at each scrape. Only the leader reports, so that sums across replicas are correct.
type census struct {
	reader  client.Reader // cached
	engines *engines
	leads   atomic.Bool
	mu      sync.Mutex // makes setting and collecting the gauge atomic
}

// Start enables counting. The manager calls it after winning the leader election.
func (c *census) Start(ctx context.Context) error {
	c.leads.Store(true)
	<-ctx.Done()
	c.leads.Store(false)
	return nil
}

// Describe implements prometheus.Collector.
func (c *census) Describe(to chan<- *prometheus.Desc) { environments.Describe(to) }

// Collect implements prometheus.Collector. It reports nothing if counting fails.
func (c *census) Collect(to chan<- prometheus.Metric) {
	if !c.leads.Load() {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), countWithin)
	defer cancel()
	counts, err := c.count(ctx)
	if err != nil {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for phase, n := range counts {
		environments.WithLabelValues(string(phase)).Set(float64(n))
	}
	environments.Collect(to)
}

// count counts environments by phase. It includes zeros, so that no series disappears.
func (c *census) count(ctx context.Context) (map[steading.EnvironmentPhase]int, error) {
	placements, boundaries, releases := &v1alpha1.PlacementList{}, &v1alpha1.BoundaryList{}, &v1alpha1.ReleaseList{}
	for _, l := range []client.ObjectList{placements, boundaries, releases} {
		if err := c.reader.List(ctx, l, client.InNamespace(names.SystemNamespace), client.UnsafeDisableDeepCopy); err != nil {
			return nil, err
		}
	}
	blocked := map[string]bool{}
	for i := range boundaries.Items {
		b := &boundaries.Items[i]
		blocked[b.Name] = b.GetCondition(steading.ConditionDeletionBlocked).Status == corev1.ConditionTrue
	}
	workloads, err := c.engines.workloads(ctx, c.reader, nil)
	if err != nil {
		return nil, err
	}
	for _, w := range workloads {
		blocked[w.Name] = w.GetCondition(steading.ConditionDeletionBlocked).Status == corev1.ConditionTrue
	}
	deployed := map[string]*v1alpha1.Release{}
	for i := range releases.Items {
		deployed[releases.Items[i].Name] = &releases.Items[i]
	}
	counts := map[steading.EnvironmentPhase]int{}
	for _, phase := range []steading.EnvironmentPhase{
		steading.EnvironmentRegistered, steading.EnvironmentPending, steading.EnvironmentProvisioning, steading.EnvironmentRunning,
		steading.EnvironmentFailed, steading.EnvironmentExpired, steading.EnvironmentDeleting, steading.EnvironmentDeletionBlocked,
	} {
		counts[phase] = 0
	}
	for i := range placements.Items {
		p := &placements.Items[i]
		counts[phaseOf(p, deployed[p.Name], workloads[p.Spec.ForProvider.Identity.UID], blocked[p.Name])]++
	}
	return counts, nil
}

// phaseOf derives the phase that the claim shows from its managed resources. The Release and Workload may be nil.
func phaseOf(p *v1alpha1.Placement, r *v1alpha1.Release, w *enginev1.Workload, blocked bool) steading.EnvironmentPhase {
	request, grant := p.Spec.ForProvider.Request, p.Status.AtProvider.Grant
	switch {
	case meta.WasDeleted(p) && blocked:
		return steading.EnvironmentDeletionBlocked
	case meta.WasDeleted(p):
		return steading.EnvironmentDeleting
	case expired(p):
		return steading.EnvironmentExpired
	case grant.OnMachine():
		return w.Phase(p.Status.AtProvider.Deployed != nil)
	case r == nil && request.DryRun:
		return steading.EnvironmentRegistered
	case grant == nil:
		return steading.EnvironmentPending
	case r == nil && admission.IsRecord(request):
		return steading.EnvironmentRegistered
	case grant.Context == "": // The environment was only recorded, and its request to run was refused.
		return steading.EnvironmentPending
	case r == nil:
		return steading.EnvironmentProvisioning
	case kit.IsReady(r):
		return steading.EnvironmentRunning
	}
	switch r.Status.AtProvider.State {
	case v1alpha1.ReleaseFailed:
		return steading.EnvironmentFailed
	case v1alpha1.ReleaseRolledBack, v1alpha1.ReleaseDeployed:
		return steading.EnvironmentRunning
	default:
		return steading.EnvironmentProvisioning
	}
}
