package release

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	typed "k8s.io/client-go/kubernetes/typed/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/failedlog"
)

// keepLog saves the log of the version that is about to be rolled back. A failure does not prevent the rollback.
func (e *external) keepLog(ctx context.Context, p v1alpha1.ReleaseParameters, want string) {
	if e.history.Last().Failed == want {
		return // This is a repeated rollback, so the failed pod is already gone.
	}
	if err := e.cluster.keepLog(ctx, p); err != nil {
		e.o.Log.Info("Cannot save the log of a version that is rolled back", "namespace", p.Namespace, "error", err)
	}
}

func (c connectedCluster) keepLog(ctx context.Context, p v1alpha1.ReleaseParameters) error {
	cfg, err := c.Deployer(ctx, p.Namespace)
	if err != nil {
		return err
	}
	core, err := typed.NewForConfig(cfg)
	if err != nil {
		return errors.Wrap(err, "cannot create a client for the deployer ServiceAccount")
	}
	selector := "app.kubernetes.io/instance=" + p.ReleaseName
	if p.Component != nil {
		selector = names.LabelComponent + "=" + p.Component.Name
	}
	return failedlog.Keep(ctx, core, p.Namespace, p.ReleaseName, selector)
}
