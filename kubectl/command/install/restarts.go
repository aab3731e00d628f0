package install

import (
	"context"
	"fmt"
	"slices"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/runtimechart"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// firstChartThatMovesEnvironments is the lowest version of Steading's chart that replaces outdated runtime charts.
const firstChartThatMovesEnvironments = "0.11.0-0"

// printRestarts lists the running environments that the plan restarts, because their runtime chart is outdated.
func (o *Install) printRestarts(ctx context.Context, p *plan) error {
	if r := p.steading(); len(p.at.tenants) == 0 || !r.NeedsApply() || older(r.Chart.Version, firstChartThatMovesEnvironments) {
		return nil
	}
	releases, err := client.List[runtimev1.Release](ctx, o.Caller, client.Ref{Resource: runtimev1.GroupVersion.WithResource("releases"), Namespace: names.SystemNamespace})
	if err != nil && !kerrors.IsNotFound(err) {
		return fmt.Errorf("cannot determine which environments will restart: %w", err)
	}
	var lines []string
	for _, release := range releases {
		if r := release.Spec.ForProvider; r.Component == nil && r.Power != steading.PowerStopped && runtimechart.Outdated(r.Chart.Version) {
			lines = append(lines, fmt.Sprintf("  %s/%s (runtime chart %s)", r.Identity.Tenant, r.Identity.Environment, r.Chart.Version))
		}
	}
	if len(lines) == 0 {
		return nil
	}
	terminal.Sayf(o.Out, "These environments will restart once, because their runtime chart is older than %s. They keep their volumes, and lose data in memory:", runtimechart.Oldest)
	slices.Sort(lines)
	for _, line := range lines {
		terminal.Say(o.Out, line)
	}
	return nil
}
