package release

import (
	"context"
	"slices"

	helmrelease "helm.sh/helm/v3/pkg/release"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/release/stoporder"
)

// prepareStop configures a stop to terminate dependent containers first, and to apply the requested timeout. It records the timeout in the
// labels of Helm's record, because the request stays on the claim and must not apply to a later stop.
func (e *external) prepareStop(ctx context.Context, h *helm.Client, p v1alpha1.ReleaseParameters, labels map[string]string) {
	if p.StopTimeout != nil {
		labels[helm.LabelStopTimeout] = digestOf(p.StopTimeout)
		if wasDeployedWith(e.history, labels[helm.LabelStopTimeout]) {
			p.StopTimeout = nil
		}
	}
	if !stoporder.Required(p) {
		return
	}
	h.BeforeUpdate(func() error {
		deployer, err := e.cluster.deployer(ctx, p)
		if err != nil {
			return err
		}
		return stoporder.Stack{Release: p, Cache: e.cache, Deployer: deployer, Provider: e.client, Log: e.o.Log}.Stop(ctx)
	})
}

func wasDeployedWith(history helm.History, stopTimeout string) bool {
	return slices.ContainsFunc(history, func(r helm.Record) bool {
		return r.StopTimeout == stopTimeout && (r.Status == helmrelease.StatusDeployed || r.Status == helmrelease.StatusSuperseded)
	})
}
