package local

import (
	"context"
	"fmt"
	"time"

	"helm.sh/helm/v3/pkg/chart/loader"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/local/toolchain"
)

// crossplaneTimeout is how long Crossplane's pods may take to be ready.
const crossplaneTimeout = 5 * time.Minute

// installCrossplane installs Crossplane from its chart, as users do. It overrides the chart's version, which is a placeholder in
// the source.
func (p *Plane) installCrossplane(ctx context.Context, args []string) error {
	p.progress("installing Crossplane's Helm chart")
	c, err := loader.LoadDir(p.tools.Asset(Crossplane, "cluster/charts/crossplane"))
	if err != nil {
		return fmt.Errorf("cannot load Crossplane's Helm chart: %w", err)
	}
	c.Metadata.Version, c.Metadata.AppVersion = toolchain.CrossplaneVersion[1:], toolchain.CrossplaneVersion[1:]
	// Raise the CPU limits: the chart's defaults are meant for a shared cluster.
	limits := map[string]any{"limits": map[string]any{"cpu": "2"}, "requests": map[string]any{"cpu": "50m"}}
	values := map[string]any{
		"image": map[string]any{"repository": p.images[Crossplane], "ignoreTag": true},
		"args":  toAny(append([]string{maxReconcileRate}, args...)), "resourcesCrossplane": limits, "resourcesRBACManager": limits,
	}
	if err := p.InstallChart(ctx, CrossplaneNamespace, "crossplane", c, values); err != nil {
		return err
	}
	for _, name := range []string{"crossplane", "crossplane-rbac-manager"} {
		err := p.waitFor(ctx, crossplaneTimeout, func(ctx context.Context) (bool, error) {
			return true, p.rolledOut(ctx, "Deployment", client.ObjectKey{Namespace: CrossplaneNamespace, Name: name})
		})
		if err != nil {
			return fmt.Errorf("failed waiting for Deployment %s to run: %w", name, err)
		}
	}
	return nil
}

func toAny(values []string) []any {
	all := make([]any, 0, len(values))
	for _, v := range values {
		all = append(all, v)
	}
	return all
}
