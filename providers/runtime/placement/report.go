package placement

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/admission"
	"github.com/steading-dev/steading/providers/runtime/usage"
)

// reportEvery is the minimum interval between writes of usage to a Home. Writes are limited because each one also updates the composite and
// the Tenant.
const reportEvery = 5 * time.Second

// reportEventsEvery replaces reportEvery if only the list of usage events has changed, as after each change of a service. The interval
// leaves time to show an event on the Tenant within a minute.
const reportEventsEvery = 50 * time.Second

// recent is the number of usage events in a tenant's status.
const recent = 20

// reports records when each tenant's usage was last reported.
type reports struct {
	clock clock.PassiveClock
	mu    sync.Mutex
	last  map[string]time.Time
}

func newReports(c clock.PassiveClock) *reports {
	return &reports{clock: c, last: map[string]time.Time{}}
}

// wait returns the time until the tenant's usage may next be reported. If the result is zero, wait records that a report is made now.
func (r *reports) wait(tenant string, interval time.Duration) time.Duration {
	r.mu.Lock()
	defer r.mu.Unlock()
	now := r.clock.Now()
	if last, ok := r.last[tenant]; ok && now.Sub(last) < interval {
		return interval - now.Sub(last)
	}
	r.last[tenant] = now
	return 0
}

func (r *reports) forget(tenant string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.last, tenant)
}

// report writes changed usage to the Home and the contexts. If it is rate limited, it returns the remaining delay.
func (p *reconciliation) report(ctx context.Context) (time.Duration, error) {
	if p.home == nil {
		p.reports.forget(p.tenant)
		return 0, nil
	}
	want, err := p.observation(ctx)
	if err != nil {
		return 0, err
	}
	staleUsage := p.staleUsage()
	if len(staleUsage) == 0 && equality.Semantic.DeepEqual(want, reported(p.home)) {
		return 0, nil
	}
	interval := reportEvery
	if len(staleUsage) == 0 && equalExceptEvents(want, reported(p.home)) {
		interval = reportEventsEvery
	}
	if wait := p.reports.wait(p.tenant, interval); wait > 0 {
		return wait, nil
	}
	if err := p.reportToContexts(ctx, staleUsage); err != nil {
		return 0, err
	}
	if equality.Semantic.DeepEqual(want, reported(p.home)) {
		return 0, nil
	}
	patch, err := json.Marshal(map[string]any{"status": map[string]any{"atProvider": map[string]any{
		"environments":      want.Environments,
		"usage":             usagePatch{Usage: want.Usage, ExtendedResources: want.Usage.ExtendedResources},
		"classes":           want.Classes,
		"architectures":     want.Architectures,
		"backupStorage":     want.BackupStorage,
		"recentUsageEvents": want.RecentUsageEvents,
	}}})
	if err != nil {
		return 0, errors.Wrap(err, "cannot encode the tenant's quota usage")
	}
	err = p.client.Status().Patch(ctx, p.home, client.RawPatch(types.MergePatchType, patch))
	return 0, errors.Wrapf(client.IgnoreNotFound(err), "cannot write the quota usage to the Home of tenant %s", p.tenant)
}

func equalExceptEvents(a, b v1alpha1.HomeObservation) bool {
	a.RecentUsageEvents = b.RecentUsageEvents
	return equality.Semantic.DeepEqual(a, b)
}

// A usagePatch is a Usage for a merge patch. It encodes a nil ExtendedResources as an explicit null, because a merge patch removes a field
// only if its value is null.
type usagePatch struct {
	*steading.Usage
	ExtendedResources *[]steading.ExtendedUsage `json:"extendedResources"`
}

// reported returns the part of a Home's status that admission writes.
func reported(h *v1alpha1.Home) v1alpha1.HomeObservation {
	o := h.Status.AtProvider
	return v1alpha1.HomeObservation{
		Environments: o.Environments, Usage: o.Usage, Classes: o.Classes, Architectures: o.Architectures, RecentUsageEvents: o.RecentUsageEvents,
		BackupStorage: o.BackupStorage,
	}
}

// observation computes the tenant's current usage.
func (p *reconciliation) observation(ctx context.Context) (v1alpha1.HomeObservation, error) {
	events, err := usage.Recent(ctx, p.client, p.tenant, recent)
	if err != nil {
		return v1alpha1.HomeObservation{}, err
	}
	counts := &steading.EnvironmentCounts{}
	used := *steading.MustResources("0", "0", "0")
	for i, d := range p.decisions {
		a := p.state.Applicants[i]
		counted(counts, a, d)
		if d.Granted == nil {
			continue
		}
		if counts := d.Granted.Counts(); counts != nil {
			used = used.Add(*counts)
		}
	}
	total := *p.state.Quota.Total
	return v1alpha1.HomeObservation{
		Environments: counts,
		Usage: &steading.Usage{
			CPU:     usageOf(used.CPU, total.CPU),
			Memory:  usageOf(used.Memory, total.Memory),
			Storage: usageOf(used.Storage, total.Storage),

			ExtendedResources: p.extendedUsage(),
		},
		Classes:           p.offeredClasses(),
		Architectures:     p.contextArchitectures(),
		BackupStorage:     p.backupStorage != nil,
		RecentUsageEvents: events,
	}, nil
}

func counted(c *steading.EnvironmentCounts, a admission.Applicant, d admission.Decision) {
	switch {
	case a.Request.Builder:
	case a.Leaving:
		c.TearingDown++
	case d.Granted == nil && d.Refusal != nil:
		c.Refused++
	case d.Granted == nil:
		// The request is a dry run, or is undecided.
	case a.Stopped():
		c.Total++
		c.Stopped++
	default:
		c.Total++
		c.Running++
	}
}

func usageOf(used, limit resource.Quantity) steading.UsageOf {
	free := limit.DeepCopy()
	if free.Sub(used); free.Sign() < 0 {
		free.Set(0)
	}
	return steading.UsageOf{Projected: used, Limit: limit, Free: free}
}
